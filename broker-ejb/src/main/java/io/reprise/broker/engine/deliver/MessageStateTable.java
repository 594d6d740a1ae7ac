package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.collection.PackedMap;
import io.reprise.broker.engine.deliver.failure.DeadLetterCapacity;
import io.reprise.broker.engine.deliver.failure.UndeliverableMessages;
import io.reprise.broker.engine.deliver.order.BlockedKeys;
import io.reprise.broker.engine.deliver.order.DelaySchedule;
import io.reprise.broker.engine.deliver.order.DelayedRetries;
import io.reprise.broker.engine.deliver.order.FreeMessages;
import io.reprise.broker.engine.deliver.order.GroupOrder;
import io.reprise.broker.engine.deliver.order.Partitions;
import io.reprise.broker.engine.deliver.order.PrefetchBuffers;
import io.reprise.broker.engine.deliver.order.RetryShare;
import io.reprise.broker.engine.deliver.state.AttemptCounts;
import io.reprise.broker.engine.deliver.state.DeliveryState;
import io.reprise.broker.engine.deliver.state.TransitionChecker;
import io.reprise.broker.engine.deliver.statistics.MessageStatus;
import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.Note;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.management.MessageState;
import io.reprise.broker.model.message.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * Tracks the {@link DeliveryState} of each message on an endpoint. A message is in exactly one collection: free (ready
 * for delivery), prefetched, claimed (taken by a session), delayed or undeliverable. A <em>lane</em> encodes a
 * message's priority and partition. Guarded by the {@link DispatchMonitor}.
 */
final class MessageStateTable {

    private final Partitions partitions;
    private final FreeMessages free;
    private final PrefetchBuffers buffers;
    private final Claims claims = new Claims();
    private final AttemptCounts counts = new AttemptCounts();
    private final SoloAttempts soloAttempts = new SoloAttempts(claims);
    private final RemoteDeliveryHistory remoteHistory = new RemoteDeliveryHistory();
    private final DelaySchedule delays = new DelaySchedule();
    private final DelayedRetries retries = new DelayedRetries(claims::wakeAll);
    private final UndeliverableMessages undeliverable = new UndeliverableMessages(claims::wakeAll);
    /** The expiry times of the replayed copies that expire. */
    private final PackedMap expirations = new PackedMap();

    /** The share of the flow that last acknowledged or failed a delivery. */
    private RetryShare latestShare = new RetryShare();

    private final BlockedKeys blockedKeys;
    private final GroupOrder<EngineSession> groups;
    private final MessageChooser chooser;
    private final TransitionChecker transitions;

    MessageStateTable(Partitions partitions, String endpoint) {
        this.partitions = partitions;
        this.free = new FreeMessages(partitions);
        this.buffers = new PrefetchBuffers(free);
        this.blockedKeys = new BlockedKeys(partitions, free);
        this.groups = new GroupOrder<>(free, claims::isContinuedBy);
        this.chooser = new MessageChooser(this, partitions);
        this.transitions = new TransitionChecker(endpoint);
    }

    // ---- Committed changes ----

    void placed(int lane, long msgId, boolean isDelayed) {
        if (isDelayed) {
            free.addTaken(effectiveLane(lane), msgId);
            delays.add(msgId, DelaySchedule.NEVER);
        } else {
            free.add(effectiveLane(lane), msgId);
        }
        assert transitions.check(msgId, deliveryState(msgId));
    }

    /** Adds a replayed copy, with its expiry time on this endpoint in epoch milliseconds, or 0 for never. */
    void copied(int lane, long msgId, long expirationMillis, boolean isDelayed) {
        if (expirationMillis != 0) {
            expirations.put(msgId, expirationMillis);
        }
        placed(lane, msgId, isDelayed);
    }

    long expirationMillis(long copyMsgId) {
        return expirations.getOrDefault(copyMsgId, 0L);
    }

    /** Loads an inclusive range of messages that have no delivery state and share a lane (priority and partition). */
    void loadFree(int lane, long firstMsgId, long lastMsgId) {
        free.addRange(effectiveLane(lane), firstMsgId, lastMsgId);
        assert LongStream.rangeClosed(firstMsgId, lastMsgId).allMatch(id -> transitions.check(id, deliveryState(id)));
    }

