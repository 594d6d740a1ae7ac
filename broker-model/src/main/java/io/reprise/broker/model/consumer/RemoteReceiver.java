package io.reprise.broker.model.consumer;

import io.reprise.broker.model.delivery.Delivery;
import org.jspecify.annotations.Nullable;

/**
 * A receiver for a consumer in another process: an AMQP link or an MQTT session.
 *
 * <p>The broker cannot know when that consumer passes a message to its application, so {@link #present} is not used. A delivery is
 * <em>sent</em> when the handler gets it, and <em>open</em> until it is settled, {@linkplain #enlist enlisted} or acknowledged in a
 * submitted work unit. {@link #close} is an orderly close: open deliveries return unchanged, and enlisted ones stay with their transaction.
 * If a receiver with credit releases the same message three or more times, its redelivery is delayed by a second. The broker does not
 * retain the content of a sent delivery; keep only its token.
 *
 * @deprecated Still works, but gets no new operations. Consume with Jakarta Messaging or another protocol.
 */
@Deprecated
public interface RemoteReceiver extends Receiver {

    /**
     * Records that the consumer accepted the delivery in an unfinished transaction. To commit, acknowledge it in a work
     * unit; to roll back, settle it with {@link Outcome#FAIL}. Both work after this receiver has closed. The delivery
     * fails if the connection ends first.
     *
     * @return the delivery to acknowledge, without its content; null if nothing needs acknowledging
     */
    @Nullable
    Delivery enlist(long token);

    /** Requeues the message without counting an attempt, and never sends it to this receiver again. It expires if its time is up. */
    void withhold(long token);

    /** Marks a delivery that its protocol resumes (MQTT QoS 2), so that a lost connection returns it unchanged. */
    void exempt(long token);
}
