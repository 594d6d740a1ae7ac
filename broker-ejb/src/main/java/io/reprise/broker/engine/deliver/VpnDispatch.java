package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.failure.DeadLetterCapacity;
import io.reprise.broker.engine.deliver.lock.LockTable;
import io.reprise.broker.engine.deliver.state.InDoubtAcks;
import io.reprise.broker.engine.deliver.statistics.ArrivalTimes;
import io.reprise.broker.engine.deliver.statistics.DispatchCounters;
import io.reprise.broker.engine.deliver.statistics.DispatchMetrics;
import io.reprise.broker.engine.deliver.statistics.DispatchTotals;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.AttemptsCounted;
import io.reprise.broker.engine.log.Effect.BranchPrepared;
import io.reprise.broker.engine.log.Effect.Delayed;
import io.reprise.broker.engine.log.Effect.Horizon;
import io.reprise.broker.engine.log.Effect.Presented;
import io.reprise.broker.engine.log.Effect.Removed;
import io.reprise.broker.engine.log.Effect.ReplayEnded;
import io.reprise.broker.engine.log.Effect.ReplayFed;
import io.reprise.broker.engine.log.Effect.ReplayJoined;
import io.reprise.broker.engine.log.Effect.ReplayStarted;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.EndpointSummary;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.traffic.Meter;
import io.reprise.broker.engine.traffic.Traffic;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.Statistic;
import io.reprise.broker.model.replay.ReplayFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The delivery side of a VPN. It holds one {@link EndpointDispatch} per endpoint, and passes each stored log entry
 * (commit) to them. The VPN's commit thread (committer) updates it, and any thread may look up endpoints.
 */
public final class VpnDispatch {
    private static final Duration LEASE_PATIENCE = Duration.ofSeconds(1);

    private final DispatchContext context;
    private final LockTable locks;
    private final Map<Long, EndpointDispatch> endpoints = new ConcurrentHashMap<>();

    /** The endpoints that may hold messages that could not be dead-lettered, by id. */
    private final Map<Long, Function<DeathReason, DeadLetterCapacity>> endpointsWithHeld = new ConcurrentHashMap<>();
    /** The endpoints that are {@linkplain EndpointDispatch#isLoading loading}, in turn. Used only by the committer. */
    private final Set<Long> loading = new LinkedHashSet<>();

    /** The summed counters of deleted endpoints. Guarded by its own monitor. */
    private final DispatchCounters deletedCounters = new DispatchCounters();
    /** Held while an entry is applied. Taken before any {@link DispatchMonitor}, and never held across I/O. */
    private final Object entryLock = new Object();
    /** Notified of endpoints that are over their quota. */
    private volatile LongConsumer overflowListener = endpointId -> {};

    private volatile LongConsumer changeListener = endpointId -> {};

    private volatile Supplier<List<AckRef>> leasedAcks = List::of;

    private final Traffic traffic = new Traffic();
    private final ArrivalTimes arrivalTimes;

    /** The deliveries of deleted endpoints. Guarded by {@link #deletedCounters}. */
    private Meter.Reading sentByDeleted = Meter.Reading.NONE;

    public VpnDispatch(DispatchContext context) {
        this.context = context;
        this.locks = new LockTable(context.tokens().next());
        this.arrivalTimes = new ArrivalTimes(context.reader()::cachedSlot, context.reader()::slot);
    }

    /** The guaranteed messages that the VPN has received. */
    public Traffic traffic() {
        return traffic;
    }

    public ArrivalTimes arrivalTimes() {
        return arrivalTimes;
    }

    /** The deliveries of all endpoints. Deleted ones count in the total only. */
    public Meter.Reading sent(long nowMillis) {
        Meter.Reading deleted;
        synchronized (deletedCounters) {
            deleted = sentByDeleted;
        }
        return endpoints.values().stream()
                .map(endpoint -> endpoint.traffic().sent().read(nowMillis))
                .reduce(deleted, Meter.Reading::plus);
    }

    /** Adds a recovered endpoint. Called before clients are served. */
    public void load(EndpointConfig config, @Nullable EndpointState state, VpnState vpn) {
        EndpointDispatch dispatch = added(config);
        if (state != null) {
            dispatch.storedSummary(EndpointSummary.of(state));
            dispatch.feed().load(state, vpn.keys(), inDoubtAcks(config.id(), vpn), vpn.lastMsgId());
        }
    }

    /** Sets the source of the deliveries that unresolved slots acknowledge. A replay that restores their messages withholds them. */
    public void setLeasedAcks(Supplier<List<AckRef>> source) {
        leasedAcks = source;
    }

