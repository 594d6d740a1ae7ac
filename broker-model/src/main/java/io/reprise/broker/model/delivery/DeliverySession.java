package io.reprise.broker.model.delivery;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An ordered sequence of deliveries from a flow. One thread at a time may receive, and any thread may settle. A message that
 * {@code receive} returns is <em>presented</em>, that is, passed to the application: from then on a failure counts as an attempt.
 *
 * @deprecated Still works, but gets no new operations. Consume with Jakarta Messaging or another protocol.
 */
@Deprecated
public interface DeliverySession extends AutoCloseable {
    /**
     * Returns the next message, waiting up to {@code timeout} for one.
     *
     * @return null on timeout, if the flow has closed or ended, or if the thread was interrupted (the interrupt status
     *     is kept)
     */
    @Nullable
    Delivery receive(Duration timeout);

    /** Returns the next message without waiting, or null if none is available. */
    @Nullable
    Delivery receiveNow();

    /**
     * Like {@link #receive}, but does not present the message, so no attempt is counted until {@link #present}. Use it
     * when work such as beginning a transaction comes first, because a broker crash during that work should not count.
     */
    @Nullable
    default Delivery take(Duration timeout) {
        return receive(timeout);
    }

    /** Like {@link #take}, but does not wait. */
    @Nullable
    default Delivery takeNow() {
        return receiveNow();
    }

    /** As {@link #takeNow()}, but a selector's search returns null once {@code timedOut} is true. The next call continues it. */
    default @Nullable Delivery takeNow(BooleanSupplier timedOut) {
        return takeNow();
    }

    /**
     * Marks a taken message as <em>presented</em>. Call it just before passing the message to application code. May
     * wait for a database write.
     *
     * @return false if the message has been removed or the session is closed; do not pass it on, and call {@link
     *     #giveBack}
     * @throws io.reprise.broker.model.error.BrokerException if the attempt cannot be stored; handle it like a false result
     */
    default boolean present(Delivery taken) {
        return true;
    }

    /**
     * Like {@link #present}, for the first message of a transaction that {@link #extendBatch} may add to. A message
     * that has failed before or is {@linkplain Delivery#doubted possibly seen} is never batched with others.
     */
    default boolean beginBatch(Delivery taken) {
        return present(taken);
    }

    /**
     * Takes and presents the next message of a batch, without waiting for one. If a batch of two or more messages fails
     * in any way, no attempt is counted and its messages are marked as {@linkplain Delivery#doubted possibly seen}.
     *
     * @param previous the batch's last message so far
     * @return null if no message can join the batch
     */
    default @Nullable Delivery extendBatch(Delivery previous) {
        return null;
    }

    /**
     * Sets the callback that runs when a message may be available, or the flow has ended, after {@code receiveNow}
     * returned null. It runs once for each such null, on a broker thread. It must not block, and should only schedule
     * work.
     */
    void whenAvailable(Runnable wakeUp);

    /**
     * Records a failed attempt. The message returns to its original position with its delivery count incremented, and
     * is offered again once the count is on disk. This may also be called after an acknowledgement whose outcome is
     * unknown; it has no effect if that acknowledgement was committed.
     */
    void release(Delivery delivery);

    /** Returns a message that the application has not seen to its original position, without counting an attempt. */
    void giveBack(Delivery delivery);

    /**
     * Requests read-ahead: the caller will take more messages as soon as it has acknowledged the latest one. If another node owns the VPN,
     * the session then fetches them during that commit, and {@link #takeNow} may return null while they are on their way.
     *
     * @return whether the caller must call {@link #cancelWait} when it stops taking messages
     */
    default boolean takeAhead() {
        return false;
    }

    /** Withdraws {@link #whenAvailable}, so that a wake-up goes to another session. */
    default void cancelWait() {}

    /**
     * Sets the callback that runs when the flow or session closes. It runs on a broker thread, must not block, and may
     * run more than once.
     */
    default void whenClosed(Runnable callback) {}

    /** Returns this session's delivery with the token; null if it needs no more settlement. */
    default @Nullable Delivery find(long token) {
        throw new UnsupportedOperationException("This session has no delivery tokens");
    }

    /** Closes the session. Unsettled deliveries are requeued and counted as attempts. Idempotent. */
    @Override
    void close();
}
