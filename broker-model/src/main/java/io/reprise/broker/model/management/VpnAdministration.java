package io.reprise.broker.model.management;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.history.MessageHistoryPage;
import io.reprise.broker.model.history.MessageHistoryQuery;
import io.reprise.broker.model.live.SnapshotView;
import io.reprise.broker.model.object.VpnObjects;
import io.reprise.broker.model.replay.Replays;
import io.reprise.broker.model.session.SessionRecords;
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
    String vpnName();

    /** Returns the rates and resettable counters. Throws if this server does not serve the VPN. */
    default VpnTraffic traffic() {
        throw new BrokerException(ErrorCode.NOT_SUPPORTED, "This implementation has no traffic statistics");
    }

    /** Returns the VPN's own settings. */
    VpnView vpn();

    /**
     * Changes the VPN's own settings.
     *
     * @param expectedVersion the version it must still have, or -1 for any
     * @throws io.reprise.broker.model.error.BrokerException {@code VERSION_CONFLICT}
     */
    VpnView changeVpn(VpnSettings settings, long expectedVersion);

    /** Returns access to an endpoint's messages. Its methods throw {@code NOT_FOUND} if there is no endpoint. */
    EndpointMessages messages(EndpointKind kind, String name);

    @Override
    default long purge(EndpointKind kind, String name) {
        return messages(kind, name).delete("");
    }

    /** Returns the VPN's other configuration objects, such as ACL profiles and client usernames. */
    VpnObjects objects();

    /**
     * Returns a page of snapshots (retained messages), sorted by subject (topic). It may include a snapshot that has
     * just expired.
     *
     * @param afterSubject the exclusive lower bound; empty for the first page
     * @param limit at least 1
     */
    List<SnapshotView> snapshots(String afterSubject, int limit);

    /** Returns the retained message of one topic. */
    Optional<SnapshotView> snapshot(String subject);

    /**
     * The replays of the VPN's endpoints.
     *
     * @deprecated use the {@code Replay} singleton
     */
    @Deprecated
    Replays replays();

    /** Returns the VPN's prepared XA branches. */
    default Transactions transactions() {
        throw new UnsupportedOperationException("transactions");
    }

    /**
     * Discards the damaged commits (rows of the storage log) that keep the VPN from starting. The VPN then starts in the background.
     * If the VPN is running, this checks the index of that log instead, and rebuilds its damaged rows.
     *
     * @param dryRun whether only to report the loss
     * @return the lost data; {@link LogDamage#NONE} if nothing is damaged
     */
    default LogDamage repairLog(boolean dryRun) {
        throw new UnsupportedOperationException("repairLog");
    }

    /**
     * Returns an endpoint's flows in bind order. Does not block, even if the database is unavailable.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND}, or if this server does not serve the VPN
     */
    List<FlowView> flows(EndpointKind kind, String name);

    /** Returns the current and recent clients, sorted by name. Does not block. */
    List<ClientView> clients();

    /** @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND} */
    ClientView client(String name);

    /** Returns the number of rejected publishes since start-up, by reason. Zero counts are omitted. */
    Map<ErrorCode, Long> rejections();

    /** Returns the statistics as of the last commit. Does not block, even if the database is unavailable. */
    VpnStatistics statistics();

    /**
     * Returns the stored state of the MQTT sessions. Each recovery of the VPN creates a new instance.
     *
     * @throws io.reprise.broker.model.error.BrokerException if the VPN is not served here
     */
    default SessionRecords sessionRecords() {
        throw new UnsupportedOperationException("This implementation has no client sessions");
    }

    /**
     * Returns whether a queue still has the given message to deliver. Waits for the commit in progress.
     *
     * @param replay as {@link io.reprise.broker.model.delivery.Delivery#replay}
     */
    default boolean isQueued(String queueName, long msgId, int replay) {
        throw new UnsupportedOperationException("This implementation has no client sessions");
    }

    /**
     * Returns what happened to the messages with an id, including every commit made before the call.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_ALLOWED} if the VPN keeps no message history
     */
    default MessageHistoryPage messageHistory(MessageHistoryQuery query) {
        throw new UnsupportedOperationException("messageHistory");
    }

    /** Returns the endpoints that would get a guaranteed message on a topic, and then those that nearly would. Sends nothing. */
    default List<RouteView> testRoute(TopicName topic) {
        throw new UnsupportedOperationException("testRoute");
    }
}
