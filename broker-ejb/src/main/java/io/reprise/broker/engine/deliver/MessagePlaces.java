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
 * Where each message of an endpoint is: free, sent ahead, with a session, waiting, or out of reach; each in one place, as {@link
 * DeliveryFact} says. Not thread-safe: guarded by its {@link DispatchMonitor}.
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
    /** When replayed copies expire; of those that do. */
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

    // ---- what the log says ----

    void placed(int lane, long msgId, boolean waits) {
        if (waits) {
            free.addTaken(servedIn(lane), msgId);
            delays.add(msgId, Delays.NEVER);
        } else {
            free.add(servedIn(lane), msgId);
        }
        assert facts.holds(msgId, fact(msgId));
    }

    /** @param expirationMillis when it expires here, milliseconds of the epoch; 0 = never */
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

    /** The lane as it is served here. */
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

    /** A message whose attempt failed is free again, at once or at its time, unless it is gone, or somebody has it already. */
    void failed(long msgId, int attemptsNow, long notBeforeMillis, long nowMillis) {
        if (claims.isHeld(msgId)) {
            // What an earlier core's end counts: a session was quicker to take it than the log to say so.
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
            // It came back from before a replay, and only now its consumer lets go of it.
            seen(msgId, attemptsNow);
        }
        assert facts.holds(msgId, fact(msgId));
    }

    /** So many deliveries were made of it before. */
    void seen(long msgId, int deliveries) {
        if (attempts.raise(msgId, deliveries) >= EndpointSettings.STANDARD_DELIVERIES) {
            oftenFailed.put(msgId, deliveries);
        }
    }

    /** Returns the oldest message that has failed as often as a standard queue would allow. */
    Optional<Long> oldestOftenFailed() {
        return oftenFailed.firstKey();
    }

    /** Nobody has seen its delivery. */
    void unseen(long msgId) {
        if (drop(msgId)) {
            free.putBack(msgId);
        }
        assert facts.holds(msgId, fact(msgId));
    }

    /** It waits until then; 0 = no longer. */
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
            // Delivered by an earlier core of this VPN, which was rebuilt since.
            takeUnpresented(msgId);
        }
        outOfReach.doubt(msgId);
        keys.block(msgId);
        assert facts.holds(msgId, fact(msgId));
    }

    // ---- what sessions do ----

    /** A session has closed. Its prepared deliveries are now in doubt, and keep only their keys waiting. */
    void leave(EngineSession session) {
        buffers.giveBack(session);
        remote.forget(session);
        claims.preparedBy(session).forEach(this::drop);
    }

    /** A claimed message waits for an earlier one of its key. */
    void park(long claimedMsgId) {
        drop(claimedMsgId);
        free.park(claimedMsgId);
        assert facts.holds(claimedMsgId, fact(claimedMsgId));
    }

    /** Takes the next for a session. Of partitions nothing is sent ahead: they would stay with their session. */
    long claimNext(EngineSession session, int prefetch, int hungry) {
        long msgId = partitions.areUsed() ? free.takeNext(session) : buffers.next(session, prefetch, hungry);
        if (msgId != FreeMessages.NONE) {
            claim(session, msgId);
        }
        return msgId;
    }

    /** Takes this one, if it is free. */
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

    /** Whether there is something for a session, if it may take any. */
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

    /** A claimed one was read. */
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

    /** Out of the way, as damaged; false if it is not the session's. */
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

    // ---- what administrators and duties do ----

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

    /** Those whose time has come are free. */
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

    /** It is free, or will be at its time. */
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
