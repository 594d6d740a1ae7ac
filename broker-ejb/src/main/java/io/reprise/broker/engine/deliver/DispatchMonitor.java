package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.failure.FailureStreak;
import io.reprise.broker.engine.deliver.order.FreeMessages;
import io.reprise.broker.engine.deliver.order.Partitions;
import io.reprise.broker.engine.deliver.order.RetryTurn;
import io.reprise.broker.engine.deliver.state.BacklogGenerations;
import io.reprise.broker.engine.deliver.state.DeliveryHorizon;
import io.reprise.broker.engine.deliver.statistics.DispatchCounters;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.traffic.Traffic;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.WaitReason;
import io.reprise.broker.model.work.Uninterruptibly;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The state that the parts of an {@link EndpointDispatch} share, and the monitor that guards it. Everything except the
 * settings and the backlog ranges is accessed only under this monitor, which is held briefly and never during I/O.
 * Changes that may make messages available must use {@link #change} or {@link #changeAndWakeAll}, which signal the
 * sessions after releasing the monitor.
 */
final class DispatchMonitor {
    private final DispatchContext context;
    private final Partitions partitions = new Partitions();
    private final DeliveryHorizon horizon = new DeliveryHorizon();
    private final Traffic traffic = new Traffic();
    private final BoundFlows flows = new BoundFlows(traffic);
    private final WaitingSessions waiting = new WaitingSessions();
    private final RemoteTurns turns = new RemoteTurns();
    private final VoidedDeliveries voided = new VoidedDeliveries();
    private final DispatchCounters counters = new DispatchCounters();
    private final RemovalRequests removalRequests = new RemovalRequests();
    private final FailureStreak streak = new FailureStreak();
    private final PauseGate pauseGate = new PauseGate(this);
    private final FailurePauses pauses = new FailurePauses();
    private final PausedBeans pausedBeans = new PausedBeans(this);
    private final EndpointRedo redo = new EndpointRedo(this);
    private final BacklogLoader loader = new BacklogLoader(this);
    private volatile MessageStateTable messages;
    private volatile EndpointConfig config;
    private volatile BacklogGenerations backlogs = BacklogGenerations.FIRST;

    DispatchMonitor(DispatchContext context, EndpointConfig config) {
        this.context = context;
        this.config = config;
        this.messages = new MessageStateTable(partitions, config.label());
        assignConsumers();
    }

    PauseGate pauseGate() {
        return pauseGate;
    }

    EndpointRedo redo() {
        return redo;
    }

    PausedBeans pausedBeans() {
        return pausedBeans;
    }

    Traffic traffic() {
        return traffic;
    }

    DispatchContext context() {
        return context;
    }

    /** Does not need the monitor. */
    EndpointConfig config() {
        return config;
    }

    /** Returns which backlog holds each message id. The commit thread updates it. Does not need the monitor. */
    BacklogGenerations backlogs() {
        return backlogs;
    }

    /** Returns the reference that identifies a message on this endpoint. Does not need the monitor. */
    AckRef ref(long msgId, int sizeBytes) {
        return new AckRef(config.id(), backlogs.generationOf(msgId), msgId, sizeBytes);
    }

    /** See {@link FreeMessages#hasPriorities}. Does not need the monitor. */
    boolean hasPriorities() {
        return messages.free().hasPriorities();
    }

    // ---- Methods that require the monitor ----

    MessageStateTable messages() {
        return messages;
    }

    BacklogLoader loader() {
        return loader;
    }

    Partitions partitions() {
        return partitions;
    }

    DeliveryHorizon horizon() {
        return horizon;
    }

    BoundFlows flows() {
        return flows;
    }

    WaitingSessions waiting() {
        return waiting;
    }

    RemoteTurns turns() {
        return turns;
    }

    VoidedDeliveries voided() {
        return voided;
    }

    DispatchCounters counters() {
        return counters;
    }

    RemovalRequests removalRequests() {
        return removalRequests;
    }

    FailureStreak streak() {
        return streak;
    }

    FailurePauses pauses() {
        return pauses;
    }

    void reconfigure(EndpointConfig changed) {
        config = changed;
        messages.soloAttempts().reconfigured();
    }

    /** Updates the mapping of message ids to backlogs from the endpoint's state. */
    void backlogs(EndpointState state) {
        backlogs = BacklogGenerations.of(state);
    }

    /** Clears the state of all messages, and restarts the selector scans. */
    void resetMessages() {
        loader.clear();
        partitions.endAllClaims();
        removalRequests.cancelAll("a replay replaced the backlog");
        streak.reset();
        pausedBeans.forgetMessages();
        messages = new MessageStateTable(partitions, config.label());
        messages.free().reassignPartitions();
        flows.all().stream()
                .map(EngineFlow::scan)
                .filter(Objects::nonNull)
                .forEach(scan -> messages.free().addScan(scan));
    }

    /** Chooses the active flow of an exclusive endpoint, or assigns the partitions. A paused bean gives way to other consumers. */
    void assignConsumers() {
        if (config.settings().accessType() == AccessType.EXCLUSIVE && pausedBeans.hasPaused()) {
            flows.demotePaused();
        }
        int count = config.settings().partitionCount();
        List<EngineFlow> all = count == 0 ? List.of() : flows.all();
        List<EngineFlow> willing = all.stream()
                .filter(flow -> flow.pausedUntilMillis() <= context.clock().millis())
                .toList();
        partitions.assign(count, willing.isEmpty() ? all : willing);
        messages.free().reassignPartitions();
    }

    /** Returns whether the delivery is from the message's current backlog. A replay's start or failure replaces the backlog. */
    boolean isCurrent(EngineDelivery delivery) {
        return isCurrent(delivery.ref());
    }

    /** Returns whether the reference names the backlog that now holds the message. */
    boolean isCurrent(AckRef ref) {
        return backlogs.generationOf(ref.msgId()) == ref.generation();
    }

    /** Keeps a delivery that a replay has voided from counting when its message is restored. */
    void withdrawVoided(EngineDelivery delivery) {
        if (voided.remove(delivery) && isCurrent(delivery)) {
            messages.withdrawAttempt(delivery.msgId(), delivery.deliveryCount());
        }
    }

    /** Whether groups or partitions restrict the order of delivery. */
    boolean hasKeyOrder() {
        return partitions.areUsed() || messages.groups().isUsed();
    }

    boolean isActive(EngineFlow flow) {
        return whyInactive(flow) == null;
    }

    private @Nullable WaitReason whyInactive(EngineFlow flow) {
        WaitReason reason = flows.whyInactive(flow, config.settings());
        return reason == null && partitions.areUsed() && !partitions.hasAny(flow) ? WaitReason.NO_PARTITION : reason;
    }

    /** Returns whether a session may take a message if one is available. */
    boolean mayTake(EngineSession session) {
        return !loader.isLoading() && waitReason(session) == null && !mustYield(session);
    }

    /** Selectors, partitions and a session's own groups decide by themselves who gets a message. */
    private boolean mustYield(EngineSession session) {
        return turns.isContested()
                && !redo.isActive()
                && !partitions.areUsed()
                && session.flow().scan() == null
                && turns.mustYield(
                        session,
                        (long) messages.free().size() + messages.buffers().size(),
                        other -> other.flow().scan() == null && waitReason(other) == null)
                && messages.groups().nextFor(session) == FreeMessages.NONE;
    }

    /**
     * Returns why a session may not take a message in its turn, or null. A session waits until its failed or returned
     * message is back on the endpoint. On an exclusive endpoint it also waits for the deliveries of other flows to end,
     * and for the outcome of slots whose deliveries are gone. Later messages would otherwise overtake them.
     */
    private @Nullable WaitReason waitReason(EngineSession session) {
        WaitReason reason = session.isEnded() ? WaitReason.CLOSED : endpointWaitReason();
        if (reason == null) {
            reason = flowWaitReason(session.flow());
        }
        return reason == null ? sessionWaitReason(session) : reason;
    }

    private @Nullable WaitReason endpointWaitReason() {
        if (redo.isStopped()) {
            return WaitReason.RECOVERY;
        }
        if (pauseGate.isClosed()) {
            return WaitReason.RESTORE_POINT;
        }
        return context.mayPresent().getAsBoolean() ? null : WaitReason.OWNERSHIP_UNCONFIRMED;
    }

    private @Nullable WaitReason flowWaitReason(EngineFlow flow) {
        WaitReason inactive = whyInactive(flow);
        if (inactive != null) {
            return inactive;
        }
        if (pauses.isPaused(flow) || awaitsRetry(flow)) {
            return WaitReason.FAILURE_BACKOFF;
        }
        return flow.hasCapacity(config.settings().maxDeliveredUnackedMsgsPerFlow())
                ? null
                : WaitReason.UNACKNOWLEDGED_LIMIT;
    }

    /** Whether the flow waits for a delayed message in order to keep its order. */
    boolean awaitsRetry(EngineFlow flow) {
        return !messages.retries().isEmpty() && keepsOrderDuringDelays(flow);
    }

    /** Several sessions or competing consumers have no order to keep, and partitions keep only that of each key. */
    boolean keepsOrderDuringDelays(EngineFlow flow) {
        EndpointSettings settings = config.settings();
        boolean hasOneOrder = settings.accessType() == AccessType.EXCLUSIVE
                ? flow.sessions().size() == 1
                : flow.isSerialBean() && !flows.compete(settings) && !partitions.areUsed();
        return hasOneOrder && settings.get(EndpointAttributes.REDELIVERY_DELAY_ORDER_ENABLED);
    }

    /** A failing bean looks for {@link UntriedFirst untried messages}, so its retries keep their turn until it has succeeded. */
    RetryTurn retryTurn(EngineFlow flow) {
        OutageRule rule = flow.outageRule();
        if (keepsOrderDuringDelays(flow) || redo.beansTakeTurns() || (rule != null && rule.keepsPlace())) {
            return RetryTurn.BY_POSITION;
        }
        return flow.isFailing() ? RetryTurn.YIELD : flow.retryShare().turn();
    }

    private @Nullable WaitReason sessionWaitReason(EngineSession session) {
        OutageRule rule = session.flow().outageRule();
        if (rule != null && rule.pause.blocks(session)) {
            return WaitReason.CONSUMER_PAUSED;
        }
        if (redo.blocks(session)) {
            return WaitReason.RECOVERY;
        }
        if (messages.soloAttempts().blocks(session)) {
            return WaitReason.SOLO_ATTEMPT;
        }
        if (messages.claims().mustReturnBefore(session)) {
            return WaitReason.MESSAGE_RETURNING;
        }
        boolean follows = config.settings().accessType() == AccessType.EXCLUSIVE
                && (messages.claims().isRunningElsewhere(session)
                        || messages.undeliverable().awaitsSlot());
        return follows ? WaitReason.PREVIOUS_CONSUMER : null;
    }

    /** Returns the reasons that apply to the endpoint, and the first that applies to each flow or else to its first session. */
    Set<WaitReason> waitReasons() {
        Set<WaitReason> reasons = EnumSet.noneOf(WaitReason.class);
        Optional.ofNullable(endpointWaitReason()).ifPresent(reasons::add);
        if (!config.settings().egressEnabled()) {
            reasons.add(WaitReason.EGRESS_DISABLED);
        }
        for (EngineFlow flow : flows.all()) {
            Optional.ofNullable(flowWaitReason(flow))
                    .or(() -> flow.sessions().stream().findFirst().map(this::sessionWaitReason))
                    .ifPresent(reasons::add);
        }
        return reasons;
    }

    /** Returns all waiting sessions if a message was returned, and otherwise one that can take a message. */
    List<EngineSession> sessionsToWake() {
        boolean pauseEnded = pauses.endObsolete(messages);
        if (messages.claims().takeWakeAllPending() || pauseEnded) {
            return waiting.signalAll();
        }
        if (waiting.isEmpty() || !messages.hasAny()) {
            return List.of();
        }
        EngineSession next = waiting.signalFirst(session -> messages.hasAnyFor(session) && mayTake(session));
        return next == null ? List.of() : List.of(next);
    }

    /** Wakes the threads in {@link #awaitSettled} if nothing is in flight. */
    private void notifyIfSettled() {
        if (messages.claims().isEmpty()) {
            notifyAll();
        }
    }

    // ---- Methods that any thread calls without holding the monitor ----

    /** Runs a change under the monitor, and then signals the affected sessions outside it. */
    void change(Runnable change) {
        List<EngineSession> toWake;
        List<RemovalRequest> reserved;
        synchronized (this) {
            change.run();
            reserved = removalRequests.reserveReturned(messages);
            notifyIfSettled();
            toWake = sessionsToWake();
        }
        toWake.forEach(EngineSession::signal);
        reserved.forEach(RemovalRequest::onReserved);
    }

    /** Like {@link #change}, and returns whether the change took effect. */
    boolean tryChange(BooleanSupplier change) {
        boolean[] changed = {false};
        change(() -> changed[0] = change.getAsBoolean());
        return changed[0];
    }

    /** Like {@link #change}, but signals all waiting sessions, as changes to several messages or sessions need. */
    void changeAndWakeAll(Runnable change) {
        List<EngineSession> sessions;
        List<RemovalRequest> reserved;
        synchronized (this) {
            change.run();
            reserved = removalRequests.reserveReturned(messages);
            notifyIfSettled();
            pauses.endObsolete(messages);
            sessions = waiting.signalAll();
        }
        sessions.forEach(EngineSession::signal);
        reserved.forEach(RemovalRequest::onReserved);
    }

    /** Waits uninterruptibly until nothing is in flight. Returns false if the deadline passes first. */
    synchronized boolean awaitSettled(long deadlineNanos) {
        return Uninterruptibly.awaitCondition(
                this, () -> messages.claims().isEmpty(), deadlineNanos - System.nanoTime());
    }
}
