package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.deliver.state.RemovalRequest;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.ActionOutcome;
import io.reprise.broker.model.management.MessageAction;
import io.reprise.broker.model.work.Uninterruptibly;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/** An action on one message, which may have to wait for the running attempt. A failure after the caller has left is logged. Thread-safe. */
final class PendingAction implements RemovalRequest {
    private static final System.Logger LOG = SafeLogger.of(PendingAction.class);

    private final MessageAction action;
    private final String subject;
    private final Supplier<ActionOutcome> removal;
    private final Executor background;
    private final CompletableFuture<ActionOutcome> outcome = new CompletableFuture<>();

    /**
     * @param subject names the message in errors
     * @param removal removes or restores the reserved message, and blocks until that is stored
     */
    PendingAction(MessageAction action, String subject, Supplier<ActionOutcome> removal, Executor background) {
        this.action = action;
        this.subject = subject;
        this.removal = removal;
        this.background = background;
    }

    @Override
    public MessageAction action() {
        return action;
    }

    /** The committer may be the caller, and must never add to its own queue [LOG.md L5]. */
    @Override
    public void onReserved() {
        try {
            background.execute(this::run);
        } catch (RejectedExecutionException stopping) {
            onCancelled("the server is stopping");
        }
    }

    void run() {
        try {
            outcome.complete(removal.get());
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    @Override
    public void onGone() {
        outcome.complete(ActionOutcome.GONE);
    }

    @Override
    public void onCancelled(String reason) {
        fail(new BrokerException(
                ErrorCode.NOT_ALLOWED, "action " + action.text() + " on " + subject + " was cancelled: " + reason));
    }

    private void fail(RuntimeException cause) {
        if (!outcome.completeExceptionally(cause)) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "Pending action {0} on {1} failed: {2}",
                    action.text(),
                    subject,
                    cause.getMessage());
        }
    }

    /** Returns the outcome, or {@code PENDING} at the deadline, which is a {@link System#nanoTime}. Throws the action's failure. */
    ActionOutcome await(long deadlineNanos) {
        Uninterruptibly.awaitDone(outcome, deadlineNanos - System.nanoTime());
        outcome.complete(ActionOutcome.PENDING);
        try {
            return outcome.join();
        } catch (CompletionException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : failed;
        }
    }
}
