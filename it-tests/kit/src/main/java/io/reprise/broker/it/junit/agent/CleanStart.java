package io.reprise.broker.it.junit.agent;

import io.reprise.broker.it.junit.driver.Polling;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.definition.DefinitionProblem;
import io.reprise.broker.model.definition.Definitions;
import io.reprise.broker.model.definition.DefinitionsDocument;
import io.reprise.broker.model.definition.ImportOptions;
import io.reprise.broker.model.definition.ObjectDefinition;
import io.reprise.broker.model.definition.OnConflict;
import io.reprise.broker.model.definition.VpnDefinition;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.live.SnapshotView;
import io.reprise.broker.model.management.ReplayLogAdministration;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.object.ObjectView;
import io.reprise.broker.model.object.VpnObjects;
import io.reprise.broker.model.replay.Recoveries;
import io.reprise.broker.model.replay.RestorePoints;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.declaration.DeclarationRefresh;
import io.reprise.broker.model.spi.testing.TestControl;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Empties the broker and restores its configuration between tests, while the application's consumers stay connected. Thread-safe. */
final class CleanStart {
    /** After this time, a consumer is taken to have abandoned its message. */
    private static final Duration CONSUMER_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int PAGE = 1_000;
    private static final long HISTORY_MEGABYTES = 50;
    private static final long HISTORY_SECONDS = Duration.ofDays(3_650).toSeconds();
    private static final ImportOptions RESTORE =
            new ImportOptions(false, true, true, OnConflict.REPLACE, Optional.empty());

    private final BrokerSpi broker;
    private final TestControl control;
    private final Beans beans;
    private final Restart restart;
    private @Nullable Definitions atStart;
    private @Nullable Definitions beforeFirstTest;
    private Set<String> runningBeans = Set.of();

    CleanStart(BrokerSpi broker, TestControl control, Beans beans, Restart restart) {
        this.broker = broker;
        this.control = control;
        this.beans = beans;
        this.restart = restart;
    }

    synchronized void beginClass() {
        if (atStart == null) {
            atStart = export();
        }
        beforeFirstTest = null;
        beans.ignoredProperties().clear();
        reset(atStart);
    }

    synchronized void beginTest() {
        if (beforeFirstTest == null) {
            beans.awaitStart();
            runningBeans = beans.running();
            beforeFirstTest = export();
        }
        reset(beforeFirstTest);
        beans.reconnectStopped(runningBeans);
    }

    private Definitions export() {
        DeclarationRefresh.of(broker).run(Broker.DEFAULT_VPN);
        return broker.definitions().export(broker.vpnNames());
    }

    /** Imports a document, or throws with all its problems. */
    void apply(DefinitionsDocument document, ImportOptions options, String source) {
        Definitions definitions = new Definitions(
                document.readable().vpns().stream().map(CleanStart::withHistory).toList());
        List<DefinitionProblem> problems = broker.definitions()
                .importDocument(new DefinitionsDocument(definitions, document.problems()), options)
                .problems();
        if (!problems.isEmpty()) {
            throw new IllegalStateException("Cannot apply " + source + ": "
                    + problems.stream().map(DefinitionProblem::text).collect(Collectors.joining("; ")));
        }
    }

    /** Failed assertions show the message history, however far the test has advanced the clock. */
    private static VpnDefinition withHistory(VpnDefinition vpn) {
        VpnSettings settings = vpn.settings().values().get(VpnAttributes.MAX_MSG_HISTORY_USAGE) > 0
                ? vpn.settings()
                : vpn.settings()
                        .with(VpnAttributes.MAX_MSG_HISTORY_USAGE, HISTORY_MEGABYTES)
                        .with(VpnAttributes.MSG_HISTORY_EXPIRE_TIME, HISTORY_SECONDS);
        return new VpnDefinition(vpn.name(), settings, vpn.endpoints(), vpn.replayLogs(), vpn.objects());
    }

