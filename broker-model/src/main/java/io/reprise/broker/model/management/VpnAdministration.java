package io.reprise.broker.model.management;

import static io.reprise.broker.model.forwarding.Forwarded.Kind.CHANGE;
import static io.reprise.broker.model.forwarding.Forwarded.Kind.HANDLE;
import static io.reprise.broker.model.forwarding.Forwarded.Kind.QUERY;
import static io.reprise.broker.model.forwarding.Forwarded.Kind.STATUS;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.forwarding.Forwarded;
import io.reprise.broker.model.history.MessageHistoryPage;
import io.reprise.broker.model.history.MessageHistoryQuery;
import io.reprise.broker.model.live.SnapshotView;
import io.reprise.broker.model.object.VpnObjects;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Administers one VPN's settings and endpoints, and reads its statistics. A change is durable when its call returns. A rejected change has
 * no effect, and throws a {@link io.reprise.broker.model.error.BrokerException} that names the object and the actual and allowed values.
 * Thread-safe; one thread per VPN commits changes and publishes in a single order [LOG.md L6].
 */
public interface VpnAdministration extends VpnEndpoints, ReplayLogAdministration {

    /** Returns the rates and resettable counters. Throws if this server does not serve the VPN. */
    @Forwarded(HANDLE)
    VpnTraffic traffic();

    /** Returns the VPN's own settings. */
    @Forwarded(STATUS)
    VpnView vpn();

    /**
     * Changes the VPN's own settings.
     *
     * @param expectedVersion the version it must still have, or -1 for any
     * @throws io.reprise.broker.model.error.BrokerException {@code VERSION_CONFLICT}
     */
    @Forwarded(CHANGE)
    VpnView changeVpn(VpnSettings settings, long expectedVersion);

    /** Returns access to an endpoint's messages. Its methods throw {@code NOT_FOUND} if there is no endpoint. */
    @Forwarded(HANDLE)
    EndpointMessages messages(EndpointKind kind, String name);

    /** Returns the VPN's other configuration objects, such as ACL profiles and client usernames. */
    @Forwarded(HANDLE)
    VpnObjects objects();

    /**
     * Returns a page of snapshots (retained messages), sorted by subject (topic). It may include a snapshot that has
     * just expired.
     *
     * @param afterSubject the exclusive lower bound; empty for the first page
     * @param limit at least 1
     */
    @Forwarded(QUERY)
    List<SnapshotView> snapshots(String afterSubject, int limit);

    /** Returns the retained message of one topic. */
    @Forwarded(QUERY)
    Optional<SnapshotView> snapshot(String subject);

    /** Returns the VPN's prepared XA branches. */
    @Forwarded(HANDLE)
    Transactions transactions();

    /**
     * Discards the damaged commits (rows of the storage log) that keep the VPN from starting. The VPN then starts in the background.
     * If the VPN is running, this checks the index of that log instead, and rebuilds its damaged rows.
     *
     * @param dryRun whether only to report the loss
     * @return the lost data; {@link LogDamage#NONE} if nothing is damaged
     */
    @Forwarded(CHANGE)
    LogDamage repairLog(boolean dryRun);

    /**
     * Returns an endpoint's flows in bind order. Does not block, even if the database is unavailable.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND}, or if this server does not serve the VPN
     */
    @Forwarded(QUERY)
    List<FlowView> flows(EndpointKind kind, String name);

    /** Returns the current and recent clients, sorted by name. Does not block. */
    @Forwarded(STATUS)
    List<ClientView> clients();

    /** @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND} */
    @Forwarded(QUERY)
    ClientView client(String name);

    /** Returns the number of rejected publishes since start-up, by reason. Zero counts are omitted. */
    @Forwarded(STATUS)
    Map<ErrorCode, Long> rejections();

    /** Returns the statistics as of the last commit. Does not block, even if the database is unavailable. */
    @Forwarded(STATUS)
    VpnStatistics statistics();

    /**
     * Returns what happened to the messages with an id, including every commit made before the call.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_ALLOWED} if the VPN keeps no message history
     */
    @Forwarded(QUERY)
    MessageHistoryPage messageHistory(MessageHistoryQuery query);

    /** Returns the endpoints that would get a guaranteed message on a topic, and then those that nearly would. Sends nothing. */
    @Forwarded(QUERY)
    List<RouteView> testRoute(TopicName topic);
}
