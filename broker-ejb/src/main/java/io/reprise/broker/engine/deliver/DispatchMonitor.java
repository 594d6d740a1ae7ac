package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.traffic.Traffic;
import io.reprise.broker.model.endpoint.AccessType;
import io.reprise.broker.model.work.Uninterruptibly;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;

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
    private volatile MessageStateTable messages;
    private volatile EndpointConfig config;
    private volatile BacklogGenerations backlogs = BacklogGenerations.FIRST;

    DispatchMonitor(DispatchContext context, EndpointConfig config) {
        this.context = context;
        this.config = config;
        this.messages = new MessageStateTable(partitions, config.label());
        assignPartitions();
    }

    PauseGate pauseGate() {
        return pauseGate;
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
    }

    /** Updates the mapping of message ids to backlogs from the endpoint's state. */
    void backlogs(EndpointState state) {
        backlogs = BacklogGenerations.of(state);
    }

    /** Clears the state of all messages, and restarts the selector scans. */
    void resetMessages() {
        partitions.endAllClaims();
        removalRequests.cancelAll("a replay replaced the backlog");
        streak.reset();
        messages = new MessageStateTable(partitions, config.label());
        messages.free().reassignPartitions();
        flows.all().stream()
                .map(EngineFlow::scan)
                .filter(Objects::nonNull)
                .forEach(scan -> messages.free().addScan(scan));
    }

    /** Assigns the partitions to the currently bound flows. */
    void assignPartitions() {
        int count = config.settings().partitionCount();
        partitions.assign(count, count == 0 ? List.of() : flows.all());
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

    boolean isActive(EngineFlow flow) {
        return flows.isActive(flow, config.settings()) && (!partitions.areUsed() || partitions.hasAny(flow));
    }

    /** Returns whether a session may take a message if one is available. */
    boolean mayTake(EngineSession session) {
        return isReady(session) && !mustYield(session);
    }

    /** Selectors, partitions and a session's own groups decide by themselves who gets a message. */
    private boolean mustYield(EngineSession session) {
        return turns.isContested()
                && !partitions.areUsed()
                && session.flow().scan() == null
                && turns.mustYield(
                        session,
                        (long) messages.free().size() + messages.buffers().size(),
                        other -> other.flow().scan() == null && isReady(other))
                && messages.groups().nextFor(session) == FreeMessages.NONE;
    }

    /**
     * Returns whether a session may take a message when it is its turn. A session waits until its failed or returned
     * message is back on the endpoint. On an exclusive endpoint it also waits for the deliveries of other flows to end,
     * and for the outcome of slots whose deliveries are gone. Later messages would otherwise overtake them.
     */
    private boolean isReady(EngineSession session) {
        return !session.isEnded()
                && !pauseGate.isClosed()
                && context.mayPresent().getAsBoolean()
                && isActive(session.flow())
                && !pauses.isPaused(session.flow())
                && !messages.soloAttempts().blocks(session)
                && session.flow().hasCapacity(config.settings().maxDeliveredUnackedMsgsPerFlow())
                && !messages.claims().mustReturnBefore(session)
                && !(config.settings().accessType() == AccessType.EXCLUSIVE
                        && (messages.claims().isRunningElsewhere(session)
                                || messages.undeliverable().awaitsSlot()));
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