    private void reset(Definitions wanted) {
        control.cancelFaults();
        broker.vpnNames().forEach(this::empty);
        Set<String> kept = wanted.vpns().stream().map(VpnDefinition::name).collect(Collectors.toSet());
        broker.vpnNames().stream().filter(name -> !kept.contains(name)).forEach(this::deleteVpn);
        apply(new DefinitionsDocument(wanted, List.of()), RESTORE, "the configuration from before the test");
        wanted.vpns().forEach(this::deleteRevocations);
        control.forget();
    }

    /** Pruning keeps the client usernames that a test has disabled. */
    private void deleteRevocations(VpnDefinition wanted) {
        Set<ObjectName> kept =
                wanted.objects().stream().map(ObjectDefinition::name).collect(Collectors.toSet());
        VpnObjects objects = broker.administration(wanted.name()).objects();
        objects.page(ObjectKind.CLIENT_USERNAME, "", "", objects.count(ObjectKind.CLIENT_USERNAME, "")).stream()
                .map(ObjectView::name)
                .filter(name -> !kept.contains(name) && !name.name().equals(ClientIdentity.DEFAULT_USERNAME))
                .forEach(name -> objects.delete(name, -1));
    }

    private void deleteVpn(String name) {
        VpnDefinition bare = new VpnDefinition(name, VpnSettings.DEFAULTS, List.of(), List.of(), List.of());
        apply(new DefinitionsDocument(new Definitions(List.of(bare)), List.of()), RESTORE, "an empty VPN");
        broker.deleteVpn(name, -1);
    }

    private void empty(String vpnName) {
        Caller caller = Caller.management(vpnName);
        Recoveries recoveries = broker.replay().recoveries(caller);
        recoveries.list().stream()
                .filter(recovery -> !recovery.state().hasEnded())
                .forEach(recovery -> recoveries.cancel(recovery.id()));
        if (!Polling.until(CONSUMER_TIMEOUT, () -> deleteMessages(caller))) {
            restart.run();
            if (!Polling.until(TIMEOUT, () -> deleteMessages(caller))) {
                throw new IllegalStateException("The previous test left messages that cannot be deleted:\n"
                        + new Diagnosis(broker, control, beans).explainBacklogs(vpnName));
            }
        }
        deleteSnapshots(vpnName);
        RestorePoints points = broker.replay().restorePoints(caller);
        points.pauses().forEach(pause -> points.resume(pause.id()));
        points.list().forEach(point -> points.delete(point.name()));
        ReplayLogAdministration logs = broker.replay().logs(caller);
        if (logs.replayLogView().isPresent()) {
            logs.replayLog().trimOlderThan(Instant.ofEpochMilli(Long.MAX_VALUE));
        }
    }

    /** Returns whether nothing was left. A consumer that is still working may send further messages. */
    private boolean deleteMessages(Caller caller) {
        TestControl.Backlogs backlogs = control.backlogs(caller.vpnName());
        for (TestControl.Backlog backlog : backlogs.endpoints()) {
            try {
                if (backlog.replaying()) {
                    broker.replay().cancel(caller, backlog.kind(), backlog.name());
                }
                broker.redelivery()
                        .messages(caller, backlog.kind(), backlog.name())
                        .delete("");
            } catch (BrokerException changedMeanwhile) {
                // The replay has ended, or a temporary endpoint is gone. The next round finds what is left.
            }
        }
        return backlogs.isEmpty();
    }

    private void deleteSnapshots(String vpnName) {
        AdministrationSpi vpn = broker.administration(vpnName);
        LiveSubjects live = broker.vpn(vpnName).live();
        for (List<SnapshotView> page = vpn.snapshots("", PAGE);
                !page.isEmpty();
                page = vpn.snapshots(page.get(page.size() - 1).subject(), PAGE)) {
            page.forEach(snapshot -> live.deleteSnapshot(TopicName.of(snapshot.subject())));
        }
    }
}