    /** Offers a message again if it is still withheld for a slot that was rolled back. Called by the committer thread. */
    public void leaseRolledBack(AckRef ack, VpnState vpn) {
        EndpointDispatch dispatch = endpointIfCurrent(ack.endpointId(), ack.generation(), ack.msgId());
        if (dispatch != null && !vpn.isInDoubt(ack)) {
            dispatch.feed().offerIfInDoubt(ack.msgId());
        }
    }

    InDoubtAcks inDoubtAcks(long endpointId, VpnState vpn) {
        return InDoubtAcks.of(endpointId, vpn, leasedAcks.get());
    }

    /** Adds a new endpoint. The caller must then call {@link #releaseHeld}. */
    public EndpointDispatch added(EndpointConfig config) {
        EndpointDispatch dispatch = new EndpointDispatch(context, config);
        endpoints.put(config.id(), dispatch);
        return dispatch;
    }

    /** Withholds messages that could not be dead-lettered, until {@link #releaseHeld} finds space for them. */
    public void hold(
            EndpointDispatch dispatch,
            List<MessageSlot> messages,
            DeathReason reason,
            Function<DeathReason, DeadLetterCapacity> capacity) {
        if (!messages.isEmpty()) {
            dispatch.reservations().hold(messages, reason);
            endpointsWithHeld.put(dispatch.config().id(), capacity);
        }
    }

    /** Offers the withheld messages that can now be dead-lettered or delivered, a slice on each endpoint. Returns whether more remain. */
    public boolean releaseHeld() {
        boolean[] hasMore = {false};
        endpointsWithHeld.forEach((endpointId, capacity) -> {
            EndpointDispatch dispatch = endpoints.get(endpointId);
            if (dispatch != null) {
                hasMore[0] |= dispatch.reservations()
                        .releaseHeld(capacity.apply(DeathReason.TTL), capacity.apply(DeathReason.REDELIVERY));
            }
            endpointsWithHeld.computeIfPresent(
                    endpointId,
                    (id, latest) -> dispatch != null && dispatch.reservations().holdsDead() ? latest : null);
        });
        return hasMore[0];
    }

    /** Wakes all waiting sessions after a pause in which nothing could be delivered. */
    public void resume() {
        endpoints.values().forEach(dispatch -> dispatch.sessionDispatcher().wakeAll());
    }

    /** Offers the delayed messages that are due even though no timer has fired, because the clock may have jumped. */
    public void offerDue() {
        endpoints.values().forEach(EndpointDispatch::offerDue);
    }

    /** Offers the probes that no timer announces: after a clock jump, or because the previous one has stalled. */
    public void offerProbes() {
        endpoints.values().forEach(dispatch -> dispatch.outages().offerProbes());
    }

    /** Sets the listener that the committer calls for an endpoint over its quota. Call it before serving clients. */
    public void onOverflow(LongConsumer listener) {
        overflowListener = listener;
    }

    /** Sets the listener that the committer calls when an endpoint's backlog or settings change, or it is deleted. It must not block. */
    public void onChange(LongConsumer listener) {
        changeListener = listener;
    }

    /** Reports that the last entry took an endpoint over its quota. */
    public void overflowed(long endpointId) {
        overflowListener.accept(endpointId);
    }

    /** Applies an endpoint's changed settings. The caller must then call {@link #releaseHeld}. */
    public void reconfigured(EndpointConfig config) {
        EndpointDispatch dispatch = endpoints.get(config.id());
        if (dispatch != null) {
            dispatch.feed().reconfigured(config);
            changeListener.accept(config.id());
        }
    }

    public void removed(EndpointConfig config) {
        EndpointDispatch dispatch = endpoints.remove(config.id());
        if (dispatch != null) {
            synchronized (deletedCounters) {
                deletedCounters.add(dispatch.metrics().counters());
                sentByDeleted = sentByDeleted.plus(dispatch.traffic().sent().readTotal());
            }
            arrivalTimes.forget(config.id());
            changeListener.accept(config.id());
            dispatch.end(ErrorCode.ENDPOINT_DELETED, config.label() + " was deleted");
        }
    }

    /** Forgets the exceptions that erased messages caused. */
    public void eraseFailures(LongPredicate erased) {
        endpoints.values().forEach(dispatch -> dispatch.failures().erase(erased));
    }

