package io.reprise.broker.model.management;

import static io.reprise.broker.model.forwarding.Forwarded.Kind.CHANGE;
import static io.reprise.broker.model.forwarding.Forwarded.Kind.QUERY;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.forwarding.Forwarded;
import java.util.Map;

/**
 * A VPN's traffic since this broker began serving it. Thread-safe. Methods that name an endpoint throw {@code NOT_FOUND} if it does not
 * exist.
 */
public interface VpnTraffic {
    @Forwarded(QUERY)
    Map<Statistic, Long> ofVpn();

    /** May wait briefly for the database to read {@link Statistic#OLDEST_SPOOLED_TIME}. */
    @Forwarded(QUERY)
    Map<Statistic, Long> ofEndpoint(EndpointKind kind, String name);

    /** Resets the VPN's own counters, but not those of its endpoints. */
    @Forwarded(CHANGE)
    void clearVpn();

    @Forwarded(CHANGE)
    void clearEndpoint(EndpointKind kind, String name);
}
