package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.spi.consumer.RedoBatch;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an endpoint's deliveries in the order of an earlier consumption, during a recovery or an ordered replay [LOG.md L45]. At other
 * times it allows everything.
 */
public interface RedoOrder {
    // ---- Questions that require the dispatch monitor ----

    /** Whether a recovery, or the order of a single replay, keeps the session from taking a message. */
    boolean blocks(EngineSession session);

    /** Whether a copy is from before this ownership epoch. */
    boolean mayHaveBeenDelivered(long copyMsgId);

    // ---- Questions for any thread ----

    /** Whether a replay is still adding copies in the order of their consumption. */
    boolean isActive();

    /** Whether a serial recovery is redoing the endpoint's work. */
    boolean isSerial();

    /** Whether a recovery lets the endpoint deliver nothing at all. */
    boolean isStopped();

    /** Whether only one bean at a time may have a copy. */
    boolean beansTakeTurns();

    /** Whether the feeder can do nothing until more copies are consumed. */
    boolean isStocked();

    /** Whether the next transaction waits for this copy. */
    boolean awaits(long msgId);

    /** Returns the replay as it was when it began, ended or released the waiting messages. */
    EndpointReplay replay();

    /** Returns the dead-letter details that a consumer sees. */
    @Nullable
    DeadLetter deadLetter(MessageSlot slot);

    /** Returns the acknowledgement that a copy repeats; null for another message. */
    @Nullable
    Consumption original(long msgId);

    /** Returns the batch that may follow a delivery in its transaction; null unless a recovery redoes in batches. */
    @Nullable
    RedoBatch batchFrom(EngineDelivery first);

    // ---- Events, reported under the dispatch monitor ----

    /** Called before the endpoint's messages are loaded. */
    void reset(EndpointState state);

    /** Called before a copy is added to the endpoint. */
    void expect(long copyMsgId);

    void joined(EndpointState state);

    void handedOut(EngineDelivery delivery);

    void failed(long msgId);

    /** Must be called before the message's claim ends. */
    void removed(long msgId, boolean acknowledged);

    // ---- Events, reported outside every monitor ----

    /** Lets the next transaction begin before this one's slot is folded. */
    void reportedCommitted(EngineDelivery delivery);

    /** Signals a session whose turn has come. */
    void wakeNext();
}