    void load(Note note, int lane, long msgId, boolean inDoubt, long nowMillis) {
        int countedAttempts = inDoubt ? note.attempts() : Math.max(note.attempts(), note.presented());
        if (countedAttempts > 0) {
            counts.raise(msgId, countedAttempts);
        }
        note.strikes().ifPresent(strikes -> remoteHistory.markDoubted(msgId, strikes));
        long expirationMillis = note.expirationMillis();
        if (expirationMillis != 0) {
            expirations.put(msgId, expirationMillis);
        }
        long untilMillis = note.delayedUntilMillis();
        if (inDoubt) {
            free.addTaken(effectiveLane(lane), msgId);
            undeliverable.markInDoubt(msgId);
            blockRecovered(msgId);
        } else if (untilMillis > nowMillis) {
            free.addTaken(effectiveLane(lane), msgId);
            delays.add(msgId, untilMillis);
            if (hasFailed(msgId)) {
                blockRecovered(msgId);
                retries.add(msgId);
            }
        } else if (untilMillis != 0 && note.attempts() > 0 && note.presented() == 0) {
            free.addTaken(effectiveLane(lane), msgId);
            blockRecovered(msgId);
            free.putBackAsRetry(msgId);
        } else {
            free.add(effectiveLane(lane), msgId);
        }
        assert transitions.check(msgId, deliveryState(msgId));
    }

    /** Maps a stored priority and partition to the endpoint's current partition count. */
    private int effectiveLane(int lane) {
        return Lanes.withPartition(lane, partitions.effectivePartition(Lanes.partition(lane)));
    }

    void forget(long msgId, DeliveryState finalState) {
        if (finalState == DeliveryState.ACKNOWLEDGED) {
            claims.acknowledged(msgId);
        }
        countProcessed(msgId);
        boolean taken = dropClaim(msgId) || undeliverable.forget(msgId) || buffers.take(msgId) || delays.remove(msgId);
        blockedKeys.remove(msgId);
        groups.forget(msgId);
        retries.remove(msgId);
        free.forget(msgId, taken);
        counts.forget(msgId);
        expirations.remove(msgId);
        remoteHistory.forget(msgId);
        soloAttempts.forget(msgId);
        assert transitions.check(msgId, finalState);
    }

    /** Makes a failed message deliverable, now or at {@code notBeforeMillis}, unless it was removed or claimed again. */
    void failed(long msgId, int newAttempts, long notBeforeMillis, long nowMillis) {
        countProcessed(msgId);
        if (claims.isClaimedAndNotFailed(msgId)) {
            // The count is for a delivery that a restart interrupted, and a session claimed the message before that
            // count was stored.
            counts.raise(msgId, newAttempts);
        } else if (dropClaim(msgId) || undeliverable.clearInDoubt(msgId)) {
            if (newAttempts == 0) {
                remoteHistory.markDoubted(msgId, 0); // the application has seen it in an uncounted delivery
            }
            counts.raise(msgId, newAttempts);
            if (notBeforeMillis != 0) {
                block(msgId);
                retries.add(msgId);
            }
            offer(msgId, notBeforeMillis, nowMillis);
        } else if (free.contains(msgId) || buffers.contains(msgId)) {
            // The message was restored after a replay, and its earlier consumer has failed it only now.
            counts.raise(msgId, newAttempts);
        }
        assert transitions.check(msgId, deliveryState(msgId));
    }

    private void countProcessed(long msgId) {
        EngineFlow flow = claims.flowOf(msgId);
        if (flow == null) {
            return;
        }
        latestShare = flow.retryShare();
        if (free.wasDueRetry(msgId)) {
            latestShare.retryProcessed();
        } else if (!hasFailed(msgId)) {
            latestShare.untriedProcessed();
        }
    }

    /** Makes a message available again whose delivery never reached the application. */
    void returnUnpresented(long msgId) {
        if (dropClaim(msgId)) {
            free.putBack(msgId);
        }
        assert transitions.check(msgId, deliveryState(msgId));
    }

