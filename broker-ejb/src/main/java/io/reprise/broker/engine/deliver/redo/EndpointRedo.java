package io.reprise.broker.engine.deliver.redo;

import io.reprise.broker.engine.deliver.ConsumerTrouble;
import io.reprise.broker.engine.deliver.EndpointAccess;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.deliver.EngineSession;
import io.reprise.broker.engine.deliver.RedoOrder;
import io.reprise.broker.engine.deliver.state.Submission;
import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Redo;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.spi.consumer.RedoBatch;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An endpoint's part in a replay that follows the order of consumption, and in a recovery [LOG.md L45]. The order of the copies is not
 * stored with them, so the feeder supplies it after each batch and after a restart. Changes need the dispatch monitor, which the
 * methods for the feeder and the recovery take. The {@link RecoveryGate} reads without it.
 */
public final class EndpointRedo implements RedoOrder {

    /** With this many copies waiting, the feeder has nothing to do. */
    private static final int STOCK = 500;

    private final EndpointAccess endpoint;
    private final TransactionTimes times = new TransactionTimes();
    private final Map<Long, RedoStep> byMsgId = new ConcurrentHashMap<>(0);
    private final NavigableMap<Long, RedoStep> unfinished = new ConcurrentSkipListMap<>();

    /** The copies from before this ownership epoch, which may have been delivered. */
    private final Set<Long> recovered = new HashSet<>(0);

    private volatile EndpointReplay replay = EndpointReplay.NONE;
    private volatile long knownOrder;

    /** The acknowledged copy whose bean may still be committing its database. The backlogs can forget that it was a copy. */
    private long committingMsgId;

    private volatile @Nullable RecoveryGate gate;

    public EndpointRedo(EndpointAccess endpoint) {
        this.endpoint = endpoint;
    }

    public static EndpointRedo of(EndpointDispatch endpoint) {
        return (EndpointRedo) endpoint.redo();
    }

    // ---- Committed changes ----

    @Override
    public void reset(EndpointState state) {
        knownOrder = 0;
        byMsgId.clear();
        unfinished.clear();
        recovered.clear();
        replay = state.replay();
        if (isActive()) {
            state.forEach(replay.generation(), (lane, msgId) -> {
                expect(msgId);
                recovered.add(msgId);
            });
        } else if (replay.state() == ReplayState.COMPLETE) {
            knownOrder = Long.MAX_VALUE;
        }
    }

    @Override
    public void expect(long copyMsgId) {
        if (isActive()) {
            endpoint.copies().expect(copyMsgId, isSerial());
        }
    }

    @Override
    public void joined(EndpointState state) {
        endpoint.copies().revealAll().forEach(endpoint::updateRank);
        byMsgId.clear();
        unfinished.clear();
        replay = state.replay();
        knownOrder = Long.MAX_VALUE;
    }

    @Override
    public void removed(long msgId, boolean acknowledged) {
        EngineDelivery delivery = endpoint.deliveryOf(msgId);
        Submission submission = delivery == null ? null : delivery.submission();
        if (acknowledged && submission != null) {
            times.committed(submission, System.nanoTime());
        }
        if (delivery != null && beansTakeTurns() && endpoint.backlogs().isCopy(msgId)) {
            committingMsgId = delivery.session().beanCommit().unfinishedMsgId().orElse(0);
        }
        if (!recovered.isEmpty()) {
            recovered.remove(msgId);
        }
        RedoStep step = step(msgId);
        if (step != null) {
            byMsgId.remove(msgId);
            finish(step, acknowledged);
        }
    }

    private void finish(RedoStep step, boolean committed) {
        RecoveryGate current = gate;
        if (committed && current != null && isSerial() && unfinished.containsKey(step.order())) {
            current.committed(step);
        }
        unfinished.remove(step.order());
    }

