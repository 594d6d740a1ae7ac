package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.collection.PackedMap;
import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.MessageState;
import io.reprise.broker.model.message.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Tracks the {@link DeliveryState} of each message on an endpoint. A message is in exactly one collection: free,
 * prefetched, claimed, delayed or undeliverable. Guarded by the {@link DispatchMonitor}.
 */
final class MessagePlaces {
    private final Partitions partitions;
    private final FreeMessages free;
    private final Buffers buffers;
    private final Claims claims = new Claims();
    private final SoloAttempts solo = new SoloAttempts(claims);
    private final RemoteNotes remote = new RemoteNotes();
    private final Delays delays = new Delays();
    private final OutOfReach outOfReach = new OutOfReach();
    private final PackedMap attempts = new PackedMap();
    private final PackedMap oftenFailed = new PackedMap();
    /** The expiry times of the replayed copies that expire. */
    private final PackedMap expirations = new PackedMap();

    private final BlockedKeys keys;
    private final FactBook facts;

    MessagePlaces(Partitions partitions, String endpoint) {
        this.partitions = partitions;
        this.free = new FreeMessages(partitions);
        this.buffers = new Buffers(free);
        this.keys = new BlockedKeys(partitions, free);
        this.facts = new FactBook(endpoint);
    }

    // ---- Committed changes ----

    void placed(int lane, long msgId, boolean waits) {
        if (waits) {
            free.addTaken(servedIn(lane), msgId);
            delays.add(msgId, Delays.NEVER);
        } else {
            free.add(servedIn(lane), msgId);
        }
        assert facts.holds(msgId, fact(msgId));
    }

    /**
     * Adds a replayed copy.
     *
     * @param expirationMillis its expiry time on this endpoint, in epoch milliseconds; 0 for never
     */
    void copied(int lane, long msgId, long expirationMillis, boolean waits) {
        if (expirationMillis != 0) {
            expirations.put(msgId, expirationMillis);
        }
        placed(lane, msgId, waits);
    }

    long expirationMillis(long copyMsgId) {
        return expirations.getOrDefault(copyMsgId, 0L);
    }

    void load(EndpointState state, int lane, long msgId, boolean undecided, long nowMillis) {
        int soFar = undecided ? state.attempts(msgId) : Math.max(state.attempts(msgId), state.presented(msgId));
        if (soFar > 0) {
            seen(msgId, soFar);
        }
        state.strikes(msgId).ifPresent(strikes -> remote.doubt(msgId, strikes));
        long expirationMillis = state.expirationMillis(msgId);
        if (expirationMillis != 0) {
            expirations.put(msgId, expirationMillis);
        }
        long untilMillis = state.delayedUntilMillis(msgId);
        if (undecided) {
            free.addTaken(servedIn(lane), msgId);
            outOfReach.doubt(msgId);
            keys.block(msgId);
        } else if (untilMillis > nowMillis) {
            free.addTaken(servedIn(lane), msgId);
            delays.add(msgId, untilMillis);
            if (soFar > 0) {
                keys.block(msgId);
            }
        } else {
            free.add(servedIn(lane), msgId);
        }
        assert facts.holds(msgId, fact(msgId));
    }

    /** Maps a stored lane to the endpoint's current partition count. */
    private int servedIn(int lane) {
        return Lanes.ofPartition(lane, partitions.of(Lanes.partition(lane)));
    }

    void forget(long msgId, DeliveryFact end) {
        if (end == DeliveryFact.ACKNOWLEDGED) {
            claims.acknowledged(msgId);
        }
        boolean taken = drop(msgId) || outOfReach.forget(msgId) || buffers.take(msgId) || delays.remove(msgId);
        keys.remove(msgId);
        free.forget(msgId, taken);
        if (attempts.remove(msgId)) {
            oftenFailed.remove(msgId);
        }
        expirations.remove(msgId);
        remote.forget(msgId);
        solo.forget(msgId);
        assert facts.holds(msgId, end);
    }

