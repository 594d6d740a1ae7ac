package io.reprise.broker.ra.artemis;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.artemis.AddressSettings;
import io.reprise.broker.model.spi.artemis.ConfigurationMapping;
import io.reprise.broker.model.spi.artemis.Finding;
import io.reprise.broker.model.spi.declaration.Deviation;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Raises {@code setting-not-honoured} once for each Artemis setting that a VPN's endpoints do not follow. Thread-safe. */
final class SettingAlarms {
    private static final int MAX_NAMES = 10;
    private static final String UNREADABLE = "configuration";

    private final BrokerSpi broker;
    private final Alarms alarms;
    private final InstantSource clock;
    private volatile String readFailure = "";

    SettingAlarms(BrokerSpi broker, InstantSource clock) {
        this.broker = broker;
        this.alarms = broker.shared(Alarms.class, Alarms::new);
        this.clock = clock;
    }

    /** @param everything whether the VPN replaces Artemis. Otherwise only the findings about its queues count */
    void update(String vpnName, boolean everything, Map<Finding, Set<String>> findings, List<Deviation> deviations) {
        VpnEndpoints endpoints = broker.routing().endpoints(Caller.management(vpnName));
        Map<String, String> details = new TreeMap<>();
        findings.forEach((finding, addresses) -> {
            List<String> affected = addresses.stream()
                    .filter(address -> everything || isUsedQueue(address, endpoints))
                    .toList();
            if (everything || !affected.isEmpty()) {
                String scope = affected.isEmpty() ? "" : "Applies to " + names(affected) + ". ";
                details.merge(
                        finding.subject(),
                        scope + finding.consequence() + " " + finding.fix(),
                        (first, next) -> first + " " + next);
            }
        });
        deviations.stream()
                .filter(deviation -> !isUnusedStockValue(deviation, endpoints))
                .collect(Collectors.groupingBy(
                        each -> each.source() + ": " + each.attribute() + "=" + each.declaredValue()))
                .forEach(
                        (subject, group) -> details.put(
                                subject,
                                "These endpoints keep another value, because they existed before or refuse the change: "
                                        + names(group.stream()
                                                .map(Deviation::endpointName)
                                                .sorted()
                                                .toList())
                                        + ". Set the attribute through the management API, to this value or to the one that you want."));
        if (vpnName.equals(Broker.DEFAULT_VPN) && !readFailure.isEmpty()) {
            details.put(UNREADABLE, readFailure);
        }
        alarms.set(AlarmCode.SETTING_NOT_HONOURED, vpnName, details, clock.instant());
    }

    private static boolean isUsedQueue(String address, VpnEndpoints endpoints) {
        return ConfigurationMapping.queueOf(address)
                .filter(name -> !name.equals(EndpointName.DEAD_MESSAGE_QUEUE.text()))
                .flatMap(name -> endpoints.endpoint(EndpointKind.QUEUE, name))
                .isPresent();
    }

    /** Nobody chose the addresses of a stock WildFly, so an older queue may ignore them unless something consumes {@code ExpiryQueue}. */
    private static boolean isUnusedStockValue(Deviation deviation, VpnEndpoints endpoints) {
        return deviation.source().equals(AddressSettings.elementOf(AddressSettings.ROOT))
                && switch (deviation.declaredValue()) {
                    case "", "#DEAD_MSG_QUEUE" -> true;
                    case ConfigurationMapping.EXPIRY_QUEUE ->
                        endpoints
                                        .endpoint(EndpointKind.QUEUE, ConfigurationMapping.EXPIRY_QUEUE)
                                        .isEmpty()
                                || endpoints
                                                .endpointStatistics(
                                                        EndpointKind.QUEUE, ConfigurationMapping.EXPIRY_QUEUE)
                                                .bindCount()
                                        == 0;
                    default -> false;
                };
    }

    private static String names(List<String> all) {
        String first = all.stream().limit(MAX_NAMES).collect(Collectors.joining(", "));
        return all.size() > MAX_NAMES ? first + " and " + (all.size() - MAX_NAMES) + " more" : first;
    }

    void unreadable(RuntimeException cause) {
        readFailure = "Reprise cannot read the configuration of this version of Artemis (" + cause.getMessage()
                + "). Create the queues and set their attributes through the management API.";
        alarms.raise(AlarmCode.SETTING_NOT_HONOURED, Broker.DEFAULT_VPN, UNREADABLE, readFailure, clock.instant());
    }

    void readable() {
        readFailure = "";
    }
}
