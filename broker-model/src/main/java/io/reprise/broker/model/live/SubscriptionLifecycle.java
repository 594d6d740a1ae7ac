package io.reprise.broker.model.live;

/** How a {@link LiveSubscription} or a {@link MirrorSubscription} ends. Thread-safe. */
public interface SubscriptionLifecycle extends AutoCloseable {
    /** Returns whether the broker ended the subscription and polling will never return an event again. */
    boolean isEnded();

    /** Returns why the broker ended the subscription; otherwise empty. */
    String endReason();

    /** Ends the subscription. Idempotent. */
    @Override
    void close();
}