    /** Delays a message until the given time. 0 ends the delay. */
    void delay(long msgId, long untilMillis) {
        if (!undeliverable.delayReserved(msgId, untilMillis)) {
            if (untilMillis == 0 && delays.remove(msgId)) {
                putBack(msgId);
            } else if (untilMillis != 0 && takeUnpresented(msgId)) {
                delays.add(msgId, untilMillis);
            }
        }
        assert transitions.check(msgId, deliveryState(msgId));
    }

    void prepared(long msgId) {
        claims.acknowledged(msgId);
        if (!claims.prepare(msgId) && !dropClaim(msgId)) {
            // The message was delivered before the VPN's state was rebuilt, so it has no claim.
            takeUnpresented(msgId);
        }
        undeliverable.markInDoubt(msgId);
        block(msgId);
        retries.remove(msgId);
        assert transitions.check(msgId, deliveryState(msgId));
    }

    // ---- Session operations ----

    /** Cleans up after a closed session. Its prepared deliveries stay in doubt, blocking only their own keys. */
    void sessionClosed(EngineSession session) {
        buffers.release(session);
        remoteHistory.forget(session);
        groups.passOver(session);
        claims.preparedBy(session).forEach(this::dropClaim);
    }

    /** Parks a claimed message that must wait for an earlier one with the same key. */
    void park(long claimedMsgId) {
        dropClaim(claimedMsgId);
        free.park(claimedMsgId);
        assert transitions.check(claimedMsgId, deliveryState(claimedMsgId));
    }

    /** Gives up a claim, and hides the message until {@link FreeMessages#unskip}. Its group or partition key waits for it. */
    void skip(long claimedMsgId) {
        dropClaim(claimedMsgId);
        free.skip(claimedMsgId);
        blockedKeys.block(claimedMsgId);
        assert transitions.check(claimedMsgId, deliveryState(claimedMsgId));
    }

    /** Claims a message that the {@link MessageChooser} has taken from the free or prefetched ones. */
    void claim(EngineSession session, long msgId) {
        claims.add(session, msgId);
        if (free.wasDueRetry(msgId)) {
            session.flow().retryShare().retryTaken();
        }
        partitions.messageClaimed(free.partitionOf(msgId), session);
        assert transitions.check(msgId, deliveryState(msgId));
    }

    void attachDelivery(EngineDelivery delivery) {
        claims.attachDelivery(delivery.msgId(), delivery);
        if (!hasFailed(delivery.msgId())) {
            delivery.session().flow().retryShare().untriedTaken();
        }
    }

    void present(EngineDelivery delivery, Runnable transition) {
        transition.run();
        assert transitions.check(delivery.msgId(), deliveryState(delivery.msgId()));
    }

    void markReturning(EngineDelivery delivery, DeliveryState state) {
        if (delivery.isBatched() && claims.isClaimedBy(delivery)) {
            remoteHistory.markDoubted(delivery.msgId(), 0);
        }
        claims.markReturning(delivery, state);
        assert transitions.check(delivery.msgId(), deliveryState(delivery.msgId()));
    }

    /** A retry returns to its position, because it has had its turn. In a remote client's buffer it may only have been waiting for that. */
    void release(EngineSession session, long msgId) {
        if (claims.isClaimedBy(session, msgId)) {
            boolean wasSent = claims.state(msgId) == DeliveryState.SENT;
            dropClaim(msgId);
            if (wasSent) {
                session.flow().retryShare().rewind();
            }
            if (wasSent && free.wasDueRetry(msgId)) {
                block(msgId);
                free.putBackAsRetry(msgId);
            } else {
                free.putBack(msgId);
            }
        }
        assert transitions.check(msgId, deliveryState(msgId));
    }

    /** Withholds a corrupt message from delivery. Returns false if the session has not claimed it. */
    boolean hold(EngineSession session, long msgId) {
        boolean held = claims.isClaimedBy(session, msgId) && dropClaim(msgId) && undeliverable.hold(msgId);
        if (held) {
            unblock(msgId);
        }
        assert transitions.check(msgId, deliveryState(msgId));
        return held;
    }

    boolean reserveClaimed(EngineSession session, long msgId) {
        boolean reserved = claims.isClaimedBy(session, msgId) && dropClaim(msgId) && undeliverable.reserve(msgId, 0);
        assert transitions.check(msgId, deliveryState(msgId));
        return reserved;
    }

