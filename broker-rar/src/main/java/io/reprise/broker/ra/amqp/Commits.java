package io.reprise.broker.ra.amqp;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.consumer.DeliverySettler;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.ra.wire.Acceptances;
import io.reprise.broker.ra.wire.WireConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/** Tracks a connection's publishes and settlements until the engine reports their outcomes. */
final class Commits {
    /** Link credit limits only the number of messages, so reading also pauses above this many bytes. */
    private static final long MAX_UNCONFIRMED_BYTES = 1 << 20;

    private final WireConnection wire;
    private final FrameReader reader;
    private final List<Runnable> waiting = new ArrayList<>();
    private final Acceptances acceptances;
    private final UnansweredSends unanswered = new UnansweredSends(System::nanoTime);
    private int pending;
    private long pendingBytes;

    Commits(WireConnection wire, FrameReader reader, DeliverySettler settler) {
        this.wire = wire;
        this.reader = reader;
        this.acceptances = new Acceptances(settler, this::trackAcceptance);
    }

    Acceptances acceptances() {
        return acceptances;
    }

    boolean isPending() {
        return pending > 0 || !acceptances.isEmpty();
    }

    private void trackAcceptance(PendingOutcome commit, Runnable whenStored) {
        track(commit, 0, outcome -> {
            requireAcknowledged(outcome);
            if (outcome instanceof CommitOutcome.Stored) {
                whenStored.run();
            }
        });
    }

    /** Disconnects if an acceptance was not stored, as AMQP cannot refuse one. The message is requeued, marked as possibly seen. */
    void requireAcknowledged(CommitOutcome outcome) {
        if (outcome instanceof CommitOutcome.Rejected rejected) {
            wire.disconnect(CloseReason.UNAVAILABLE, "An acknowledgement was not stored: " + rejected.text());
        }
    }

    /** Reports an outcome on the event loop. An unknown outcome closes the connection instead, leaving the transfer unsettled. */
    void track(PendingOutcome commit, long bytes, Consumer<CommitOutcome> then) {
        pending++;
        addBytes(bytes);
        commit.whenSettled(wire::execute, outcome -> {
            addBytes(-bytes);
            try {
                report(outcome, then);
            } finally {
                pending--;
                while (pending == 0 && !waiting.isEmpty()) {
                    waiting.remove(0).run();
                }
                wire.answered();
            }
        });
    }

    private void report(CommitOutcome outcome, Consumer<CommitOutcome> then) {
        if (outcome instanceof CommitOutcome.Unknown unknown) {
            wire.disconnect(CloseReason.UNAVAILABLE, ErrorCode.OUTCOME_UNKNOWN.slug() + ": " + unknown.text());
        } else if (outcome instanceof CommitOutcome.Rejected rejected && AmqpErrors.endsConnection(rejected.code())) {
            wire.disconnect(CloseReason.UNAVAILABLE, rejected.text());
        } else {
            then.accept(outcome);
        }
    }

    private void addBytes(long bytes) {
        boolean wasFull = pendingBytes > MAX_UNCONFIRMED_BYTES;
        pendingBytes += bytes;
        boolean full = pendingBytes > MAX_UNCONFIRMED_BYTES;
        if (full && !wasFull) {
            reader.hold();
        } else if (wasFull && !full) {
            reader.resume();
        }
    }

    /** Like {@link #track}, for a non-persistent send. Its client does not wait for the outcome, and may poll for the message at once. */
    void trackUnawaited(TopicName destination, PendingOutcome commit, long bytes, Consumer<CommitOutcome> then) {
        UnansweredSends.Send send = unanswered.add(destination, commit);
        track(commit, bytes, outcome -> {
            unanswered.remove(send);
            then.accept(outcome);
        });
    }

    /** Runs an action once the engine has answered the non-persistent sends so far to the wanted destinations, or has taken too long. Reading goes on. */
    void afterUnawaitedSends(
            Function<TopicName, CompletableFuture<Boolean>> isWanted, Duration maxWait, Runnable action) {
        long leftNanos = unanswered.leftNanos(maxWait);
        CompletableFuture<?> answered = leftNanos == 0 ? null : unanswered.answered(isWanted);
        if (answered == null || answered.isDone()) {
            action.run();
            return;
        }
        Future<?> limit = wire.channel().eventLoop().schedule(action, leftNanos, TimeUnit.NANOSECONDS);
        var unused = answered.thenRun(() -> wire.execute(() -> {
            if (limit.cancel(false)) {
                action.run();
            }
        }));
    }

    /** Runs an action when every tracked outcome is known, and reads no frames until then. */
    void afterAll(Runnable action) {
        acceptances.hurry();
        if (pending == 0) {
            action.run();
        } else {
            reader.hold();
            waiting.add(() -> {
                action.run();
                reader.resume();
            });
        }
    }
}