    /**
     * Frees a message after a failed attempt, now or at {@code notBeforeMillis}, unless it was removed or has been
     * claimed again.
     */
    void failed(long msgId, int attemptsNow, long notBeforeMillis, long nowMillis) {
        if (claims.isHeld(msgId)) {
            // The count is for a delivery that a restart interrupted, and a session claimed the message before that
            // count was stored.
            seen(msgId, attemptsNow);
        } else if (drop(msgId) || outOfReach.decided(msgId)) {
            if (attemptsNow == 0) {
                remote.doubt(msgId, 0); // its prepared batch was rolled back
            }
            seen(msgId, attemptsNow);
            if (notBeforeMillis > nowMillis) {
                keys.block(msgId);
            }
            offer(msgId, notBeforeMillis, nowMillis);
        } else if (free.contains(msgId) || buffers.contains(msgId)) {
            // The message was restored after a replay, and its earlier consumer has released it only now.
            seen(msgId, attemptsNow);
        }
        assert facts.holds(msgId, fact(msgId));
    }

    /** Raises a message's attempt count to at least the given number. */
    void seen(long msgId, int deliveries) {
        if (attempts.raise(msgId, deliveries) >= EndpointSettings.STANDARD_DELIVERIES) {
            oftenFailed.put(msgId, deliveries);
        }
    }

    /** Returns the oldest message that has failed as often as a standard queue would allow. */
    Optional<Long> oldestOftenFailed() {
        return oftenFailed.firstKey();
    }

    /** Frees a message whose delivery was never presented. */
    void unseen(long msgId) {
        if (drop(msgId)) {
            free.putBack(msgId);
        }
        assert facts.holds(msgId, fact(msgId));
    }

    /** Delays a message until the given time. 0 ends the delay. */
    void delay(long msgId, long untilMillis) {
        if (!outOfReach.delaySeized(msgId, untilMillis)) {
            if (untilMillis == 0 && delays.remove(msgId)) {
                free.putBack(msgId);
            } else if (untilMillis != 0 && takeUnpresented(msgId)) {
                delays.add(msgId, untilMillis);
            }
        }
        assert facts.holds(msgId, fact(msgId));
    }

    void prepared(long msgId) {
        claims.acknowledged(msgId);
        if (!claims.prepare(msgId) && !drop(msgId)) {
            // The message was delivered before the VPN's state was rebuilt, so it has no claim.
            takeUnpresented(msgId);
        }
        outOfReach.doubt(msgId);
        keys.block(msgId);
        assert facts.holds(msgId, fact(msgId));
    }

    // ---- Session operations ----

    /**
     * Cleans up after a closed session. Its prepared deliveries stay in doubt, and from now on block only their own
     * keys.
     */
    void leave(EngineSession session) {
        buffers.giveBack(session);
        remote.forget(session);
        claims.preparedBy(session).forEach(this::drop);
    }

    /** Parks a claimed message that must wait for an earlier one with the same key. */
    void park(long claimedMsgId) {
        drop(claimedMsgId);
        free.park(claimedMsgId);
        assert facts.holds(claimedMsgId, fact(claimedMsgId));
    }

    /**
     * Claims a session's next message. A partitioned queue does not prefetch, because that would pin partitions to the
     * session.
     */
    long claimNext(EngineSession session, int prefetch, int hungry) {
        long msgId = partitions.areUsed() ? free.takeNext(session) : buffers.next(session, prefetch, hungry);
        if (msgId != FreeMessages.NONE) {
            claim(session, msgId);
        }
        return msgId;
    }

    /** Claims the given message, and returns whether it was free. */
    boolean claimFree(EngineSession session, long msgId) {
        boolean taken = free.take(msgId);
        if (taken) {
            claim(session, msgId);
        }
        return taken;
    }

    private void claim(EngineSession session, long msgId) {
        claims.add(session, msgId);
        partitions.took(free.partitionOf(msgId), session);
        assert facts.holds(msgId, fact(msgId));
    }

