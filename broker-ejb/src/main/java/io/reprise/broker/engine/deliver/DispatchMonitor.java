package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.failure.FailureStreak;
import io.reprise.broker.engine.deliver.order.FreeMessages;
import io.reprise.broker.engine.deliver.order.Partitions;
import io.reprise.broker.engine.deliver.state.BacklogGenerations;
import io.reprise.broker.engine.deliver.state.DeliveryHorizon;
import io.reprise.broker.engine.deliver.state.RemovalRequest;
import io.reprise.broker.engine.deliver.statistics.DispatchCounters;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.AckRef;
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
    private final SessionTurns turns;
    private final VoidedDeliveries voided = new VoidedDeliveries();
    private final DispatchCounters counters = new DispatchCounters();
    private final RemovalRequests removalRequests = new RemovalRequests();
    private final FailureStreak streak = new FailureStreak();
    private final RestorePointGate restorePointGate = new RestorePointGate(this);
    private final FailurePauses pauses = new FailurePauses();
    private final TakeRules rules = new TakeRules(this);
    private final BeanOutages outages;
    private final RedoOrder redo;
    private final BacklogLoader loader = new BacklogLoader(this);
    private volatile MessageStateTable messages;
    private volatile EndpointConfig config;
    private volatile BacklogGenerations backlogs = BacklogGenerations.FIRST;

    DispatchMonitor(DispatchContext context, EndpointConfig config) {
        this.context = context;
        this.config = config;
        EndpointAccess access = new EndpointAccess(this);
        this.outages = context.parts().outages().apply(access);
        this.redo = context.parts().redo().apply(access);
        this.turns = context.parts().turns().get();
        this.messages = new MessageStateTable(partitions, config.label());
        assignConsumers();
    }

    RestorePointGate restorePointGate() {
        return restorePointGate;
    }

    RedoOrder redo() {
        return redo;
    }

    BeanOutages outages() {
        return outages;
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

    TakeRules rules() {
        return rules;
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

    SessionTurns turns() {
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
    void backlogs(BacklogGenerations changed) {
        backlogs = changed;
    }

    /** Clears the state of all messages, and restarts the selector scans. */
    void resetMessages() {
        loader.clear();
        partitions.endAllClaims();
        removalRequests.cancelAll("a replay replaced the backlog");
        streak.reset();
        outages.forgetMessages();
        messages = new MessageStateTable(partitions, config.label());
        messages.free().reassignPartitions();
        flows.all().stream()
                .map(EngineFlow::scan)
                .filter(Objects::nonNull)
                .forEach(scan -> messages.free().addScan(scan));
    }

    /** Chooses the active flow of an exclusive endpoint, or assigns the partitions. A paused bean gives way to other consumers. */
    void assignConsumers() {
        if (config.settings().accessType() == AccessType.EXCLUSIVE && outages.hasPaused()) {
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
            messages.counts().withdraw(delivery.msgId(), delivery.deliveryCount());
        }
    }

    /** Returns all waiting sessions if a message was returned, and otherwise one that can take a message. */
    List<EngineSession> sessionsToWake() {
        boolean pauseEnded = pauses.endObsolete(messages);
        if (messages.claims().takeWakeAllPending() || pauseEnded) {
            return waiting.signalAll();
        }
        if (waiting.isEmpty() || !messages.chooser().hasAny()) {
            return List.of();
        }
        EngineSession next =
                waiting.signalFirst(session -> messages.chooser().hasAnyFor(session) && rules.mayTake(session));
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
