package io.reprise.broker.ra.jms.session;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.consumer.DeliveryEnding;
import io.reprise.broker.model.spi.consumer.ExplainableDelivery;
import io.reprise.broker.ra.jms.message.LargeBodies;
import io.reprise.broker.ra.live.LiveDelivery;

/** Tracks one delivery in the client, from buffered to settled. It is settled only once. Thread-safe. */
public final class ClientDelivery {
    enum State {
        /** Buffered in the client and not yet passed to the application. */
        BUFFERED,
        /** Handed to the application, not acknowledged. */
        PRESENTED,
        /** Acknowledged in a transaction that is not committed yet. */
        IN_UNIT,
        /** Acknowledged, failed or released. */
        SETTLED;

        boolean mayBecome(State next) {
            return next.compareTo(this) > 0;
        }
    }

    private final ConsumerLink link;
    private final Delivery delivery;
    private State state = State.BUFFERED;

    ClientDelivery(ConsumerLink link, Delivery delivery) {
        this.link = link;
        this.delivery = delivery;
    }

    public ConsumerLink link() {
        return link;
    }

    public Delivery delivery() {
        return delivery;
    }

    /** Returns whether this is a delivery to a subscriber without a queue, which is never acknowledged or redelivered. */
    boolean isLive() {
        return delivery instanceof LiveDelivery;
    }

    synchronized boolean is(State expected) {
        return state == expected;
    }

    /** See {@link LargeBodies#keep}. If that fails, the message returns to its endpoint, counted only if it is damaged. */
    void keepBody() {
        try {
            LargeBodies.keep(delivery.message());
        } catch (BrokerException e) {
            if (e.code() == ErrorCode.CORRUPT_BODY) {
                fail();
            } else {
                returnToEndpoint();
            }
            throw e;
        }
    }

    /** Marks the delivery as passed to the application. Returns false if it is already at or past that state. */
    public boolean present() {
        return transitionTo(State.PRESENTED);
    }

    /** Marks the delivery as acknowledged in a transaction. Returns false if it is already that far. */
    boolean markInUnit() {
        return transitionTo(State.IN_UNIT);
    }

    /** Stops tracking the delivery, because its acknowledgement is stored or the engine is now responsible for it. */
    void settle() {
        if (markSettled() != State.SETTLED) {
            link.settled(this);
        }
    }

    /** Tells the engine why the delivery is about to fail. */
    void explain(DeliveryEnding ending) {
        if (delivery instanceof ExplainableDelivery explainable) {
            explainable.recordEnding(ending);
        }
    }

    void rollBack() {
        explain(DeliveryEnding.ROLLED_BACK);
        fail();
    }

    /** Returns the message to its endpoint and counts a failed attempt. */
    void fail() {
        if (markSettled() != State.SETTLED) {
            link.fail(this);
        }
    }

    /** Returns the message to its endpoint. The attempt is counted only if the application has seen the message. */
    void returnToEndpoint() {
        State before = markSettled();
        if (before == State.BUFFERED) {
            link.release(this);
        } else if (before != State.SETTLED) {
            link.fail(this);
        }
    }

    private synchronized State markSettled() {
        State before = state;
        state = State.SETTLED;
        return before;
    }

    private synchronized boolean transitionTo(State next) {
        if (!state.mayBecome(next)) {
            return false;
        }
        state = next;
        return true;
    }
}
