package io.reprise.broker.model.spi.consumer;

import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import java.util.Optional;

/** A consumer bound to an endpoint: one activation of a bean, or one consumer of a client. Thread-safe. */
public interface ConsumerFlow extends AutoCloseable {

    /** Opens a session, which delivers in parallel to the flow's other sessions. */
    ConsumerSession openSession();

    /** Returns why the broker ended the flow; empty while it is bound, or if its consumer closed it. */
    Optional<FlowEnd> end();

    /** Whether the flow gets messages now. On an exclusive endpoint only one flow does, and the others stand by. */
    boolean isActive();

    /**
     * Starts a replay of an exclusive endpoint from its active flow. The flow's sessions stay open. Blocks until the start is stored.
     *
     * @param replayId identifies the request; an id that was accepted before is not started again
     * @return the selected range; empty if the id was accepted before
     * @throws io.reprise.broker.model.error.BrokerException if the replay is refused, for example with {@code REPLAY_NOT_EXCLUSIVE} or
     *     {@code REPLAY_NOT_ACTIVE_FLOW}; then nothing has changed
     */
    Optional<ReplayRange> startReplay(String replayId, ReplayRequest request);

    /**
     * Stops delivery, wakes waiting sessions and releases prefetched messages. Deliveries that the application already
     * has can still be settled. Idempotent.
     */
    @Override
    void close();
}
