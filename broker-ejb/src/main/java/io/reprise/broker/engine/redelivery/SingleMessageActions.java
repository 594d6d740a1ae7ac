package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.CopyOperation;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.selector.Selector;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ActionCounts;
import io.reprise.broker.model.management.ActionOutcome;
import io.reprise.broker.model.management.MessageAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Deletes, dead-letters or moves messages one by one, even while they are being redelivered. Not thread-safe. */
record SingleMessageActions(VpnCore core, EndpointDispatch dispatch, Executor background, ActionRange range) {
    /** The most messages in flight that one bulk action takes. */
    private static final int MAX_IN_FLIGHT = 100;

    ActionOutcome act(long msgId, MessageAction action, Duration wait) {
        return request(msgId, action).await(System.nanoTime() + wait.toNanos());
    }

    ActionCounts actOnAll(@Nullable Selector selector, MessageAction action, Duration wait) {
        long lastMsgId = core.callOnCommitter(VpnState::lastMsgId);
        long done = actOnAvailable(selector, action);
        List<PendingAction> requests = new ArrayList<>();
        for (long msgId : bulk().failedBefore(selector, lastMsgId, MAX_IN_FLIGHT)) {
            addUnlessRefused(requests, () -> request(msgId, action));
        }
        long deadlineNanos = System.nanoTime() + wait.toNanos();
        List<ActionOutcome> outcomes = new ArrayList<>();
        requests.forEach(request -> addUnlessRefused(outcomes, () -> request.await(deadlineNanos)));
        return new ActionCounts(
                done + Collections.frequency(outcomes, ActionOutcome.DONE),
                Collections.frequency(outcomes, ActionOutcome.PENDING));
    }

    private long actOnAvailable(@Nullable Selector selector, MessageAction action) {
        if (action instanceof MessageAction.Move) {
            throw BrokerException.refused(
                    ErrorCode.NOT_SUPPORTED, "action on several messages", action.text(), "delete, deadLetter");
        }
        if (action instanceof MessageAction.DeadLetter) {
            return bulk().deadLetter(selector);
        }
        return bulk().purge(selector);
    }

    /** A bulk action skips a message that has left or cannot be moved. */
    private static <T> void addUnlessRefused(List<T> results, Supplier<T> step) {
        try {
            results.add(step.get());
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.NOT_FOUND && e.code() != ErrorCode.NOT_ALLOWED) {
                throw e;
            }
        }
    }

    private PendingAction request(long msgId, MessageAction action) {
        Runnable removal = prepare(msgId, action);
        PendingAction pending = new PendingAction(
                action,
                "message " + msgId + " on " + dispatch.config().label(),
                () -> runIfReserved(msgId, removal),
                background);
        switch (dispatch.reservations().request(msgId, pending)) {
            case RESERVED -> pending.run();
            case ABSENT -> pending.onGone();
            case REFUSED -> pending.onCancelled("too many actions are pending on the endpoint");
            case WAITING -> {}
        }
        return pending;
    }

    private ActionOutcome runIfReserved(long msgId, Runnable removal) {
        if (!dispatch.reservations().isReserved(msgId)) {
            return ActionOutcome.GONE;
        }
        removal.run();
        return ActionOutcome.DONE;
    }

    /** Checks what can be checked before the attempt ends, and returns the removal of the reserved message. */
    private Runnable prepare(long msgId, MessageAction action) {
        MessageActions bulk = bulk();
        if (action instanceof MessageAction.Delete) {
            bulk.requirePresent(msgId);
            return () -> bulk.delete(List.of(msgId));
        }
        MessageSlot slot = bulk.requireReadable(msgId);
        if (action instanceof MessageAction.Move move) {
            EndpointConfig target = requireOtherQueue(msgId, move.queueName());
            return () -> move(slot, target);
        }
        EndpointConfig target =
                requireOtherQueue(msgId, bulk.requireDeadMessageQueue().text());
        if (!slot.dmqEligible() && dispatch.config().settings().respectDmqEligibleEnabled()) {
            throw bulk.notAllowed(msgId, "is not eligible for a dead message queue; allowed: delete, move");
        }
        return () -> deadLetter(slot, target);
    }

    private EndpointConfig requireOtherQueue(long msgId, String name) {
        EndpointConfig target = core.endpoint(EndpointKind.QUEUE, name);
        if (target.id() == dispatch.config().id()) {
            throw bulk().notAllowed(msgId, "is already on the target queue; allowed: another queue");
        }
        return target;
    }

    private void deadLetter(MessageSlot slot, EndpointConfig target) {
        int moved = core.offer(new DeadLetterOperation(dispatch, List.of(slot), DeathReason.ADMIN, core))
                .await()
                .orThrow()
                .messages();
        if (moved == 0) {
            bulk().requirePresent(slot.msgId());
            throw bulk().notAllowed(
                            slot.msgId(),
                            "cannot be dead-lettered: " + target.label()
                                    + " is full, disabled, or limited to smaller messages");
        }
    }

    private void move(MessageSlot slot, EndpointConfig target) {
        CopyOperation move;
        try {
            move = CopyOperation.move(core, slot, dispatch, target.id());
        } catch (RuntimeException unreadable) {
            dispatch.reservations().restore(List.of(slot.msgId()));
            throw unreadable;
        }
        core.offer(move).await().orThrow();
    }

    private MessageActions bulk() {
        return new MessageActions(core, dispatch.config(), dispatch, range);
    }
}
