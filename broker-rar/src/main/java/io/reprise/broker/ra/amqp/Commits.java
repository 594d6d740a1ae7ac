package io.reprise.broker.ra.amqp;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.consumer.DeliverySettler;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.ra.wire.Acceptances;
import io.reprise.broker.ra.wire.WireConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Tracks a connection's publishes and settlements until the engine reports their outcomes. */
final class Commits {
    /** Link credit limits only the number of messages, so reading also pauses above this many bytes. */
    private static final long MAX_UNCONFIRMED_BYTES = 1 << 20;

    private final WireConnection wire;
    private final FrameReader reader;
    private final List<Runnable> waiting = new ArrayList<>();
    private final Acceptances acceptances;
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
