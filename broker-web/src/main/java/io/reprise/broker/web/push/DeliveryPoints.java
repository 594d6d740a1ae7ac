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
            List<DeliveryPointConfig> configured = new ArrayList<>();
            broker.vpnNames().stream()
                    .filter(broker.cluster()::ownsLocally)
                    .forEach(vpn -> configured.addAll(enabledConfigs(vpn)));
            reconcile(configured);
        } catch (RuntimeException fault) {
            LOG.log(System.Logger.Level.ERROR, "cannot refresh the REST delivery points", fault);
        }
    }

    private List<DeliveryPointConfig> enabledConfigs(String vpn) {
        try {
            List<DeliveryPointConfig> configs =
                    DeliveryPointConfig.of(vpn, broker.administration(vpn).objects());
            Set<ObjectName> existingNames =
                    configs.stream().flatMap(DeliveryPointConfig::names).collect(Collectors.toSet());
            services.counterRegistry().retain(vpn, existingNames);
            return configs.stream().filter(DeliveryPointConfig::isEnabled).toList();
        } catch (BrokerException unavailable) {
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "cannot read the delivery points of VPN {0}: {1}",
                    vpn,
                    unavailable.getMessage());
            return List.of();
        }
    }

    private synchronized void reconcile(List<DeliveryPointConfig> configured) {
        if (stopped) {
            return;
        }
        running.removeIf(DeliveryPoint::hasEnded);
        Set<DeliveryPointConfig> wanted = new HashSet<>(configured);
        running.stream().filter(point -> !wanted.contains(point.config())).forEach(DeliveryPoint::stopGracefully);
        Set<String> names = new HashSet<>();
        running.forEach(point -> names.add(key(point.config())));
        configured.stream()
                .filter(config -> names.add(key(config)))
                .forEach(config -> running.add(new DeliveryPoint(config, broker, services)));
        running.forEach(DeliveryPoint::tick);
    }

    private static String key(DeliveryPointConfig config) {
        return config.vpn() + "/" + config.name().name();
    }

    synchronized void stop() {
        stopped = true;
        running.forEach(DeliveryPoint::stop);
        running.clear();
    }
}
