package io.reprise.broker.model.vpn;

import static io.reprise.broker.model.forwarding.Forwarded.Kind.CHANGE;
import static io.reprise.broker.model.forwarding.Forwarded.Kind.HANDLE;
import static io.reprise.broker.model.forwarding.Forwarded.Kind.QUERY;
import static io.reprise.broker.model.forwarding.Forwarded.Kind.STATUS;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.erasure.Erasures;
import io.reprise.broker.model.forwarding.Forwarded;
import io.reprise.broker.model.management.ReplayLogAdministration;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.replay.Recoveries;
import io.reprise.broker.model.replay.ReplayPreview;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.ReplayStatus;
import io.reprise.broker.model.replay.RestorePoints;
import java.util.Map;
import java.util.Optional;

/**
 * The singleton for the replay log and replays. Thread-safe. Changes block until they are durable and take no part in the caller's
 * transaction. A refused call changes nothing, and throws {@link io.reprise.broker.model.error.BrokerException}: {@code NOT_FOUND} if
 * the endpoint does not exist.
 */
public interface Replay {
    String JNDI_NAME = "java:global/broker-ear/broker-ejb/Replay";

    /**
     * Starts a replay, replacing a running one. A client needs an exclusive endpoint and the permission to consume from it. Refused with
     * {@code REPLAY_DISABLED} if there is no replay log with egress enabled, {@code REPLAY_START_TIME_NOT_AVAILABLE}, {@code
     * REPLAY_START_MESSAGE_UNAVAILABLE}, {@code INVALID_SELECTOR} or {@code INVALID_PARAMETER}.
     */
    @Forwarded(CHANGE)
    ReplayRange start(Caller caller, EndpointKind kind, String endpointName, ReplayRequest request);

    /** Like {@link #start}, but does nothing and returns empty if the endpoint has accepted this replay id before. */
    @Forwarded(CHANGE)
    Optional<ReplayRange> startOnce(
            Caller caller, EndpointKind kind, String endpointName, String replayId, ReplayRequest request);

    /** Returns whether the endpoint has accepted this replay id. */
    @Forwarded(QUERY)
    boolean wasStarted(Caller caller, EndpointKind kind, String endpointName, String replayId);

    /** Counts the messages that {@link #start} would replay, under the same rules. It reads the metadata of every commit in the range. */
    @Forwarded(QUERY)
    ReplayPreview preview(Caller caller, EndpointKind kind, String endpointName, ReplayRequest request);

    /** Cancels the running replay and restores the previous backlog, or throws {@code REPLAY_NOT_RUNNING}. Needs an administrator. */
    @Forwarded(CHANGE)
    void cancel(Caller caller, EndpointKind kind, String endpointName);

    /** Returns the progress of the current or last replay. A client needs the permission to read the endpoint. */
    @Forwarded(QUERY)
    ReplayStatus status(Caller caller, EndpointKind kind, String endpointName);

    /** Counts the VPN's endpoints by replay state, except those never replayed. Empty while the VPN is not served. Needs an administrator. */
    @Forwarded(STATUS)
    Map<ReplayState, Integer> counts(Caller caller);

    /** Appends one logged message to an endpoint and returns its new id, or throws {@code REPLAY_START_MESSAGE_UNAVAILABLE}. Needs an administrator. */
    @Forwarded(CHANGE)
    ReplicationGroupMsgId copy(Caller caller, ReplicationGroupMsgId id, EndpointKind kind, String endpointName);

    /** Returns the replay log's configuration, content and trimming. Needs an administrator. */
    @Forwarded(HANDLE)
    ReplayLogAdministration logs(Caller caller);

    /** Returns the restore points and the pauses of delivery. Needs an administrator. */
    @Forwarded(HANDLE)
    RestorePoints restorePoints(Caller caller);

    /** Returns the recoveries of applications' databases. Needs an administrator. */
    @Forwarded(HANDLE)
    Recoveries recoveries(Caller caller);

    /** Returns the jobs that erase messages from the replay log and every other place. Needs an administrator. */
    @Forwarded(HANDLE)
    Erasures erasures(Caller caller);
}