    /** A copy can fail after {@link #reportedCommitted}, because only its slot decides. */
    @Override
    public void failed(long msgId) {
        RedoStep step = step(msgId);
        RecoveryGate current = gate;
        if (step != null && endpoint.deliveryOf(msgId) == null) {
            step.delivery = null;
            unfinished.put(step.order(), step);
            if (current != null && isSerial()) {
                current.failed(step);
            }
        }
    }

    // ---- Deliveries ----

    @Override
    public void handedOut(EngineDelivery delivery) {
        RedoStep step = step(delivery.msgId());
        if (step != null) {
            step.delivery = delivery;
        }
    }

    @Override
    public void reportedCommitted(EngineDelivery delivery) {
        synchronized (endpoint.lock()) {
            RedoStep step = step(delivery.msgId());
            if (step != null && step.delivery == delivery) {
                finish(step, true);
            }
        }
        if (!delivery.session().beanCommit().isLocalBean()) {
            wakeNext();
        }
    }

    @Override
    public boolean blocks(EngineSession session) {
        RecoveryGate current = gate;
        if (current == null) {
            return beansTakeTurns() && session.beanCommit().isBean() && anotherBeanHasCopy(session);
        }
        if (isStopped()) {
            return true;
        }
        RedoStep offered = isSerial() ? step(endpoint.copies().first()) : null;
        return offered != null && !current.admits(session, offered);
    }

    /** Other consumers take no turns, because they may hold a message until they get the next. */
    @Override
    public boolean beansTakeTurns() {
        Redo redo = replay.scope().redo();
        return redo != null
                && redo.kind() == Redo.Kind.ORDERED_REPLAY
                && endpoint.backlogs().replayGeneration() != 0;
    }

    private boolean anotherBeanHasCopy(EngineSession session) {
        BiPredicate<EngineSession, Long> precedes = (other, msgId) -> other != session
                && other.beanCommit().isBean()
                && (msgId == committingMsgId || endpoint.backlogs().isCopy(msgId));
        return endpoint.anyClaimMatches(precedes)
                || endpoint.flows().stream()
                        .flatMap(flow -> flow.sessions().stream())
                        .anyMatch(other -> other.beanCommit().unfinishedMsgId().stream()
                                .anyMatch(msgId -> precedes.test(other, msgId)));
    }

    @Override
    public boolean isStopped() {
        RecoveryGate current = gate;
        return current != null && !(isActive() && current.redoes(this));
    }

    @Override
    public boolean awaits(long msgId) {
        RedoStep step = isSerial() ? step(msgId) : null;
        return step != null && unfinished.containsKey(step.order());
    }

    /** Whether the session that last took a copy is still open. */
    public boolean hasConsumer(long msgId) {
        RedoStep step = step(msgId);
        EngineDelivery delivery = step == null ? null : step.delivery;
        return delivery != null && !delivery.session().isClosed();
    }

    /** Returns the first copy that a consumer has and is not settling, also in an open transaction. */
    public Optional<ConsumerTrouble.IdleDelivery> firstOpen() {
        return unfinished.values().stream()
                .flatMap(step -> Stream.ofNullable(step.delivery))
                .filter(EngineDelivery::isPresented)
                .findFirst()
                .map(ConsumerTrouble.IdleDelivery::of);
    }

    /** Returns how long the endpoint's first copy has had its turn, counted from the first call that found it so. */
    public long measureWaitMillis() {
        RecoveryGate current = gate;
        RedoStep first = unfinishedAfter(0);
        if (current == null
                || first == null
                || (isSerial() && current.head().filter(first.original::equals).isEmpty())) {
            return 0;
        }
        long nowMillis = endpoint.context().clock().millis();
        if (first.dueMillis == 0) {
            first.dueMillis = nowMillis;
        }
        return nowMillis - first.dueMillis;
    }

    /** Returns the id of the first copy that is not redone, if that is known. */
    public Optional<Long> firstMsgId() {
        return Optional.ofNullable(unfinishedAfter(0)).map(step -> step.original.msgId());
    }

