package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.order.HiddenCopies;
import io.reprise.broker.engine.deliver.state.BacklogGenerations;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * What the {@link DispatchParts} may ask of an endpoint's dispatch, and change in it. The collections of messages stay private to this
 * package.
 */
public final class EndpointAccess {
    private final DispatchMonitor monitor;

    EndpointAccess(DispatchMonitor monitor) {
        this.monitor = monitor;
    }

    // ---- For any thread ----

    /** Returns the dispatch monitor. A change that may make a message available must use {@link #change} instead. */
    public Object lock() {
        return monitor;
    }

    /** See {@link DispatchMonitor#change}. */
    public void change(Runnable change) {
        monitor.change(change);
    }

    /** See {@link DispatchMonitor#changeAndWakeAll}. */
    public void changeAndWakeAll(Runnable change) {
        monitor.changeAndWakeAll(change);
    }

    public EndpointConfig config() {
        return monitor.config();
    }

    public DispatchContext context() {
        return monitor.context();
    }

    public BacklogGenerations backlogs() {
        return monitor.backlogs();
    }

    public RedoOrder redo() {
        return monitor.redo();
    }

    // ---- Consumers. These methods and all that follow require the lock ----

    public List<EngineFlow> flows() {
        return monitor.flows().all();
    }

    public boolean isActive(EngineFlow flow) {
        return monitor.rules().isActive(flow);
    }

    public boolean mayTake(EngineSession session) {
        return monitor.rules().mayTake(session);
    }

    public boolean keepsOrderDuringDelays(EngineFlow flow) {
        return monitor.rules().keepsOrderDuringDelays(flow);
    }

    /** Chooses the active flows again, and lets all sessions look for messages when the current {@link #change} ends. */
    public void reassignConsumers() {
        monitor.assignConsumers();
        wakeAll();
    }

    public void wakeAll() {
        messages().claims().wakeAll();
    }

    /** Records that a signalled session is looking for a message. */
    public void clearSignal(EngineSession session) {
        monitor.waiting().clearSignal(session);
    }

    public Optional<String> describeUnfinishedCommit() {
        return monitor.flows().describeUnfinishedCommit();
    }

    // ---- Deliveries ----

    /** Returns the message's running delivery, also in a prepared transaction. */
    public @Nullable EngineDelivery deliveryOf(long msgId) {
        return messages().claims().deliveryOf(msgId);
    }

    public boolean isPrepared(EngineDelivery delivery) {
        return messages().claims().preparedBy(delivery.session()).contains(delivery.msgId());
    }

    /** Tests the session and the message id of each claim. */
    public boolean anyClaimMatches(BiPredicate<EngineSession, Long> condition) {
        return messages().claims().anyMatches(condition);
    }

    public ConsumerTrouble.Suspect describeSuspect(long msgId, int attempts) {
        return ConsumerTrouble.Suspect.of(messages(), msgId, attempts, false);
    }

    // ---- Waiting messages ----

    public boolean hasAnyFor(EngineSession session) {
        return messages().chooser().hasAnyFor(session);
    }

    /** Whether groups or partitions restrict the order of delivery. */
    public boolean hasKeyOrder() {
        return monitor.partitions().areUsed() || messages().groups().isUsed();
    }

    /** Whether another message of its group or partition key waits for it. */
    public boolean holdsUpKey(long msgId) {
        return messages().holdsUpKey(msgId);
    }

    public void releasePrefetched(EngineFlow flow) {
        messages().buffers().releaseAll(flow);
    }

    /** Visits the free messages from the newest, until the visitor returns false. */
    public void visitFromNewest(LongPredicate visitor) {
        messages().free().visitFromNewest(visitor);
    }

    /** Gives up a session's claim, and hides the message until {@link #unskip}. Returns false if the session has no such claim. */
    public boolean skip(EngineSession session, long msgId) {
        boolean claimed = messages().claims().isClaimedBy(session, msgId);
        if (claimed) {
            messages().skip(msgId);
        }
        return claimed;
    }

    public void unskip(long msgId) {
        messages().free().unskip(msgId);
    }

    /** Returns the copies of a replay that are offered in the order of their consumption. */
    public HiddenCopies copies() {
        return messages().free().hiddenCopies();
    }

    /** Moves a copy within its group or partition key, after its order has changed. */
    public void updateRank(long copyMsgId) {
        messages().groups().updateRank(copyMsgId);
        messages().blockedKeys().updateRank(copyMsgId);
    }

    private MessageStateTable messages() {
        return monitor.messages();
    }
}