    /** Returns whether a message is available for a session, regardless of whether the session may take one now. */
    boolean hasAnyFor(EngineSession session) {
        if (partitions.areUsed()) {
            return free.hasAnyFor(session);
        }
        SelectorScan scan = session.flow().scan();
        return scan == null ? hasAny() : scan.hasNext(free);
    }

    boolean hasAny() {
        return buffers.isAnythingLeft();
    }

    void read(EngineDelivery delivery) {
        claims.read(delivery.msgId(), delivery);
    }

    void present(EngineDelivery delivery, Runnable transition) {
        transition.run();
        assert facts.holds(delivery.msgId(), fact(delivery.msgId()));
    }

    void returning(EngineDelivery delivery, DeliveryFact why) {
        if (delivery.isBatched() && claims.isOf(delivery)) {
            remote.doubt(delivery.msgId(), 0);
        }
        claims.returning(delivery, why);
        assert facts.holds(delivery.msgId(), fact(delivery.msgId()));
    }

    void giveBack(EngineSession session, long msgId) {
        if (claims.isOf(session, msgId)) {
            drop(msgId);
            free.putBack(msgId);
        }
        assert facts.holds(msgId, fact(msgId));
    }

    /** Holds a corrupt message. Returns false if the session has not claimed it. */
    boolean hold(EngineSession session, long msgId) {
        boolean held = claims.isOf(session, msgId) && drop(msgId) && outOfReach.hold(msgId);
        if (held) {
            keys.remove(msgId);
        }
        assert facts.holds(msgId, fact(msgId));
        return held;
    }

    boolean seizeClaimed(EngineSession session, long msgId) {
        boolean seized = claims.isOf(session, msgId) && drop(msgId) && outOfReach.seize(msgId, 0);
        assert facts.holds(msgId, fact(msgId));
        return seized;
    }

    // ---- Operations of administrators and background tasks ----

    List<Long> seize(int max, long lastMsgId) {
        buffers.giveBackAll();
        List<Long> taken = new ArrayList<>();
        while (taken.size() < max) {
            long msgId = free.takeUpTo(lastMsgId);
            if (msgId == FreeMessages.NONE) {
                break;
            }
            taken.add(msgId);
            outOfReach.seize(msgId, 0);
        }
        Map<Long, Long> delayed = delays.takeUpTo(lastMsgId, max - taken.size());
        delayed.forEach(outOfReach::seize);
        taken.addAll(delayed.keySet());
        taken.addAll(outOfReach.seizeHeld(lastMsgId, max - taken.size()));
        assert taken.stream().allMatch(msgId -> facts.holds(msgId, fact(msgId)));
        return taken;
    }

    long seizeOldest() {
        long oldest = LongStream.of(free.oldest(), buffers.oldest(), delays.oldest())
                .filter(msgId -> msgId != FreeMessages.NONE)
                .min()
                .orElse(FreeMessages.NONE);
        if (oldest != FreeMessages.NONE) {
            seize(oldest);
        }
        return oldest;
    }

    boolean seize(long msgId) {
        long dueMillis = delays.dueMillis(msgId);
        boolean seized = (takeUnpresented(msgId) || outOfReach.takeDead(msgId)) && outOfReach.seize(msgId, dueMillis);
        assert facts.holds(msgId, fact(msgId));
        return seized;
    }

    boolean seizeEvenDamaged(long msgId) {
        boolean seized = seize(msgId) || outOfReach.takeHeld(msgId) && outOfReach.seize(msgId, 0);
        assert facts.holds(msgId, fact(msgId));
        return seized;
    }

    void restore(long msgId, long nowMillis) {
        Long dueMillis = outOfReach.restore(msgId);
        if (dueMillis != null) {
            offer(msgId, dueMillis, nowMillis);
        }
        assert facts.holds(msgId, fact(msgId));
    }