    // ---- Operations of administrators and background tasks ----

    List<Long> reserve(int max, long lastMsgId) {
        buffers.releaseAll();
        List<Long> taken = new ArrayList<>();
        while (taken.size() < max) {
            long msgId = free.takeUpTo(lastMsgId);
            if (msgId == FreeMessages.NONE) {
                break;
            }
            taken.add(msgId);
            undeliverable.reserve(msgId, 0);
        }
        Map<Long, Long> delayed = delays.takeUpTo(lastMsgId, max - taken.size());
        delayed.forEach(undeliverable::reserve);
        taken.addAll(delayed.keySet());
        taken.addAll(undeliverable.reserveHeld(lastMsgId, max - taken.size()));
        assert taken.stream().allMatch(msgId -> transitions.check(msgId, deliveryState(msgId)));
        return taken;
    }

    long reserveOldest() {
        long oldest = LongStream.of(free.oldest(), buffers.oldest(), delays.oldest())
                .filter(msgId -> msgId != FreeMessages.NONE)
                .min()
                .orElse(FreeMessages.NONE);
        if (oldest != FreeMessages.NONE) {
            reserve(oldest);
        }
        return oldest;
    }

    boolean reserve(long msgId) {
        long dueMillis = delays.dueMillis(msgId);
        boolean reserved = undeliverable.isDead(msgId)
                ? undeliverable.reserveIfHeld(msgId)
                : takeUnpresented(msgId) && undeliverable.reserve(msgId, dueMillis);
        assert transitions.check(msgId, deliveryState(msgId));
        return reserved;
    }

    boolean reserveEvenIfCorrupt(long msgId) {
        boolean reserved = reserve(msgId) || undeliverable.reserveIfHeld(msgId);
        assert transitions.check(msgId, deliveryState(msgId));
        return reserved;
    }

    /** Reserves a message whose attempt has ended. Its partition key waits, because the message returns if its removal is refused. */
    boolean reserveReturned(long msgId) {
        boolean reserved = claims.state(msgId) == null && reserveEvenIfCorrupt(msgId);
        if (reserved) {
            blockedKeys.block(msgId);
        }
        return reserved;
    }

    void restore(long msgId, long nowMillis) {
        Long dueMillis = undeliverable.restore(msgId);
        if (dueMillis != null) {
            offer(msgId, dueMillis, nowMillis);
        }
        assert transitions.check(msgId, deliveryState(msgId));
    }

    void holdCorrupt(long msgId) {
        if (undeliverable.restore(msgId) != null) {
            undeliverable.hold(msgId);
            unblock(msgId);
        }
        assert transitions.check(msgId, deliveryState(msgId));
    }

    void holdReserved(MessageSlot slot, DeathReason reason) {
        long msgId = slot.msgId();
        Long dueMillis = undeliverable.restore(msgId);
        if (dueMillis != null) {
            // No delivery limit is high enough to give a rejected message another attempt.
            int used = reason == DeathReason.REJECTED ? Integer.MAX_VALUE : attempts(msgId);
            undeliverable.dead(reason).add(slot, used, dueMillis);
            unblock(msgId);
        }
        assert transitions.check(msgId, deliveryState(msgId));
    }

    /** Makes the messages that {@code HeldDeadMessages.release} selects deliverable or delayed again; returns whether there were any. */
    boolean releaseDead(DeathReason reason, DeadLetterCapacity capacity, int maxDeliveries, long nowMillis) {
        return undeliverable.dead(reason).release(capacity, maxDeliveries, (msgId, dueMillis) -> {
            if (dueMillis > nowMillis && hasFailed(msgId)) {
                block(msgId);
                retries.add(msgId);
            }
            offer(msgId, dueMillis, nowMillis);
            assert transitions.check(msgId, deliveryState(msgId));
        });
    }

    /** Makes a slice of the delayed messages that are due deliverable. */
    void takeDue(long nowMillis) {
        delays.takeDue(nowMillis, this::putBack);
    }

    private void putBack(long msgId) {
        if (retries.remove(msgId)) {
            free.putBackAsRetry(msgId);
        } else {
            free.putBack(msgId);
        }
        assert transitions.check(msgId, deliveryState(msgId));
    }