    @Override
    public boolean mayHaveBeenDelivered(long copyMsgId) {
        return recovered.contains(copyMsgId);
    }

    @Override
    public @Nullable DeadLetter deadLetter(MessageSlot slot) {
        RedoStep step = step(slot.msgId());
        return step == null ? slot.deadLetter() : step.original.deadLetter();
    }

    @Override
    public @Nullable Consumption original(long msgId) {
        RedoStep step = step(msgId);
        return step == null ? null : step.original;
    }

    @Override
    public @Nullable RedoBatch batchFrom(EngineDelivery first) {
        RecoveryGate current = gate;
        return current != null && current.batchSize() > 0 ? new EngineRedoBatch(current, first) : null;
    }

    @Override
    public void wakeNext() {
        RecoveryGate current = gate;
        if (current != null) {
            current.wakeNext();
        } else if (beansTakeTurns()) {
            endpoint.change(() -> {});
        }
    }

    // ---- The feeder ----

    /**
     * Gives the copies of a replay their order. Acknowledgements that have no copy are ignored.
     *
     * @param throughOrder no copy up to this order is still to come
     */
    public void setOrder(int generation, List<Consumption> originals, long throughOrder) {
        endpoint.changeAndWakeAll(() -> {
            if (generation == replay.generation() && isActive()) {
                for (Consumption original : originals) {
                    if (endpoint.copies().setOrder(original.msgId(), original.order())) {
                        RedoStep step = new RedoStep(original);
                        byMsgId.put(original.msgId(), step);
                        unfinished.put(step.order(), step);
                        endpoint.updateRank(original.msgId());
                    }
                }
                knownOrder = Math.max(knownOrder, throughOrder);
            }
        });
        wakeNext();
    }

    @Override
    public boolean isStocked() {
        if (!isActive()) {
            return false;
        }
        synchronized (endpoint.lock()) {
            return knownOrder == Long.MAX_VALUE
                    ? gate != null && endpoint.copies().isUsed()
                    : endpoint.copies().size() > STOCK;
        }
    }

    /** Whether the remaining copies would be delivered just as well by their ids, before a message with this id. */
    public boolean isInIdOrderBefore(long msgId) {
        long next = msgId;
        for (RedoStep step : unfinished.descendingMap().values()) {
            if (step.original.msgId() > next || step.original.deadLetter() != null) {
                return false;
            }
            next = step.original.msgId();
        }
        return true;
    }

    // ---- The recovery ----

    public TransactionTimes times() {
        return times;
    }

    /** Returns how a recovery redoes the message on this endpoint; empty if none does. */
    public Optional<Redo> recoveryOf(long msgId) {
        return gate == null || step(msgId) == null
                ? Optional.empty()
                : Optional.ofNullable(replay.scope().redo());
    }

    /** Returns the gate of the recovery that holds the endpoint. */
    public Optional<RecoveryGate> gate() {
        return Optional.ofNullable(gate);
    }

    /** @param next null to release the endpoint */
    public void setGate(@Nullable RecoveryGate next) {
        endpoint.changeAndWakeAll(() -> gate = next);
    }

    @Override
    public boolean isSerial() {
        return isActive() && replay.scope().isSerial();
    }

    @Override
    public boolean isActive() {
        return replay.scope().redo() != null && replay.state().holdsBack();
    }

    @Override
    public EndpointReplay replay() {
        return replay;
    }

    Optional<String> describeUnfinishedCommit() {
        synchronized (endpoint.lock()) {
            return endpoint.describeUnfinishedCommit();
        }
    }

    long knownOrder() {
        return knownOrder;
    }

    @Nullable
    RedoStep unfinishedAfter(long order) {
        Map.Entry<Long, RedoStep> next = unfinished.higherEntry(order);
        return next == null ? null : next.getValue();
    }

    EndpointAccess access() {
        return endpoint;
    }

    @Nullable
    RedoStep step(long msgId) {
        return byMsgId.isEmpty() ? null : byMsgId.get(msgId);
    }
}
