package io.reprise.broker.it.release;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.vpn.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Lists the settings of all VPNs and durable endpoints, including those that the database omits because they have their defaults. */
final class StoredSettings {
    /** More than any dump has of one kind in one VPN. */
    private static final int MAX_ENDPOINTS = 1_000;

    private StoredSettings() {}

    /** Returns a line for each setting, such as {@code default QUEUE poison maxRedelivery=2}. */
    static List<String> describe(BrokerSpi broker) {
        List<String> lines = new ArrayList<>();
        for (String vpn : broker.vpnNames()) {
            add(lines, vpn, broker.administration(vpn).vpn().settings().toMap());
            VpnEndpoints endpoints = broker.routing().endpoints(Caller.management(vpn));
            for (EndpointKind kind : EndpointKind.values()) {
                for (EndpointView endpoint : endpoints.endpoints(kind, "", MAX_ENDPOINTS)) {
                    add(
                            lines,
                            vpn + " " + kind + " " + endpoint.name(),
                            endpoint.settings().toMap());
                }
            }
        }
        return lines;
    }

    private static void add(List<String> lines, String owner, Map<String, Object> settings) {
        settings.forEach((name, value) -> lines.add(owner + " " + name + "=" + value));
    }
}
