package io.reprise.broker.model.consumer;

import io.reprise.broker.model.compat.ReceiverAdapter;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.publish.PendingOutcome;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Pushes the messages of a {@link Flow} to a {@link DeliveryHandler}, one per credit. It starts without credit and
 * holds no thread while it waits. Thread-safe; only {@link #present} and {@link #requestOne} can block.
 *
 * <p>Deliveries are settled by {@link Delivery#token}. To accept several atomically, or together with publishes, use a
 * {@link io.reprise.broker.model.publish.WorkUnit}.
 *
 * @deprecated Still works, but gets no new operations. Consume with Jakarta Messaging or another protocol.
 */
@Deprecated
public interface Receiver extends AutoCloseable {

    /** Opens a session of the flow. The executor runs the handler, and may be blocked by database reads. */
    static Receiver open(Settler vpn, Flow flow, Executor executor, DeliveryHandler handler) {
        return of(vpn, flow, flow.openSession(), executor, handler);
    }

    /** Pushes the messages of an open session. While there is no credit, the caller may also receive from the session directly. */
    static Receiver of(Settler vpn, Flow flow, DeliverySession session, Executor executor, DeliveryHandler handler) {
        return ReceiverAdapter.of(vpn, flow, session, executor, handler);
    }

    /** Returns the unused credit. */
    int credit();

    /** Allows more deliveries. The total saturates at {@link Integer#MAX_VALUE}, which means unlimited. */
    void addCredit(int messages);

    /** Sets the credit to one. An idle receiver runs on the calling thread, which saves a thread switch but may block. */
    void requestOne();

    /** Revokes the unused credit and returns its amount. A delivery that has already used its credit still arrives. */
    int revokeCredit();

    /** Delivers what is available within the credit, revokes the rest and calls {@link DeliveryHandler#onDrained}. */
    void drain();

    /**
     * Records that application code gets the message now, so that a failure or crash counts as an attempt. May wait for a database write.
     *
     * @return false if the message was removed or the receiver was closed; release the delivery without showing it
     * @throws io.reprise.broker.model.error.BrokerException if the attempt cannot be recorded; release the delivery
     */
    boolean present(long token);

    /** See {@link DeliverySession#beginBatch}. */
    default boolean beginBatch(long token) {
        return present(token);
    }

    /** See {@link DeliverySession#extendBatch}. Call it only within {@link DeliveryHandler#onDelivery}. It uses no credit. */
    default @Nullable Delivery extendBatch(Delivery previous) {
        return null;
    }

    /**
     * Settles a delivery. Failing or rejecting one that has reached neither application code nor a remote client only
     * releases it.
     *
     * @return for {@code ACCEPT}, the outcome of the commit; if the commit is rejected, the delivery is still
     *     unsettled. Otherwise as {@link io.reprise.broker.model.vpn.MessageVpn#fail}
     */
    PendingOutcome settle(long token, Outcome outcome);

    /** Stops delivery and requeues unsettled messages; those the application saw count as attempts. The flow stays bound. Idempotent. */
    @Override
    void close();
}
