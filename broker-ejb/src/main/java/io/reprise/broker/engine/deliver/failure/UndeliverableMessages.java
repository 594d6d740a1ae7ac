package io.reprise.broker.engine.deliver.failure;

import io.reprise.broker.engine.deliver.state.DeliveryState;
import io.reprise.broker.engine.room.ConsumerProgress;
import io.reprise.broker.model.delivery.DeathReason;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The messages that no session can currently receive. Those that are corrupt or could not be dead-lettered are called
 * <em>held</em>. Guarded by the {@code DispatchMonitor}.
 */
public final class UndeliverableMessages {
    /** Messages acknowledged in a prepared XA branch or a slot that is not yet committed or rolled back. */
    private final Set<Long> inDoubt = new HashSet<>();
    /** Those of {@link #inDoubt} that an unresolved slot acknowledges [LOG.md L35]. */
    private final Set<Long> inSlots = new HashSet<>(0);
    /** Corrupt messages, which are kept but not delivered [LOG.md L11]. */
    private final Set<Long> corrupt = new HashSet<>();
    /** Messages that have expired, were rejected or have reached their delivery limit, and could not be dead-lettered. */
    private final HeldDeadMessages expired = new HeldDeadMessages();

    private final HeldDeadMessages exhausted = new HeldDeadMessages();
    /** Messages reserved for removal, each with the due time of its delay, or 0 if it had none. */
    private final Map<Long, Long> reserved = new HashMap<>();

    private final Runnable onSlotsResolved;

    /** @param onSlotsResolved runs when {@link #awaitsSlot} becomes false */
    public UndeliverableMessages(Runnable onSlotsResolved) {
        this.onSlotsResolved = onSlotsResolved;
    }

    /** Marks a message as acknowledged in a prepared XA branch, which cancels any reservation for removal. */
    public void markInDoubt(long msgId) {
        reserved.remove(msgId);
        takeDead(msgId);
        inDoubt.add(msgId);
    }

    /** Records that a slot decides a message that is in doubt. */
    public void markInSlot(long msgId) {
        inSlots.add(msgId);
    }

    public boolean awaitsSlot() {
        return !inSlots.isEmpty();
    }

    /** Records that the message's transaction has completed, and returns whether the message was in doubt. */
    public boolean clearInDoubt(long msgId) {
        if (awaitsSlot() && inSlots.remove(msgId) && inSlots.isEmpty()) {
            onSlotsResolved.run();
        }
        return inDoubt.remove(msgId);
    }

    public boolean hold(long msgId) {
        return corrupt.add(msgId);
    }

    /** Reserves a message for removal, with the due time of its delay, or 0 if it was not delayed. */
    public boolean reserve(long msgId, long dueMillis) {
        return reserved.put(msgId, dueMillis) == null;
    }

    public boolean isReserved(long msgId) {
        return reserved.containsKey(msgId);
    }

    /** Sets the due time that applies if a reserved message is restored. Returns false if it is not reserved. */
    public boolean delayReserved(long msgId, long untilMillis) {
        return reserved.replace(msgId, untilMillis) != null;
    }

    /** Reserves up to {@code max} held messages with ids up to {@code lastMsgId}. */
    public List<Long> reserveHeld(long lastMsgId, int max) {
        List<Long> taken = Stream.concat(
                        Stream.concat(expired.ids().limit(max), exhausted.ids().limit(max)), corrupt.stream())
                .filter(msgId -> msgId <= lastMsgId)
                .sorted()
                .limit(max)
                .toList();
        taken.forEach(this::reserveIfHeld);
        return taken;
    }

    /** Reserves a held message of either kind, with the delay that it had. Returns false if it is not held. */
    public boolean reserveIfHeld(long msgId) {
        long dueMillis = expired.dueMillis(msgId);
        return (takeDead(msgId) || corrupt.remove(msgId)) && reserve(msgId, dueMillis);
    }

    /** Removes a message that could not be dead-lettered, and returns whether it was present. */
    private boolean takeDead(long msgId) {
        return expired.remove(msgId) || exhausted.remove(msgId);
    }

    /** Cancels a reservation. Returns the message's due time, 0 if it was not delayed, or null if it was not reserved. */
    public @Nullable Long restore(long msgId) {
        return reserved.remove(msgId);
    }

    public HeldDeadMessages dead(DeathReason reason) {
        return switch (reason) {
            case TTL -> expired;
            case REDELIVERY, CONSUMER_LOST, REJECTED -> exhausted;
            case OVERFLOW, ADMIN -> throw new IllegalArgumentException("No message is held for " + reason);
        };
    }

    /** Adds the messages that could not be dead-lettered to what is known about the consumers. */
    public ConsumerProgress progress(boolean caughtUp) {
        return new ConsumerProgress(
                caughtUp,
                (long) expired.size() + exhausted.size(),
                expired.sizeBytes() + exhausted.sizeBytes(),
                expired.size() > 0);
    }

    public boolean holdsDead() {
        return expired.size() + exhausted.size() > 0;
    }

    /** Returns a message's state, or null if it is not in this collection. */
    public @Nullable DeliveryState state(long msgId) {
        if (inDoubt.contains(msgId)) {
            return DeliveryState.IN_DOUBT;
        }
        if (reserved.containsKey(msgId)) {
            return DeliveryState.LEAVING;
        }
        return corrupt.contains(msgId) || isDead(msgId) ? DeliveryState.HELD : null;
    }

    public boolean isDead(long msgId) {
        return expired.contains(msgId) || exhausted.contains(msgId);
    }

    /** Removes a message that has left the endpoint, and returns whether it was present. */
    public boolean forget(long msgId) {
        return clearInDoubt(msgId) || corrupt.remove(msgId) || takeDead(msgId) || reserved.remove(msgId) != null;
    }

    public LongStream inDoubtIds() {
        return inDoubt.stream().mapToLong(Long::longValue);
    }

    public int inDoubtCount() {
        return inDoubt.size();
    }

    public int heldCount() {
        return corrupt.size() + expired.size() + exhausted.size();
    }
}
