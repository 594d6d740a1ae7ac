package io.reprise.broker.web.push;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.work.SerialWork;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Manages the running REST delivery points of this server. Once a second, it compares them with the configuration, and
 * starts or stops those that differ. After a configuration change, the new instance starts only when the old one has no
 * requests in flight. Delivery points run only for the VPNs that this server owns. Any thread may call {@link #tick}
 * and {@link #stop}.
 */
final class DeliveryPoints {
    private static final System.Logger LOG = SafeLogger.of(DeliveryPoints.class);

    private final BrokerSpi broker;
    private final PushServices services;
    private final SerialWork work;
    private final List<DeliveryPoint> running = new ArrayList<>();
    private boolean stopped;

    DeliveryPoints(BrokerSpi broker, PushServices services) {
        this.broker = broker;
        this.services = services;
        this.work = new SerialWork(services.executor(), this::step);
    }

    BrokerSpi broker() {
        return broker;
    }

    /** Triggers a comparison with the configuration. Does not block. */
    void tick() {
        work.signal();
    }

    private void step() {
        try {
            List<PointPlan> wanted = new ArrayList<>();
            broker.vpnNames().stream().filter(broker.cluster()::ownsLocally).forEach(vpn -> wanted.addAll(plans(vpn)));
            follow(wanted);
        } catch (RuntimeException fault) {
            LOG.log(System.Logger.Level.ERROR, "cannot refresh the REST delivery points", fault);
        }
    }

    private List<PointPlan> plans(String vpn) {
        try {
            List<PointPlan> plans = PointPlan.of(vpn, broker.administration(vpn).objects());
            Set<ObjectName> there = plans.stream().flatMap(PointPlan::names).collect(Collectors.toSet());
            services.board().retain(vpn, there);
            return plans.stream().filter(PointPlan::isEnabled).toList();
        } catch (BrokerException notServed) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "cannot read the delivery points of VPN {0}: {1}",
                    vpn,
                    notServed.getMessage());
            return List.of();
        }
    }

    private synchronized void follow(List<PointPlan> wanted) {
        if (stopped) {
            return;
        }
        running.removeIf(DeliveryPoint::hasEnded);
        running.stream().filter(point -> !wanted.contains(point.plan())).forEach(DeliveryPoint::retire);
        Set<String> names = new HashSet<>();
        running.forEach(point -> names.add(key(point.plan())));
        wanted.stream()
                .filter(plan -> names.add(key(plan)))
                .forEach(plan -> running.add(new DeliveryPoint(plan, broker, services)));
        running.forEach(DeliveryPoint::tick);
    }

    private static String key(PointPlan plan) {
        return plan.vpn() + "/" + plan.name().name();
    }

    /** Stops all delivery points immediately. */
    synchronized void stop() {
        stopped = true;
        running.forEach(DeliveryPoint::stop);
        running.clear();
    }
}
