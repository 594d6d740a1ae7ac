package io.reprise.broker.engine.deliver;

/**
 * One consumer's delivery limit and backoff, implemented by {@code engine.redelivery.ConsumerPolicy}. Thread-safe and
 * non-blocking, so it may be called under a lock.
 */
public interface DeliveryPolicy {
    /** Returns the total number of deliveries that a message may have; {@link Integer#MAX_VALUE} if there is no limit. */
    int allowedDeliveries();

    /** Whether a message that has had this many deliveries is dead-lettered instead of delivered again. */
    boolean isExhausted(int deliveries);

    /** Called once for a message that is dead-lettered as a session takes it, because it already {@link #isExhausted is exhausted}. */
    void exhaustedWhenClaimed(long msgId, int deliveries);

    /** Returns how long a message waits after its delivery with this number has failed; 0 if it is offered at once. */
    long backoffMillis(int deliveries);

    /** Whether the delivery must run while no other local session of the endpoint has a message. */
    boolean requiresSoloAttempt(EngineDelivery delivery);

    /** Whether the delivery must be the only unsettled one on its remote connection. */
    boolean requiresProbe(EngineDelivery delivery);
}
