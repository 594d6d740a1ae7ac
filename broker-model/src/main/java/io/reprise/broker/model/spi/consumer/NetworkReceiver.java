package io.reprise.broker.model.spi.consumer;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.live.Expiry;
import io.reprise.broker.model.logging.RepeatedFailures;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import java.time.InstantSource;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The receiver of a consumer in another process: an AMQP link or an MQTT session. Its deliveries follow the rules of {@link RemoteSession}.
 */
public final class NetworkReceiver extends CreditReceiver {

    private static final System.Logger LOG = SafeLogger.of(NetworkReceiver.class);

    private final ConsumerSession session;

    /** Null for a subscription without a queue, whose messages are never settled or redelivered. */
    private final @Nullable RemoteSession remote;

    private final Set<NetworkReceiver> connectionReceivers;

    NetworkReceiver(
            DeliverySettler settler,
            ConsumerFlow flow,
            ConsumerSession session,
            Executor executor,
            ConsumerHandler handler,
            Set<NetworkReceiver> connectionReceivers) {
        super(settler, flow, session, executor, handler, WaitPolicy.NONE);
        this.session = session;
        this.remote = session instanceof RemoteSession own ? own : null;
        this.connectionReceivers = connectionReceivers;
    }

    /** Whether it reads a subscription without a queue, to which a message cannot be released. */
    public boolean isLive() {
        return remote == null;
    }

    /** Synchronized, so that the session never learns of credit that was revoked meanwhile. */
    @Override
    synchronized void reportCredit() {
        if (remote != null) {
            remote.request(credit(), receive());
        }
    }

    @Override
    public int revokeCredit() {
        int unused;
        synchronized (this) {
            unused = super.revokeCredit();
            if (remote != null) {
                remote.request(0, Receive.PUSH);
            }
        }
        if (isDraining()) {
            wake();
        }
        return unused;
    }

    @Override
    boolean isFetching(boolean drain) {
        reportCredit();
        return remote != null && remote.isFetching(drain);
    }

    @Override
    void beforeDelivery(Delivery delivery) {
        if (remote == null) {
            session.present(delivery);
        }
    }

    /**
     * Returns whether a delivery that has waited in the protocol's buffer may still be written. Call it just before the
     * first byte, and release the delivery if it has expired or was removed. Records nothing, and does not block.
     */
    @Override
    public boolean present(long token) {
        return remote == null || super.present(token);
    }

    /** Like {@link #present}, but releases the delivery. A live message is on no queue, so only its expiry counts. */
    public boolean releaseIfStale(long token, long expirationMillis, InstantSource clock) {
        if (isLive()) {
            return Expiry.hasPassed(expirationMillis, clock.millis());
        }
        boolean stale = !present(token);
        if (stale) {
            settle(token, Outcome.RELEASE);
        }
        return stale;
    }

    /** Like {@link #loadBody}, but logs an unreadable body and goes on to the next message with the same credit. Returns whether it was read. */
    public boolean loadBodyOrSkip(Delivery delivery) {
        BrokerException unreadable = loadBody(delivery);
        if (unreadable != null) {
            LOG.log(
                    RepeatedFailures.level(System.Logger.Level.WARNING, unreadable),
                    "A remote consumer skips a message: " + unreadable.getMessage());
            addCredit(1);
        }
        return unreadable == null;
    }

    /**
     * Encodes a delivery for the wire. If that fails, it records the cause, goes on to the next message with the same credit, and returns null.
     * Another attempt would fail too, and its delay could hold back the queue, so the message is rejected. A dead letter, and a message that may
     * not become one, stays for other consumers instead.
     */
    public <T> @Nullable T encodeOrSkip(Delivery delivery, String protocol, Supplier<T> encoder) {
        try {
            return encoder.get();
        } catch (RuntimeException fault) {
            String reason = "cannot be encoded for " + protocol + ": " + fault;
            LOG.log(System.Logger.Level.WARNING, "Message " + delivery.msgId() + " " + reason);
            delivery.recordFailure(new DeliveryFailure("", "The message " + reason));
            if (delivery.message().dmqEligible() && delivery.deadLetter().isEmpty()) {
                settle(delivery.token(), Outcome.REJECT);
            } else {
                apply(delivery.token(), DeliveryAction.WITHHOLD);
            }
            addCredit(1);
            return null;
        }
    }

    /** A consumer that has credit gets a released message again at once, so repeated releases are delayed. */
    @Override
    public PendingOutcome settle(long token, Outcome outcome) {
        if (outcome == Outcome.RELEASE && credit() > 0) {
            apply(token, DeliveryAction.RELEASE_WITH_BACKOFF);
        } else if (remote != null) {
            return super.settle(token, outcome);
        }
        return PendingOutcome.done();
    }

    /** Adds the acknowledgement of a delivery to a work unit, unless it needs no settlement. */
    public void acknowledge(long token, WorkUnit unit) {
        Delivery delivery = find(token);
        if (delivery != null) {
            unit.acknowledge(delivery);
        }
    }

    /**
     * Applies an action to a delivery. A delivery in a transaction is committed by acknowledging it in a work unit, and
     * rolled back by settling it with {@link Outcome#FAIL}. Both work after this receiver has closed.
     *
     * @return the delivery without its content; null if it needs no settlement
     */
    public @Nullable Delivery apply(long token, DeliveryAction action) {
        Delivery delivery = find(token);
        if (delivery != null) {
            session.apply(delivery, action);
        }
        return delivery;
    }

    /** Returns an unsettled delivery without its content, or null. */
    public @Nullable Delivery find(long token) {
        return remote == null ? null : remote.find(token);
    }

    @Override
    void stop() {
        super.stop();
        revokeCredit();
    }

    @Override
    public void close() {
        super.close();
        connectionReceivers.remove(this);
    }
}
