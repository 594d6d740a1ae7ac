package io.reprise.broker.ra.inbound.advice;

import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.management.Activations;
import io.reprise.broker.model.spi.management.AdviceCode;
import io.reprise.broker.model.spi.management.Checklist;
import io.reprise.broker.model.spi.management.Checklist.Report;
import io.reprise.broker.model.spi.management.VpnFactoryNames;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.inbound.activation.BeanProfile;
import io.reprise.broker.ra.inbound.activation.EndpointActivation;
import io.reprise.broker.ra.inbound.ahead.CommitTimes;
import io.reprise.broker.ra.inbound.destination.ResolvedDestination;
import io.reprise.broker.ra.inbound.settings.ActivationProperty;
import io.reprise.broker.ra.inbound.settings.ActivationSettings;
import io.reprise.broker.ra.inbound.settings.ExceptionNames;
import io.reprise.broker.ra.server.ServerServices;
import java.util.ArrayList;
import java.util.List;

/** The items of the production checklist that concern the settings of this server's beans. Thread-safe. */
public final class BeanAdvice {
    /** From this many messages on, a bean's speed matters. */
    private static final int BACKLOG_MESSAGES = 1_000;

    private final BrokerSpi broker;

    private BeanAdvice(BrokerSpi broker) {
        this.broker = broker;
    }

    /** Adds all of the adapter's checks. Pools are checked against the beans of all VPNs, which share them. */
    public static void register(BrokerSpi broker) {
        BeanAdvice advice = new BeanAdvice(broker);
        Checklist checklist = Checklist.of(broker);
        checklist.register("defaults of beans", advice::checkExceptionNames);
        checklist.registerForVpn("beans", advice::check);
        if (ServerServices.isInServer()) {
            checklist.registerForVpn("declared queues", new DeclarationAdvice(broker));
            checklist.register("pools", (vpn, report) -> new PoolAdvice(advice.beans(), report).check());
            checklist.registerForVpn(
                    "pools of beans", (vpn, report) -> new PoolAdvice(advice.beans(), report).checkVpn(vpn));
        }
    }

    private List<BeanProfile> beans() {
        return broker.shared(Activations.class, Activations::new).ofType(EndpointActivation.class).stream()
                .map(EndpointActivation::profile)
                .toList();
    }

    private void check(String vpn, Report report) {
        beans().stream().filter(bean -> bean.isIn(vpn)).forEach(bean -> checkFactory(bean, report));
        for (BeanProfile bean : beansWithRedelivery(vpn)) {
            checkOutages(bean, report);
            bean.waiting().ifPresent(waiting -> checkWaiting(bean, waiting, report));
            if (lacksDeliveryLimit(bean)) {
                report.add(AdviceCode.NO_DELIVERY_LIMIT, bean.className(), "A poison message is redelivered for ever.");
            }
        }
    }

    private List<BeanProfile> beansWithRedelivery(String vpn) {
        return beans().stream()
                .filter(bean -> bean.isIn(vpn) && bean.settings().flow().live().isEmpty())
                .toList();
    }

    /** The server's list may name the exceptions of several applications, so it is enough that one bean can load a class. */
    private void checkExceptionNames(String vpn, Report report) {
        List<BeanProfile> beans = beans();
        beans.stream()
                .filter(bean -> bean.isIn(vpn))
                .flatMap(bean -> bean.unknownExceptions().stream())
                .filter(name -> beans.stream().noneMatch(bean -> bean.loadsException(name)))
                .forEach(name -> report.add(
                        AdviceCode.UNKNOWN_OUTAGE_EXCEPTION,
                        name,
                        "No bean can load an exception of this name." + ExceptionNames.suggestionFor(name)));
    }

    private static void checkFactory(BeanProfile bean, Report report) {
        if (!bean.isIn(Broker.DEFAULT_VPN) && bean.usedResources().hasSentToDefaultVpn()) {
            String vpn = bean.destination().vpnName();
            report.add(
                    AdviceCode.BEAN_SENDS_TO_DEFAULT_VPN,
                    bean.className(),
                    "It receives from VPN '" + vpn + "', but has sent to VPN 'default'. Its own VPN's factory is "
                            + VpnFactoryNames.of(vpn) + ".");
        }
    }