    public DispatchTotals totals() {
        DispatchCounters counters = new DispatchCounters();
        synchronized (deletedCounters) {
            counters.add(deletedCounters);
        }
        List<DispatchMetrics> all =
                endpoints.values().stream().map(EndpointDispatch::metrics).toList();
        all.forEach(metrics -> counters.add(metrics.counters()));
        return new DispatchTotals(
                all.stream().mapToLong(DispatchMetrics::buffered).sum(),
                all.stream().mapToLong(DispatchMetrics::inFlight).sum(),
                all.stream().mapToLong(DispatchMetrics::inDoubt).sum(),
                all.stream().mapToLong(DispatchMetrics::held).sum(),
                all.stream().mapToLong(DispatchMetrics::delayed).sum(),
                counters);
    }

    public @Nullable EndpointDispatch endpoint(long endpointId) {
        return endpoints.get(endpointId);
    }

    /** Returns an endpoint's display name, or its id if it has been deleted. */
    public String label(long endpointId) {
        EndpointDispatch dispatch = endpoints.get(endpointId);
        return dispatch == null ? "endpoint " + endpointId : dispatch.config().label();
    }

    /** Ends all flows. Deliveries that applications already have can still be settled. */
    public void endAll(String reason) {
        locks.end(reason);
        endpoints.values().forEach(dispatch -> dispatch.end(ErrorCode.VPN_DOWN, reason));
    }

    public DeliveryTokens tokens() {
        return context.tokens();
    }

    /**
     * Waits until nothing is in flight. Returns false on a timeout, or as soon as all that remains has been in slots for {@link
     * #LEASE_PATIENCE}. Like a prepared branch, a slot can be resolved by the next owner [LOG.md L35].
     */
    public boolean awaitSettled(Duration wait) {
        long deadlineNanos = System.nanoTime() + wait.toNanos();
        while (true) {
            Set<AckRef> leased = new HashSet<>(leasedAcks.get());
            long leftNanos = deadlineNanos - System.nanoTime();
            long untilNanos = System.nanoTime() + Math.min(leftNanos, LEASE_PATIENCE.toNanos());
            if (endpoints.values().stream().allMatch(dispatch -> dispatch.awaitSettled(untilNanos))) {
                return true;
            }
            if (leftNanos <= LEASE_PATIENCE.toNanos()
                    || endpoints.values().stream().allMatch(dispatch -> dispatch.hasInFlightOnly(leased))) {
                return false;
            }
        }
    }

    /** Updates the summaries of changed endpoints, before any consumer or publisher learns of the entry. */
    private void updateSummaries(VpnState state) {
        state.reportChanged((endpointId, summary) -> {
            EndpointDispatch dispatch = endpoints.get(endpointId);
            if (dispatch != null) {
                dispatch.storedSummary(summary);
                changeListener.accept(endpointId);
            }
        });
    }

    /** Offers the messages of a stored and applied entry, applies its removals and returns its failed deliveries. */
    public void committed(EntryHead head, VpnState state) {
        synchronized (entryLock) {
            updateSummaries(state);
            feed(head, state);
        }
    }

    /** Runs a short read that sees each entry fully applied or not at all, so that backlog and counters agree. */
    public <T> T betweenEntries(Supplier<T> read) {
        synchronized (entryLock) {
            return read.get();
        }
    }

    private void feed(EntryHead head, VpnState state) {
        Set<InitialDelay> delays = initialDelays(head);
        boolean replaces = replacesAny(head);
        long nowMillis = head.lastTimeMillis();
        for (MessageSlot slot : head.messages()) {
            if (slot.alias() == null && !slot.direct()) {
                traffic.received().add(nowMillis, slot.sizeBytes());
            }
            for (Placement placement : slot.placements()) {
                EndpointDispatch dispatch = endpoints.get(placement.endpointId());
                if (dispatch != null) {
                    dispatch.traffic().received().add(nowMillis, slot.sizeBytes());
                    dispatch.traffic().raise(Statistic.LAST_SPOOLED_MSG_ID, slot.msgId());
                    boolean isDelayed = !delays.isEmpty()
                            && delays.contains(new InitialDelay(placement.endpointId(), slot.msgId()));
                    if (slot.keys().group() == 0 && !replaces) {
                        dispatch.feed().placed(placement.lane(), slot.msgId(), 0, isDelayed);
                    } else {
                        placedWithKeys(dispatch, placement, slot.msgId(), isDelayed, state);
                    }
                }
            }
        }
        for (Effect effect : head.effects()) {
            committed(effect, state);
            applyReplayEffect(effect, state, delays);
        }
        if (!delays.isEmpty()) {
            head.messages().forEach(slot -> checkDelays(slot, state, nowMillis));
        }
    }

