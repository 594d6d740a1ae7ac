package io.reprise.broker.model.management;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.SnapshotView;
import io.reprise.broker.model.object.VpnObjects;
import io.reprise.broker.model.replay.Replays;
import io.reprise.broker.model.session.SessionRecords;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One VPN's settings, endpoints and figures, for administrators. Each change is durable when its call returns, or has not happened and
 * the call throws a {@link io.reprise.broker.model.error.BrokerException} that names the object, the value and what is
 * allowed. Thread-safe; changes are ordered with publishes by the committer [LOG.md L6].
 */
public interface VpnAdministration extends VpnEndpoints, ReplayLogAdministration {
    String vpnName();

    /** Rates and resettable counters. Fails like a change if the VPN is not served here. */
    default VpnTraffic traffic() {
        throw new BrokerException(ErrorCode.NOT_SUPPORTED, "This implementation has no traffic statistics");
    }

    /** The VPN's own settings. */
    VpnView vpn();

    /**
     * Changes the VPN's own settings.
     *
     * @param expectedVersion the version it must still have, or -1 for any
     * @throws io.reprise.broker.model.error.BrokerException {@code VERSION_CONFLICT}
     */
    VpnView changeVpn(VpnSettings settings, long expectedVersion);

    /** The messages of an endpoint. It need not exist: the calls say so. */
    EndpointMessages messages(EndpointKind kind, String name);

    @Override
    default long purge(EndpointKind kind, String name) {
        return messages(kind, name).delete("");
    }

    /** What else the VPN holds: ACL profiles, client usernames. */
    VpnObjects objects();

    /**
     * The snapshots whose subjects come after {@code afterSubject}, in the order of subjects [spec 3.1]; one that has just expired may be
     * among them.
     *
     * @param afterSubject exclusive; empty for the first page
     * @param limit 1 and more
     */
    List<SnapshotView> snapshots(String afterSubject, int limit);

    /** The snapshot of one subject. */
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
     * Discards the damaged log entries that keep the VPN from starting. It then starts in the background.
     *
     * @param dryRun whether only to report the loss
     * @return what is lost; {@link LogDamage#NONE} if the VPN is running
     */
    default LogDamage repairLog(boolean dryRun) {
        throw new UnsupportedOperationException("repairLog");
    }

    /**
     * The flows bound to an endpoint, in the order in which they were; at once, also while the database is away.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND}, or as a change of a VPN that is not served here
     */
    List<FlowView> flows(EndpointKind kind, String name);

    /** The clients that are here, or were lately, in the order of their names; at once. */
    List<ClientView> clients();

    /** @throws io.reprise.broker.model.error.BrokerException {@code NOT_FOUND} */
    ClientView client(String name);

    /** Messages refused to their publishers since start, by reason; only what occurred. */
    Map<ErrorCode, Long> rejections();

    /** The figures after the last entry, at once, also while the database is away. */
    VpnStatistics statistics();

    /**
     * The records of the client sessions. Each recovery of the VPN gives a new instance.
     *
     * @throws io.reprise.broker.model.error.BrokerException if the VPN is not served here
     */
    default SessionRecords sessionRecords() {
        throw new UnsupportedOperationException("This implementation has no client sessions");
    }

    /**
     * Whether a queue still has a message to deliver. Waits for the commit in progress.
     *
     * @param replay as {@link io.reprise.broker.model.delivery.Delivery#replay}
     */
    default boolean isQueued(String queueName, long msgId, int replay) {
        throw new UnsupportedOperationException("This implementation has no client sessions");
    }
}
