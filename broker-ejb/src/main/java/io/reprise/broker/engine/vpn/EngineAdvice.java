package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.store.VpnCatalog;
import io.reprise.broker.model.access.AclProfileAttributes;
import io.reprise.broker.model.access.DefaultAction;
import io.reprise.broker.model.management.ReplayLogView;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.object.VpnObjects;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.management.AdviceCode;
import io.reprise.broker.model.spi.management.Checklist;
import io.reprise.broker.model.spi.management.Checklist.Report;
import io.reprise.broker.model.spi.wire.ListenerView;
import io.reprise.broker.model.spi.wire.WireRegistry;
import io.reprise.broker.model.vpn.Caller;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The engine's items of the production checklist. Thread-safe.
 *
 * @param broker as clients see it, so that another node's VPN is checked on its owner
 */
record EngineAdvice(Supplier<BrokerSpi> broker, Supplier<VpnCatalog> database, InstantSource clock) {
    private static final Duration MAX_POINT_AGE = Duration.ofDays(7);
    private static final Duration CERTIFICATE_NOTICE = Duration.ofDays(31);
    private static final ObjectName DEFAULT_PROFILE = ObjectName.of(ObjectKind.ACL_PROFILE, "default");

    Checklist checklist() {
        Checklist checklist = new Checklist();
        checklist.register(
                "database",
                (vpn, report) ->
                        database.get().advise(broker.get().cluster().nodes().size(), report));
        checklist.registerForVpn("access rules", this::checkAccess);
        checklist.registerForVpn("replay log", this::checkReplayLog);
        checklist.register("listeners", (vpn, report) -> checkListeners(report));
        checklist.register("certificates", (vpn, report) -> checkCertificates(report));
        return checklist;
    }

    private void checkAccess(String vpn, Report report) {
        VpnObjects objects = broker.get().administration(vpn).objects();
        boolean allows = objects.find(DEFAULT_PROFILE)
                .filter(profile -> Stream.of(
                                AclProfileAttributes.CONNECT,
                                AclProfileAttributes.PUBLISH,
                                AclProfileAttributes.SUBSCRIBE)
                        .allMatch(action -> profile.values().get(action) == DefaultAction.ALLOW))
                .isPresent();
        if (allows
                && !broker.get().administration(vpn).vpn().settings().closed()
                && ObjectKind.ACL_PROFILE.children().stream()
                        .allMatch(exceptions -> objects.count(exceptions, DEFAULT_PROFILE.name()) == 0)) {
            report.add(
                    AdviceCode.OPEN_ACL_PROFILE,
                    label(vpn),
                    "It admits every client, and the profile allows everything.");
        }
    }

    private void checkReplayLog(String vpn, Report report) {
        Optional<ReplayLogView> log =
                broker.get().replay().logs(Caller.management(vpn)).replayLogView();
        if (log.isEmpty()) {
            report.add(AdviceCode.NO_REPLAY_LOG, label(vpn), "It has no replay log.");
        } else if (!log.get().settings().ingressEnabled()) {
            report.add(
                    AdviceCode.NO_REPLAY_LOG,
                    label(vpn),
                    "Its replay log records nothing, because ingressEnabled is false.");
        } else if (!hasRecentPoint(vpn)) {
            report.add(
                    AdviceCode.NO_RECENT_RESTORE_POINT,
                    label(vpn),
                    "The replay log covers no restore point of the last " + MAX_POINT_AGE.toDays() + " days.");
        }
    }

    private boolean hasRecentPoint(String vpn) {
        Instant oldest = clock.instant().minus(MAX_POINT_AGE);
        return broker.get().replay().restorePoints(Caller.management(vpn)).list().stream()
                .anyMatch(point -> point.covered() && !point.time().isBefore(oldest));
    }

    private void checkListeners(Report report) throws UnknownHostException {
        for (ListenerView listener :
                broker.get().shared(WireRegistry.class, WireRegistry::new).listeners()) {
            if (!listener.tls() && !InetAddress.getByName(listener.address()).isLoopbackAddress()) {
                report.add(
                        AdviceCode.LISTENER_WITHOUT_TLS,
                        listener.uri().toString(),
                        "Other hosts can connect without TLS.");
            }
        }
    }

    private void checkCertificates(Report report) {
        Instant now = clock.instant();
        broker.get()
                .shared(WireRegistry.class, WireRegistry::new)
                .certificateEnds()
                .forEach((listener, end) -> {
                    String subject = listener.uri().toString();
                    if (end.isEmpty()) {
                        report.add(
                                AdviceCode.NOT_CHECKED,
                                subject,
                                "Its TLS context presents no certificate to this JVM's default client.");
                    } else if (end.get().isBefore(now.plus(CERTIFICATE_NOTICE))) {
                        String verb = end.get().isBefore(now) ? "expired" : "expires";
                        report.add(
                                AdviceCode.CERTIFICATE_EXPIRING,
                                subject,
                                "Its certificate " + verb + " at " + end.get() + ".");
                    }
                });
    }

    private static String label(String vpn) {
        return "VPN '" + vpn + "'";
    }
}