    private void checkDelays(MessageSlot slot, VpnState state, long nowMillis) {
        for (Placement placement : slot.placements()) {
            EndpointDispatch dispatch = endpoints.get(placement.endpointId());
            EndpointState endpoint = state.endpoint(placement.endpointId());
            long dueMillis = endpoint == null ? 0 : endpoint.delayedUntilMillis(slot.msgId());
            if (dispatch != null && dueMillis != 0) {
                dispatch.overlongDelays().arrived(slot, placement.expirationMillis(), dueMillis, nowMillis);
            }
        }
    }

    private static boolean replacesAny(EntryHead head) {
        for (Effect effect : head.effects()) {
            if (effect instanceof Removed removed && removed.reason() == Effect.Removal.REPLACED) {
                return true;
            }
        }
        return false;
    }

    /** A message that a later one in the same entry has replaced is withheld until its removal is applied. */
    private static void placedWithKeys(
            EndpointDispatch dispatch, Placement placement, long msgId, boolean isDelayed, VpnState state) {
        EndpointState endpoint = state.endpoint(placement.endpointId());
        if (endpoint != null) {
            long group = state.keys().group(endpoint.id(), endpoint.generationOf(msgId), msgId);
            dispatch.feed().placed(placement.lane(), msgId, group, isDelayed || !endpoint.holds(msgId));
        }
    }

    /** Applies a change that the log records, if it is a step of a replay. */
    private void applyReplayEffect(Effect effect, VpnState state, Set<InitialDelay> delays) {
        if (effect instanceof ReplayStarted started) {
            restart(started.endpointId(), state);
        } else if (effect instanceof ReplayFed fed) {
            EndpointDispatch dispatch = endpointIfCurrent(fed.endpointId(), fed.generation());
            EndpointState endpoint = state.endpoint(fed.endpointId());
            if (dispatch != null && endpoint != null) {
                dispatch.feed()
                        .replayBatchAdded(
                                fed,
                                endpoint,
                                state.keys(),
                                () -> inDoubtAcks(fed.endpointId(), state),
                                msgId -> delays.contains(new InitialDelay(fed.endpointId(), msgId)));
                queueIfLoading(dispatch);
                context.replays().wake(fed.endpointId());
            }
        } else if (effect instanceof ReplayJoined joined) {
            EndpointDispatch dispatch = endpoints.get(joined.endpointId());
            EndpointState endpoint = state.endpoint(joined.endpointId());
            if (dispatch != null && endpoint != null) {
                dispatch.feed().replayJoined(endpoint, state.keys(), inDoubtAcks(joined.endpointId(), state));
                queueIfLoading(dispatch);
                context.replays().wake(joined.endpointId());
            }
        } else if (effect instanceof ReplayEnded ended && ended.failure() == ReplayFailure.NONE) {
            EndpointDispatch dispatch = endpoints.get(ended.endpointId());
            EndpointState endpoint = state.endpoint(ended.endpointId());
            if (dispatch != null && endpoint != null) {
                dispatch.feed().replayCompleted(endpoint);
            }
        } else if (effect instanceof ReplayEnded ended) {
            restart(ended.endpointId(), state);
        }
    }

    private void restart(long endpointId, VpnState state) {
        EndpointDispatch dispatch = endpoints.get(endpointId);
        EndpointState endpoint = state.endpoint(endpointId);
        if (dispatch != null && endpoint != null) {
            dispatch.failures().backlogReplaced();
            dispatch.feed().restart(endpoint, state.keys(), inDoubtAcks(endpointId, state));
            queueIfLoading(dispatch);
            context.replays().wake(endpointId);
        }
    }

    private void queueIfLoading(EndpointDispatch dispatch) {
        if (dispatch.isLoading()) {
            loading.add(dispatch.config().id());
        }
    }

    /** Whether {@link #loadSlice} has work. Called by the committer thread. */
    public boolean isLoading() {
        return !loading.isEmpty();
    }

    /** Loads some more messages of one endpoint. Called by the committer thread, between entries. */
    public void loadSlice(VpnState state) {
        long endpointId = loading.iterator().next();
        loading.remove(endpointId);
        EndpointDispatch dispatch = endpoints.get(endpointId);
        EndpointState endpoint = state.endpoint(endpointId);
        if (dispatch != null && endpoint != null) {
            dispatch.feed().loadSlice(endpoint, state.keys(), inDoubtAcks(endpointId, state));
            queueIfLoading(dispatch);
        }
    }