    /** Adds a message to the {@code IdIndex}, unless it has left the endpoint. Returns false if the index is full. */
    boolean index(int lane, long msgId, Message message) {
        boolean present = free.contains(msgId) || deliveryState(msgId) != DeliveryState.FREE;
        return !present || free.index().add(Lanes.priority(lane), msgId, message);
    }

    MessageStatus status(long msgId) {
        long dueMillis = delays.dueMillis(msgId);
        return new MessageStatus(
                toMessageState(deliveryState(msgId)), attempts(msgId), dueMillis, undeliverable.isDead(msgId));
    }

    private static MessageState toMessageState(DeliveryState deliveryState) {
        return switch (deliveryState) {
            case FREE, ACKNOWLEDGED, REMOVED -> MessageState.FREE;
            case BUFFERED -> MessageState.BUFFERED;
            case CLAIMED, PRESENTED, SENT, FAILED, RETURNING -> MessageState.IN_FLIGHT;
            case DELAYED -> MessageState.DELAYED;
            case IN_DOUBT -> MessageState.IN_DOUBT;
            case LEAVING -> MessageState.LEAVING;
            case HELD -> MessageState.HELD;
        };
    }

    /** Tells a delayed retry from a scheduled message. An uncounted failure leaves only its mark of doubt. */
    private boolean hasFailed(long msgId) {
        return attempts(msgId) > 0 || remoteHistory.strikes(msgId).isPresent();
    }

    /** Whether another message of its group or partition key waits for it. */
    boolean holdsUpKey(long msgId) {
        return groups.holdsUpOthers(msgId) || blockedKeys.holdsUpOthers(msgId);
    }

    int attempts(long msgId) {
        return counts.of(msgId);
    }

    MessageChooser chooser() {
        return chooser;
    }

    AttemptCounts counts() {
        return counts;
    }

    FreeMessages free() {
        return free;
    }

    PrefetchBuffers buffers() {
        return buffers;
    }

    Claims claims() {
        return claims;
    }

    BlockedKeys blockedKeys() {
        return blockedKeys;
    }

    GroupOrder<EngineSession> groups() {
        return groups;
    }

    RemoteDeliveryHistory remoteHistory() {
        return remoteHistory;
    }

    SoloAttempts soloAttempts() {
        return soloAttempts;
    }

    RetryShare latestShare() {
        return latestShare;
    }

    DelayedRetries retries() {
        return retries;
    }

    DelaySchedule delays() {
        return delays;
    }

    UndeliverableMessages undeliverable() {
        return undeliverable;
    }

    private DeliveryState deliveryState(long msgId) {
        DeliveryState undeliverableState = undeliverable.state(msgId);
        if (undeliverableState != null) {
            return undeliverableState;
        }
        if (delays.dueMillis(msgId) != 0) {
            return DeliveryState.DELAYED;
        }
        DeliveryState claimed = claims.state(msgId);
        if (claimed != null) {
            return claimed;
        }
        return buffers.contains(msgId) ? DeliveryState.BUFFERED : DeliveryState.FREE;
    }

    /** Makes a message deliverable now, or delays it until {@code notBeforeMillis}. */
    private void offer(long msgId, long notBeforeMillis, long nowMillis) {
        if (notBeforeMillis > nowMillis) {
            delays.add(msgId, notBeforeMillis);
        } else {
            putBack(msgId);
        }
    }

    /** Makes the later messages of its group or partition key wait for a message. */
    private void block(long msgId) {
        blockedKeys.block(msgId);
        groups.block(msgId);
    }

    private void blockRecovered(long msgId) {
        blockedKeys.block(msgId);
        groups.blockRecovered(msgId);
    }

    private void unblock(long msgId) {
        retries.remove(msgId);
        blockedKeys.remove(msgId);
        groups.unblock(msgId);
    }

    private boolean takeUnpresented(long msgId) {
        return delays.remove(msgId) || free.take(msgId) || buffers.take(msgId);
    }

    private boolean dropClaim(long msgId) {
        boolean dropped = claims.drop(msgId);
        if (dropped || claims.dropPrepared(msgId)) {
            partitions.claimEnded(free.partitionOf(msgId));
            groups.block(msgId);
        }
        return dropped;
    }
}
