package io.reprise.broker.model.spi;

import static io.reprise.broker.model.forwarding.Forwarded.Kind.CHANGE;
import static io.reprise.broker.model.forwarding.Forwarded.Kind.HANDLE;
import static io.reprise.broker.model.forwarding.Forwarded.Kind.QUERY;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.forwarding.Forwarded;
import io.reprise.broker.model.management.VpnAdministration;
import io.reprise.broker.model.session.SessionRecords;
import io.reprise.broker.model.spi.declaration.Declarations;
import io.reprise.broker.model.spi.declaration.Deviation;
import io.reprise.broker.model.spi.declaration.PausedDestinations;
import io.reprise.broker.model.spi.management.EffectiveSetting;
import io.reprise.broker.model.spi.management.Retention;
import io.reprise.broker.model.spi.management.TrafficSample;
import io.reprise.broker.model.spi.transfer.Transfers;
import io.reprise.broker.model.vpn.Caller;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Adds the operations that only the broker's own modules call to a VPN's administration. Thread-safe. */
public interface AdministrationSpi extends VpnAdministration {

    /**
     * Applies an application server's declarations. Endpoints and diverts that were created from a declaration follow it, except
     * for overridden values; others keep their settings. Each revision is applied once per ownership epoch, so that the nodes of a
     * cluster do not undo each other's changes for ever.
     *
     * @param required the declared queues to create if they are missing
     */
    @Forwarded(CHANGE)
    void declare(Declarations declarations, Set<String> required);

    @Forwarded(QUERY)
    List<Deviation> deviations(Declarations declarations);

    /**
     * Stops delivery from the destinations that a node's application server has newly paused, and ends that node's other pauses. An endpoint
     * that an administrator has disabled stays disabled.
     */
    @Forwarded(CHANGE)
    void followPauses(String node, PausedDestinations before, PausedDestinations now);

    /**
     * Pauses or resumes an endpoint that the caller owns. As with {@link #followPauses}, consumers can bind and wait, and an endpoint that
     * an administrator has disabled stays disabled: resuming it throws {@code EGRESS_DISABLED}.
     */
    @Forwarded(CHANGE)
    void setPaused(Caller caller, EndpointKind kind, String name, boolean paused);

    /** Returns the origin of each of an endpoint's values, by attribute name. */
    @Forwarded(QUERY)
    Map<String, String> settingSources(EndpointKind kind, String name);

    /** Returns the redelivery settings that an endpoint's active consumers override, by attribute name. */
    @Forwarded(QUERY)
    Map<String, EffectiveSetting> overriddenSettings(EndpointKind kind, String name);

    /** Records that an administrator has set these attributes, even those whose value stayed the same. */
    @Forwarded(CHANGE)
    void confirmSettings(EndpointKind kind, String name, Set<String> attributes);

    /** Carries {@link RoutingSpi#transfers} over a link. */
    @Forwarded(HANDLE)
    Transfers transfers();

    /** Returns up to an hour of samples, oldest first. The last one is current. */
    @Forwarded(QUERY)
    List<TrafficSample> recentTraffic();

    @Forwarded(QUERY)
    List<TrafficSample> recentEndpointTraffic(EndpointKind kind, String name);

    /**
     * Returns the stored state of the MQTT sessions. Each recovery of the VPN creates a new instance.
     *
     * @throws io.reprise.broker.model.error.BrokerException if the VPN is not served here
     */
    @Forwarded(HANDLE)
    SessionRecords sessionRecords();

    /**
     * Returns whether a queue still has the given message to deliver. Waits for the commit in progress.
     *
     * @param replay as {@link io.reprise.broker.model.delivery.Delivery#replay}
     */
    @Forwarded(QUERY)
    boolean isQueued(String queueName, long msgId, int replay);

    /** Returns the number of endpoints of both kinds that a user owns. */
    @Forwarded(QUERY)
    int ownedEndpointCount(String user);

    /** Returns the number of endpoints whose owner is similar to one of the names. */
    @Forwarded(QUERY)
    int endpointCountOfSimilarOwners(List<String> names);

    @Forwarded(QUERY)
    Retention retention();
}
