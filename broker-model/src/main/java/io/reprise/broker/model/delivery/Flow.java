package io.reprise.broker.model.delivery;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import java.util.Optional;

/**
 * A consumer bound to an endpoint: one activation of a bean or one consumer of a client. Thread-safe.
 *
 * @deprecated Still works, but gets no new operations. Consume with Jakarta Messaging or another protocol.
 */
@Deprecated
public interface Flow extends AutoCloseable {
    /** Opens a session. The sessions of a flow deliver in parallel. */
    DeliverySession openSession();

    /** Returns why the broker ended the flow; empty while it is bound, or if its owner closed it. */
    default Optional<FlowEnd> end() {
        String reason = endReason();
        return reason.isEmpty() ? Optional.empty() : Optional.of(new FlowEnd(ErrorCode.CONSUMER_ENDED, reason));
    }

    /** Returns whether this flow receives messages now. On an exclusive endpoint only one flow does. */
    boolean isActive();

    /**
     * Starts a replay of the flow's endpoint on behalf of the client. The endpoint must be exclusive, this flow must be
     * active, and the client needs the consume permission. The flow's sessions stay open and receive the replayed
     * messages. Blocks until the start is stored.
     *
     * @param replayId identifies the request; an id that was accepted before, from any caller, is ignored
     * @return the selected range; empty if the id was accepted before
     * @throws io.reprise.broker.model.error.BrokerException as for {@link
     *     io.reprise.broker.model.replay.Replays#start}, or {@code REPLAY_NOT_EXCLUSIVE} or {@code
     *     REPLAY_NOT_ACTIVE_FLOW}; nothing has changed
     */
    Optional<ReplayRange> startReplay(String replayId, ReplayRequest request);

    /** Returns why the broker ended the flow, such as a deleted endpoint or a shutdown; otherwise empty. */
    String endReason();

    /**
     * Stops delivery. Blocked receives return null, and prefetched messages are requeued without counting an attempt.
     * Deliveries that the application already has can still be settled. Idempotent.
     */
    @Override
    void close();
}
