package io.reprise.broker.model.replay;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import java.util.Map;

/**
 * Lets administrators replay a VPN's endpoints; clients use {@link io.reprise.broker.model.delivery.Flow}. Thread-safe;
 * calls may block on the database. A call that throws has changed nothing. Calls throw {@link
 * io.reprise.broker.model.error.BrokerException} {@code NOT_FOUND} if the endpoint does not exist.
 *
 * @deprecated use the {@code Replay} singleton
 */
@Deprecated
public interface Replays {
    /**
     * Starts a replay, cancelling any replay that is running on the endpoint. The start is durable when the call
     * returns.
     *
     * @return the selected range
     * @throws io.reprise.broker.model.error.BrokerException {@code REPLAY_DISABLED} if there is no replay log with
     *     egress enabled, {@code REPLAY_START_TIME_NOT_AVAILABLE}, {@code REPLAY_START_MESSAGE_UNAVAILABLE}, {@code
     *     INVALID_SELECTOR}, {@code INVALID_PARAMETER}
     */
    ReplayRange start(EndpointKind kind, String endpointName, ReplayRequest request);

    /**
     * Reports the effect that {@link #start} would have, and throws the same errors. It reads the metadata of every
     * commit in the range, which can take a long time.
     */
    ReplayPreview preview(EndpointKind kind, String endpointName, ReplayRequest request);

    /**
     * Cancels the endpoint's running replay, and restores its previous backlog.
     *
     * @throws io.reprise.broker.model.error.BrokerException {@code REPLAY_NOT_RUNNING}
     */
    void cancel(EndpointKind kind, String endpointName);

    ReplayStatus status(EndpointKind kind, String endpointName);

    /**
     * Returns the number of endpoints in each replay state as of the last commit, without blocking. Endpoints that were
     * never replayed are not counted. The map is empty while the VPN is not served.
     */
    Map<ReplayState, Integer> counts();

    /**
     * Copies one logged message to the end of an endpoint, as a new message. The existing backlog is not affected.
     *
     * @return the id of the copy
     * @throws io.reprise.broker.model.error.BrokerException {@code REPLAY_START_MESSAGE_UNAVAILABLE} if the message is
     *     not in the log, or the error with which the endpoint rejects the copy
     */
    ReplicationGroupMsgId copy(ReplicationGroupMsgId id, EndpointKind kind, String endpointName);
}
