package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.order.HiddenCopies;
import io.reprise.broker.engine.log.Consumption;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Redo;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.replay.ReplayState;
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
 * stored with them, so the feeder supplies it after each batch and after a restart. Changes need the {@link DispatchMonitor}, which the
 * public methods take. The {@link RecoveryGate} reads without it.
 */
public final class EndpointRedo {

    /** With this many copies waiting, the feeder has nothing to do. */
    private static final int STOCK = 500;

    private final DispatchMonitor monitor;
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

    EndpointRedo(DispatchMonitor monitor) {
        this.monitor = monitor;
    }

    // ---- Committed changes ----

    /** Called before the endpoint's messages are loaded. */
    void reset(EndpointState state) {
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

    void expect(long copyMsgId) {
        if (isActive()) {
            copies().expect(copyMsgId, isSerial());
        }
    }

    void joined(EndpointState state) {
        copies().revealAll().forEach(this::updateRank);
        byMsgId.clear();
        unfinished.clear();
        replay = state.replay();
        knownOrder = Long.MAX_VALUE;
    }

    private void updateRank(long copyMsgId) {
        monitor.messages().groups().updateRank(copyMsgId);
        monitor.messages().blockedKeys().updateRank(copyMsgId);
    }

    void removed(long msgId, boolean acknowledged) {
        EngineDelivery delivery = monitor.messages().claims().deliveryOf(msgId);
        TransactionTimes.Submission submission = delivery == null ? null : delivery.submission();
        if (acknowledged && submission != null) {
            times.committed(submission, System.nanoTime());
        }
        if (delivery != null && beansTakeTurns() && monitor.backlogs().isCopy(msgId)) {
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
    void failed(long msgId) {
        RedoStep step = step(msgId);
        RecoveryGate current = gate;
        if (step != null && monitor.messages().claims().deliveryOf(msgId) == null) {
            step.delivery = null;
            unfinished.put(step.order(), step);
            if (current != null && isSerial()) {
                current.failed(step);
            }
        }
    }

    // ---- Deliveries ----

    void handedOut(EngineDelivery delivery) {
        RedoStep step = step(delivery.msgId());
        if (step != null) {
            step.delivery = delivery;
        }
    }

    /** Lets the next transaction begin before this one's slot is folded. Takes the monitor. */
    void reportedCommitted(EngineDelivery delivery) {
        synchronized (monitor) {
            RedoStep step = step(delivery.msgId());
            if (step != null && step.delivery == delivery) {
                finish(step, true);
            }
        }
        if (!delivery.session().beanCommit().isLocalBean()) {
            wakeNext();
        }
    }

    /** Whether a recovery, or the order of a single replay, keeps the session from taking a message. */
    boolean blocks(EngineSession session) {
        RecoveryGate current = gate;
        if (current == null) {
            return beansTakeTurns() && session.beanCommit().isBean() && anotherBeanHasCopy(session);
        }
        if (isStopped()) {
            return true;
        }
        RedoStep offered = isSerial() ? step(copies().first()) : null;
        return offered != null && !current.admits(session, offered);
    }

    /** Other consumers do not, because they may hold a message until they get the next. */
    boolean beansTakeTurns() {
        Redo redo = replay.scope().redo();
        return redo != null
                && redo.kind() == Redo.Kind.ORDERED_REPLAY
                && monitor.backlogs().replayGeneration() != 0;
    }

    private boolean anotherBeanHasCopy(EngineSession session) {
        BiPredicate<EngineSession, Long> precedes = (other, msgId) -> other != session
                && other.beanCommit().isBean()
                && (msgId == committingMsgId || monitor.backlogs().isCopy(msgId));
        return monitor.messages().claims().anyMatches(precedes)
                || monitor.flows().all().stream()
                        .flatMap(flow -> flow.sessions().stream())
                        .anyMatch(other -> other.beanCommit().unfinishedMsgId().stream()
                                .anyMatch(msgId -> precedes.test(other, msgId)));
    }

    /** Whether a recovery lets the endpoint deliver nothing at all. */
    public boolean isStopped() {
        RecoveryGate current = gate;
        return current != null && !(isActive() && current.redoes(this));
    }

    /** Whether the next transaction waits for this copy. */
    boolean awaits(long msgId) {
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
        long nowMillis = monitor.context().clock().millis();
        if (first.dueMillis == 0) {
            first.dueMillis = nowMillis;
        }
        return nowMillis - first.dueMillis;
    }

    /** Returns the id of the first copy that is not redone, if that is known. */
    public Optional<Long> firstMsgId() {
        return Optional.ofNullable(unfinishedAfter(0)).map(step -> step.original.msgId());
    }

    boolean mayHaveBeenDelivered(long copyMsgId) {
        return recovered.contains(copyMsgId);
    }

    /** Returns the dead-letter details that a consumer sees. Does not need the monitor. */
    @Nullable
    DeadLetter deadLetter(MessageSlot slot) {
        RedoStep step = step(slot.msgId());
        return step == null ? slot.deadLetter() : step.original.deadLetter();
    }

    /** Returns the acknowledgement that a copy repeats; null for another message. Does not need the monitor. */
    @Nullable
    Consumption original(long msgId) {
        RedoStep step = step(msgId);
        return step == null ? null : step.original;
    }

    /** Signals a session whose turn has come. Must be called outside every monitor. */
    void wakeNext() {
        RecoveryGate current = gate;
        if (current != null) {
            current.wakeNext();
        } else if (beansTakeTurns()) {
            monitor.change(() -> {});
        }
    }

    // ---- The feeder ----

    /**
     * Gives the copies of a replay their order. Acknowledgements that have no copy are ignored.
     *
     * @param throughOrder no copy up to this order is still to come
     */
    public void setOrder(int generation, List<Consumption> originals, long throughOrder) {
        monitor.changeAndWakeAll(() -> {
            if (generation == replay.generation() && isActive()) {
                for (Consumption original : originals) {
                    if (copies().setOrder(original.msgId(), original.order())) {
                        RedoStep step = new RedoStep(original);
                        byMsgId.put(original.msgId(), step);
                        unfinished.put(step.order(), step);
                        updateRank(original.msgId());
                    }
                }
                knownOrder = Math.max(knownOrder, throughOrder);
            }
        });
        wakeNext();
    }

    /** Whether the feeder can do nothing until more copies are consumed. */
    public boolean isStocked() {
        if (!isActive()) {
            return false;
        }
        synchronized (monitor) {
            return knownOrder == Long.MAX_VALUE ? gate != null && copies().isUsed() : copies().size() > STOCK;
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
        monitor.changeAndWakeAll(() -> gate = next);
    }

    /** Whether a serial recovery is redoing the endpoint's work. */
    public boolean isSerial() {
        return isActive() && replay.scope().isSerial();
    }

    boolean isActive() {
        return replay.scope().redo() != null && replay.state().holdsBack();
    }

    /** Returns the replay as it was when it began, ended or released the waiting messages. */
    EndpointReplay replay() {
        return replay;
    }

    Optional<String> describeUnfinishedCommit() {
        synchronized (monitor) {
            return monitor.flows().describeUnfinishedCommit();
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

    DispatchMonitor monitor() {
        return monitor;
    }

    @Nullable
    RedoStep step(long msgId) {
        return byMsgId.isEmpty() ? null : byMsgId.get(msgId);
    }

    private HiddenCopies copies() {
        return monitor.messages().free().hiddenCopies();
    }
}