    private static void checkOutages(BeanProfile bean, Report report) {
        ActivationSettings.Pause pause = bean.settings().pause();
        if (pause.failures() == 0 && pause.outageExceptions().names().isEmpty()) {
            report.add(
                    AdviceCode.NO_OUTAGE_SETTINGS,
                    bean.className(),
                    "It does not pause when a service that it calls is down.");
        } else if (pause.failures() > 0 && pause.interval().isZero()) {
            report.add(
                    AdviceCode.NO_OUTAGE_SETTINGS,
                    bean.className(),
                    "After failures in a row, it stays paused until an operator resumes it.");
        }
    }

    private void checkWaiting(BeanProfile bean, CommitTimes.Waiting waiting, Report report) {
        List<String> remedies = remedies(bean, waiting.kind());
        if (!remedies.isEmpty() && hasBacklog(bean.destination())) {
            report.add(
                    AdviceCode.BEAN_WAITS_FOR_COMMITS,
                    bean.className(),
                    "It has a backlog, and spends " + waiting.percent() + "% of its time waiting for commits. Set "
                            + String.join(" or ", remedies) + ".");
        }
    }

    /** Returns the properties that would help, and that the bean does not use yet. A bean that limits its rate wants none. */
    private static List<String> remedies(BeanProfile bean, CommitTimes.Kind kind) {
        ActivationSettings.Delivery settings = bean.settings().delivery();
        boolean usesDatabase = kind == CommitTimes.Kind.USES_DATABASE;
        boolean callsApplication = kind == CommitTimes.Kind.CALLS_APPLICATION;
        boolean canRunAhead =
                !usesDatabase && !callsApplication && (kind == CommitTimes.Kind.ACKNOWLEDGES || bean.sessions() > 1);
        List<String> remedies = new ArrayList<>();
        if (canRunAhead && settings.maxUnconfirmed(bean.transacted()) == 0) {
            if (!bean.transacted()) {
                remedies.add(ActivationProperty.ACKNOWLEDGE_MODE.key() + "=Dups-ok-acknowledge");
            }
            remedies.add(ActivationProperty.MAX_UNCONFIRMED_MESSAGES.key());
        }
        if (usesDatabase && bean.sharing().isEmpty()) {
            remedies.add(ActivationProperty.SHARED_DATA_SOURCE.key());
        }
        if (!canRunAhead && settings.maxMessagesPerTransaction() == 1) {
            remedies.add(ActivationProperty.MAX_MESSAGES_PER_TRANSACTION.key());
        }
        if (callsApplication) {
            remedies.add(ActivationProperty.MAX_UNCONFIRMED_MESSAGES.key()
                    + ", which lets more than maxSession of its observers and synchronizations run at once");
        }
        return settings.maxRatePerSecond() > 0 ? List.of() : remedies;
    }

    /** Returns false while the bean has no durable endpoint. */
    private boolean hasBacklog(ResolvedDestination source) {
        VpnEndpoints endpoints = broker.routing().endpoints(Caller.management(source.vpnName()));
        return !source.endpointName().isEmpty()
                && endpoints.endpoint(source.kind(), source.endpointName()).isPresent()
                && endpoints
                                .endpointStatistics(source.kind(), source.endpointName())
                                .spooledMsgCount()
                        >= BACKLOG_MESSAGES;
    }

    /** Returns false while the bean has no durable endpoint. */
    private boolean lacksDeliveryLimit(BeanProfile bean) {
        ResolvedDestination source = bean.destination();
        return !source.endpointName().isEmpty()
                && broker.routing()
                        .endpoints(Caller.management(source.vpnName()))
                        .endpoint(source.kind(), source.endpointName())
                        .map(endpoint -> endpoint.settings().maxRedelivery())
                        .filter(limit -> bean.settings()
                                        .redelivery(limit > 0)
                                        .maxRedelivery()
                                        .orElse(limit)
                                <= 0)
                        .isPresent();
    }
}
