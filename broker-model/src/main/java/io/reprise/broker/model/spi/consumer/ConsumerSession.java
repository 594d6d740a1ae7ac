package io.reprise.broker.model.spi.consumer;

import io.reprise.broker.model.delivery.Delivery;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An ordered sequence of deliveries from a flow. One thread at a time may take messages, and any thread may settle
 * them. A taken message counts as an attempt only after it is <em>presented</em>, that is, passed to application code.
 * To accept a delivery, acknowledge it in a {@link io.reprise.broker.model.publish.WorkUnit}.
 */
public interface ConsumerSession extends AutoCloseable {

    /** Waits for the next message. Returns null on time-out, if the flow or session closes, or on an interrupt, which is preserved. */
    @Nullable
    Delivery take(Duration timeout);

    /** Returns the next message, if one is available. May wait briefly for the commit of a send that the receive must see. */
    @Nullable
    Delivery takeNow(Receive receive);

    /**
     * Requests read-ahead: the caller will take more messages as soon as it has acknowledged the latest one. If another node owns the VPN,
     * the session then fetches them during that commit, and {@link #takeNow} may return null while they are on their way.
     *
     * @return whether the caller must call {@link #cancelWait} when it stops taking messages
     */
    boolean requestReadAhead();

    /**
     * Records that application code gets the message now, so that a failure or crash counts as an attempt. May wait for a database write.
     *
     * @return false if the message was removed, the session was closed, or the message has expired since a
     *     {@link RemoteSession} gave it out; release the delivery without showing it
     * @throws io.reprise.broker.model.error.BrokerException if the attempt cannot be recorded; release the delivery
     */
    boolean present(Delivery taken);

    /** Like {@link #present}, with at most one database write for all. Returns those that the application may get, in order. */
    List<Delivery> presentAll(List<Delivery> taken);

    /**
     * Like {@link #present}, for the first message of a transaction that {@link #extendBatch} may add to. A message
     * that has failed before or is {@linkplain Delivery#doubted possibly seen} is never batched with others.
     */
    boolean beginBatch(Delivery taken);

    /**
     * Takes the next message without waiting, and {@linkplain #joinBatch adds it to a batch}.
     *
     * @param previous the batch's last message so far
     * @return null if no message can join the batch
     */
    @Nullable
    Delivery extendBatch(Delivery previous);

    /**
     * Presents a taken message as the next one of a batch. If a batch of two or more messages fails in any way, no
     * attempt is counted and its messages are marked as {@linkplain Delivery#doubted possibly seen}.
     *
     * @return false if the message cannot join; release it
     */
    boolean joinBatch(Delivery taken, Delivery previous);

    /** Applies an action to a delivery, unless that is already settled. Does not block. */
    void apply(Delivery delivery, DeliveryAction action);

    /** Returns this session's delivery with the token; null if it needs no more settlement. */
    @Nullable
    Delivery find(long token);

    /** Runs the callback once, when {@link #takeNow} may succeed after returning null, or the flow has ended. The callback must not block. */
    void whenAvailable(Runnable wakeUp);

    /** Withdraws {@link #whenAvailable}, so that a wake-up goes to another session. */
    void cancelWait();

    /**
     * Returns the messages that are prefetched for this session, which will take none for a while, and ends its read-ahead. Its next take
     * prefetches nothing, so that a session that calls this after each message does not move a whole buffer each time. Does not block.
     */
    void releasePrefetched();

    /** Runs the callback when the flow or session closes, possibly more than once. The callback must not block. */
    void whenClosed(Runnable callback);

    /** Fails the unsettled deliveries that the application has seen, and releases the others. Idempotent. */
    @Override
    void close();
}
