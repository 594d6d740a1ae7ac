package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.failure.DeadLetterCapacity;
import io.reprise.broker.engine.deliver.state.RemovalRequest;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.management.MessageState;
import java.util.List;
import java.util.Optional;

/**
 * Reserves messages for expiry, overflow, dead-lettering or an administrator's action, so that no consumer receives
 * them meanwhile. A reserved message is then removed or moved by a commit, or returned with {@link #restore}.
 * Thread-safe; guarded by the {@link DispatchMonitor}.
 */
public final class RemovalReservations {
    private final DispatchMonitor monitor;
    private final OfferTimer timer;

    RemovalReservations(DispatchMonitor monitor, OfferTimer timer) {
        this.monitor = monitor;
        this.timer = timer;
    }

    /**
     * Reserves up to {@code max} messages with ids up to {@code lastMsgId}. This includes undeliverable (held)
     * messages, but not those in flight or in doubt. The caller must {@link #restore} any that it does not remove.
     */
    public List<Long> reserve(int max, long lastMsgId) {
        synchronized (monitor) {
            return monitor.messages().reserve(max, lastMsgId);
        }
    }

    /** Reserves the oldest ready, prefetched or delayed message. Returns {@code FreeMessages.NONE} if there is none. */
    public long reserveOldest() {
        synchronized (monitor) {
            return monitor.messages().reserveOldest();
        }
    }

    /** Reserves a message. Returns false if it is unavailable, for example in flight or in doubt. */
    public boolean reserve(long msgId) {
        synchronized (monitor) {
            return monitor.messages().reserve(msgId);
        }
    }

    /** Reserves a message, unless a replay has since started or failed, so that the id may denote another copy. */
    public boolean reserveIfCurrent(AckRef ref) {
        synchronized (monitor) {
            return monitor.isCurrent(ref) && monitor.messages().reserve(ref.msgId());
        }
    }

    /** Like {@link #reserveIfCurrent}, for a message that has expired before a consumer reached it. */
    public boolean reserveExpired(AckRef ref) {
        synchronized (monitor) {
            boolean reserved = reserveIfCurrent(ref);
            monitor.waiting().caughtUp &= !reserved;
            return reserved;
        }
    }

    /** Reserves a message for an administrator, even if it is held as corrupt. */
    public boolean reserveEvenIfCorrupt(long msgId) {
        synchronized (monitor) {
            return monitor.messages().reserveEvenIfCorrupt(msgId);
        }
    }

    /** The result of {@link #request}. */
    public enum Request {
        /** The caller has the reservation, and the request gets no callback. */
        RESERVED,
        /** The request gets a callback. */
        WAITING,
        /** The message is not in the endpoint's current backlog. */
        ABSENT,
        /** Too many requests are waiting. */
        REFUSED
    }

    /** Reserves a message for an administrator, now or as soon as its running attempt ends. */
    public Request request(long msgId, RemovalRequest request) {
        synchronized (monitor) {
            if (monitor.messages().reserveEvenIfCorrupt(msgId)) {
                return Request.RESERVED;
            }
            if (monitor.messages().status(msgId).state() == MessageState.FREE) {
                return Request.ABSENT;
            }
            return monitor.removalRequests().add(msgId, request) ? Request.WAITING : Request.REFUSED;
        }
    }

    /** Returns the action that waits for the message's running attempt to end. */
    public Optional<MessageAction> pendingAction(long msgId) {
        synchronized (monitor) {
            return Optional.ofNullable(monitor.removalRequests().of(msgId)).map(RemovalRequest::action);
        }
    }

    /** Reserves a message that the session has taken but not delivered. Returns false if it was removed meanwhile. */
    boolean reserveClaimed(EngineSession session, long msgId) {
        return monitor.tryChange(() -> monitor.messages().reserveClaimed(session, msgId));
    }

    /** Returns whether a message is still reserved. A replay's start cancels reservations and reuses the ids. */
    public boolean isReserved(long msgId) {
        synchronized (monitor) {
            return monitor.messages().undeliverable().isReserved(msgId);
        }
    }

    /** Cancels the reservations of messages that were not removed. They become deliverable, or delayed as before. */
    public void restore(List<Long> msgIds) {
        long nowMillis = monitor.context().clock().millis();
        monitor.changeAndWakeAll(
                () -> msgIds.forEach(msgId -> monitor.messages().restore(msgId, nowMillis)));
        timer.schedule();
    }

    /** Withholds reserved messages that could not be dead-lettered from delivery, until {@link #releaseHeld}. */
    void hold(List<MessageSlot> messages, DeathReason reason) {
        monitor.changeAndWakeAll(
                () -> messages.forEach(slot -> monitor.messages().holdReserved(slot, reason)));
    }

    /**
     * Offers the held messages that can now be dead-lettered or delivered. Those at the delivery limit stay held while
     * there is no consumer, because only a consumer would move them. Returns whether another call must continue.
     */
    boolean releaseHeld(DeadLetterCapacity forExpired, DeadLetterCapacity forExhausted) {
        long nowMillis = monitor.context().clock().millis();
        boolean released;
        boolean hasMore;
        synchronized (monitor) {
            boolean expires = monitor.config().settings().respectTtlEnabled();
            released = monitor.messages()
                    .releaseDead(DeathReason.TTL, forExpired, expires ? 0 : Integer.MAX_VALUE, nowMillis);
            hasMore = monitor.messages().undeliverable().dead(DeathReason.TTL).isReleasing();
            if (monitor.flows().size() > 0) {
                released |= monitor.messages()
                        .releaseDead(DeathReason.REDELIVERY, forExhausted, highestDeliveryLimit(), nowMillis);
                hasMore |= monitor.messages()
                        .undeliverable()
                        .dead(DeathReason.REDELIVERY)
                        .isReleasing();
            }
        }
        if (released) {
            monitor.changeAndWakeAll(() -> {});
            timer.schedule();
        }
        return hasMore;
    }

    private int highestDeliveryLimit() {
        return monitor.flows().all().stream()
                .mapToInt(flow -> flow.policy().allowedDeliveries())
                .max()
                .orElse(0);
    }

    /** Withholds a reserved message that cannot be read from delivery. */
    public void holdCorrupt(long msgId) {
        monitor.change(() -> monitor.messages().holdCorrupt(msgId));
    }

    boolean holdsDead() {
        synchronized (monitor) {
            return monitor.messages().undeliverable().holdsDead();
        }
    }

    /** Returns whether the message has expired and waits for space on the dead message queue. */
    public boolean isHeldExpired(long msgId) {
        synchronized (monitor) {
            return monitor.messages().undeliverable().dead(DeathReason.TTL).contains(msgId);
        }
    }

    /** Returns a token that is replaced whenever {@link #isHeldExpired} becomes false for a message. */
    public Object heldExpiredVersion() {
        synchronized (monitor) {
            return monitor.messages().undeliverable().dead(DeathReason.TTL).version();
        }
    }
}