    void holdDamaged(long msgId) {
        if (outOfReach.restore(msgId) != null) {
            outOfReach.hold(msgId);
            keys.remove(msgId);
        }
        assert facts.holds(msgId, fact(msgId));
    }

    void holdSeized(MessageSlot slot, DeathReason reason) {
        long msgId = slot.msgId();
        if (outOfReach.restore(msgId) != null) {
            outOfReach.dead(reason).add(slot, attempts(msgId));
            keys.remove(msgId);
        }
        assert facts.holds(msgId, fact(msgId));
    }

    /** Frees held messages as {@link HeldDeadMessages#release} selects them; returns whether there were any. */
    boolean releaseDead(DeathReason reason, DeadLetterRoom room, int maxDeliveries) {
        return outOfReach.dead(reason).release(room, maxDeliveries, this::putBack);
    }

    /** Frees the delayed messages that are due. */
    void takeDue(long nowMillis) {
        delays.takeDue(nowMillis, this::putBack);
    }

    private void putBack(long msgId) {
        free.putBack(msgId);
        assert facts.holds(msgId, fact(msgId));
    }

    /** Adds a message to the {@link IdIndex}, unless it has left the endpoint. Returns false if the index is full. */
    boolean index(int lane, long msgId, Message message) {
        boolean present =
                free.contains(servedIn(lane), msgId) || free.isParked(msgId) || fact(msgId) != DeliveryFact.FREE;
        return !present || free.index().add(Lanes.priority(lane), msgId, message);
    }

    Whereabouts whereabouts(long msgId) {
        long dueMillis = delays.dueMillis(msgId);
        return new Whereabouts(state(fact(msgId)), attempts(msgId), dueMillis, outOfReach.isDead(msgId));
    }

    private static MessageState state(DeliveryFact fact) {
        return switch (fact) {
            case FREE, ACKNOWLEDGED, REMOVED -> MessageState.FREE;
            case BUFFERED -> MessageState.BUFFERED;
            case CLAIMED, PRESENTED, SENT, FAILED, RETURNING -> MessageState.IN_FLIGHT;
            case DELAYED -> MessageState.DELAYED;
            case IN_DOUBT -> MessageState.IN_DOUBT;
            case LEAVING -> MessageState.LEAVING;
            case HELD -> MessageState.HELD;
        };
    }

    int attempts(long msgId) {
        return (int) attempts.getOrDefault(msgId, 0);
    }

    FreeMessages free() {
        return free;
    }

    Buffers buffers() {
        return buffers;
    }

    Claims claims() {
        return claims;
    }

    BlockedKeys keys() {
        return keys;
    }

    RemoteNotes remote() {
        return remote;
    }

    SoloAttempts solo() {
        return solo;
    }

    Delays delays() {
        return delays;
    }

    OutOfReach outOfReach() {
        return outOfReach;
    }

    private DeliveryFact fact(long msgId) {
        DeliveryFact away = outOfReach.fact(msgId);
        if (away != null) {
            return away;
        }
        if (delays.dueMillis(msgId) != 0) {
            return DeliveryFact.DELAYED;
        }
        DeliveryFact claimed = claims.fact(msgId);
        if (claimed != null) {
            return claimed;
        }
        return buffers.contains(msgId) ? DeliveryFact.BUFFERED : DeliveryFact.FREE;
    }

    /** Frees a message now, or delays it until {@code notBeforeMillis}. */
    private void offer(long msgId, long notBeforeMillis, long nowMillis) {
        if (notBeforeMillis > nowMillis) {
            delays.add(msgId, notBeforeMillis);
        } else {
            free.putBack(msgId);
        }
    }

    private boolean takeUnpresented(long msgId) {
        return delays.remove(msgId) || free.take(msgId) || buffers.take(msgId);
    }

    private boolean drop(long msgId) {
        boolean dropped = claims.drop(msgId);
        if (dropped || claims.dropPrepared(msgId)) {
            partitions.gaveUp(free.partitionOf(msgId));
        }
        return dropped;
    }
}