    /** A message whose first delivery on an endpoint is delayed. It is not offered before its delivery time is set. */
    private record InitialDelay(long endpointId, long msgId) {}

    private static Set<InitialDelay> initialDelays(EntryHead head) {
        Set<InitialDelay> delays = new HashSet<>(0);
        for (Effect effect : head.effects()) {
            if (effect instanceof Delayed delayed && delayed.untilMillis() != 0) {
                delays.add(new InitialDelay(delayed.endpointId(), delayed.msgId()));
            }
        }
        return delays;
    }

    private void committed(Effect effect, VpnState state) {
        if (effect instanceof Removed removed) {
            removed(removed);
        } else if (effect instanceof AttemptsCounted counted) {
            EndpointDispatch dispatch = endpointIfCurrent(counted.endpointId(), counted.generation(), counted.msgId());
            if (dispatch != null) {
                dispatch.feed().attemptsStored(counted.msgId(), counted.attempts(), counted.delayedUntilMillis());
                dispatch.wakeReplay();
            }
        } else if (effect instanceof Presented presented) {
            EndpointDispatch dispatch =
                    endpointIfCurrent(presented.endpointId(), presented.generation(), presented.msgId());
            if (dispatch != null && presented.attempt() == 0) {
                dispatch.feed().markWithdrawn(presented.msgId());
            }
        } else if (effect instanceof Delayed delayed) {
            EndpointDispatch dispatch = endpointIfCurrent(delayed.endpointId(), delayed.generation(), delayed.msgId());
            if (dispatch != null) {
                dispatch.feed().delayed(delayed.msgId(), delayed.untilMillis());
            }
        } else if (effect instanceof Horizon horizon) {
            EndpointDispatch dispatch = endpoints.get(horizon.endpointId());
            if (dispatch != null) {
                dispatch.feed().horizonStored(horizon.priority(), horizon.msgId());
            }
        } else if (effect instanceof BranchPrepared prepared) {
            prepared(prepared.work().acknowledgements(), state);
        }
    }

    private void prepared(List<AckRef> acknowledgements, VpnState state) {
        Map<EndpointDispatch, List<Long>> byEndpoint = new IdentityHashMap<>(2);
        for (AckRef ack : acknowledgements) {
            EndpointDispatch dispatch = endpointIfCurrent(ack.endpointId(), ack.generation());
            EndpointState endpoint = state.endpoint(ack.endpointId());
            // A newer value may have replaced the message in the same entry.
            if (dispatch != null && endpoint != null && endpoint.contains(ack.generation(), ack.msgId())) {
                byEndpoint
                        .computeIfAbsent(dispatch, unused -> new ArrayList<>(1))
                        .add(ack.msgId());
            }
        }
        byEndpoint.forEach((dispatch, msgIds) -> {
            dispatch.feed().prepared(msgIds);
            dispatch.wakeReplay();
        });
    }

    private void removed(Removed removed) {
        EndpointDispatch dispatch = endpointIfCurrent(removed.endpointId(), removed.generation());
        if (dispatch == null) {
            return;
        }
        long[] msgIds = dispatch.backlogs().withoutHidden(removed.generation(), removed.msgIds());
        if (removed.reason() == Effect.Removal.REPLACED && msgIds.length > 1) {
            dispatch.feed().replaced(msgIds);
        } else {
            for (long msgId : msgIds) {
                if (removed.reason() == Effect.Removal.ACKNOWLEDGED) {
                    dispatch.traffic().raise(Statistic.HIGHEST_ACKED_MSG_ID, msgId);
                } else if (removed.reason() == Effect.Removal.PURGED) {
                    dispatch.traffic().add(Statistic.DELETED_MSG_COUNT, 1);
                }
                dispatch.feed().removed(msgId, removed.reason());
            }
        }
        if (dispatch.backlogs().replayGeneration() == removed.generation()
                && !dispatch.redo().isStocked()) {
            context.replays().wake(removed.endpointId());
        }
    }

    private @Nullable EndpointDispatch endpointIfCurrent(long endpointId, int generation, long msgId) {
        EndpointDispatch dispatch = endpointIfCurrent(endpointId, generation);
        return dispatch == null || dispatch.backlogs().hides(generation, msgId) ? null : dispatch;
    }

    private @Nullable EndpointDispatch endpointIfCurrent(long endpointId, int generation) {
        EndpointDispatch dispatch = endpoints.get(endpointId);
        return dispatch != null && dispatch.backlogs().isLive(generation) ? dispatch : null;
    }

    public LockTable locks() {
        return locks;
    }
}
