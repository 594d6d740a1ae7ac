package io.reprise.broker.ra.core;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.DeliverySettler;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.ra.wire.Acceptances;
import io.reprise.broker.ra.wire.WireConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps a connection's requests in order: one that depends on earlier sends and acknowledgements waits until they are stored. */
final class RequestOrder {
    private static final long MAX_UNCONFIRMED_BYTES = 1 << 20;

    /** With the wait of the close, this stays below the client's default {@code callTimeout} of 30 s. */
    private static final long ACKNOWLEDGEMENT_WAIT_SECONDS = 20;

    private final WireConnection wire;
    private final PacketReader reader;
    private final List<Runnable> waiting = new ArrayList<>();
    private final Acceptances acceptances;
    private final DeliverySettler settler;

    /** Answers the acknowledgement for which the client waits. There is at most one, because reading pauses meanwhile. */
    private @Nullable Runnable acknowledgementAnswer;

    private int blockingCalls;
    private int pending;
    private long pendingBytes;
    private boolean full;

    RequestOrder(WireConnection wire, PacketReader reader, DeliverySettler settler) {
        this.wire = wire;
        this.reader = reader;
        this.settler = settler;
        this.acceptances = new Acceptances(settler, this::trackAcceptance);
    }

    Acceptances acceptances() {
        return acceptances;
    }

    /** Submits the acknowledgements so far. While a request waits for all outcomes, none of them may be deferred. */
    void flushAcceptances() {
        if (waiting.isEmpty()) {
            acceptances.flush();
        } else {
            acceptances.hurry();
        }
    }

    /** Disconnects if an acknowledgement was not stored. The message is requeued, marked as possibly seen. */
    private void trackAcceptance(PendingOutcome commit, Runnable whenStored) {
        track(commit, 0, failure -> {
            if (failure == null) {
                whenStored.run();
            } else {
                acknowledgementFailed(CoreErrors.text(failure));
            }
        });
    }

    private void acknowledgementFailed(String cause) {
        wire.disconnect(CloseReason.UNAVAILABLE, "An acknowledgement was not confirmed: " + cause);
    }

    /**
     * Stores an acknowledgement for which the client waits, and answers unless it is certainly not stored. A client's {@code receive}
     * drops the message if it gets no answer. With an unknown outcome, an answer risks a redelivery and silence risks a loss.
     */
    void acknowledge(WorkUnit unit, Runnable answer) {
        acknowledgementAnswer = answer;
        Future<?> limit = wire.channel()
                .eventLoop()
                .schedule(
                        () -> acknowledgementFailed("no outcome within " + ACKNOWLEDGEMENT_WAIT_SECONDS + " s"),
                        ACKNOWLEDGEMENT_WAIT_SECONDS,
                        TimeUnit.SECONDS);
        if (!unit.isEmpty()) {
            track(settler.submit(unit), 0, failure -> {
                if (failure != null) {
                    acknowledgementAnswer = failure.code() == ErrorCode.OUTCOME_UNKNOWN ? acknowledgementAnswer : null;
                    acknowledgementFailed(CoreErrors.text(failure));
                }
            });
        }
        afterAll(() -> {
            limit.cancel(false);
            answerAcknowledgement();
        });
    }

    void answerAcknowledgement() {
        Runnable answer = acknowledgementAnswer;
        acknowledgementAnswer = null;
        if (answer != null) {
            answer.run();
            wire.allowTimeToRead();
        }
    }

    /** Whether the engine has work of this connection whose outcome is not known yet. */
    boolean isBusy() {
        return pending > 0 || blockingCalls > 0 || !waiting.isEmpty();
    }

    WireConnection wire() {
        return wire;
    }

    /** Reports on the event loop why a commit failed, or null. Reading pauses while too much is unconfirmed. */
    void track(PendingOutcome commit, long bytes, Consumer<@Nullable BrokerException> then) {
        count(1, bytes);
        commit.whenSettled(wire::execute, outcome -> {
            try {
                then.accept(CoreErrors.failure(outcome));
            } finally {
                count(-1, -bytes);
                while (pending == 0 && !waiting.isEmpty()) {
                    waiting.remove(0).run();
                }
                wire.answered();
            }
        });
    }

    /** Makes later requests wait for a settlement whose failure needs no answer. */
    void track(PendingOutcome settlement) {
        track(settlement, 0, failure -> {});
    }

    private void count(int commits, long bytes) {
        pending += commits;
        pendingBytes += bytes;
        boolean wasFull = full;
        full = pendingBytes > MAX_UNCONFIRMED_BYTES
                || pending >= wire.context().settings().maxUnconfirmed();
        if (full && !wasFull) {
            reader.hold();
        } else if (wasFull && !full) {
            reader.resume();
        }
    }

    /** Runs an action when every tracked outcome is known, and reads no packets until then. */
    void afterAll(Runnable action) {
        acceptances.hurry();
        if (pending == 0) {
            action.run();
        } else {
            Runnable resume = hold();
            waiting.add(() -> {
                action.run();
                resume.run();
            });
        }
    }

    /** Reads no packets until the result is run. */
    Runnable hold() {
        reader.hold();
        return reader::resume;
    }

    /** Runs blocking work after the earlier packets have taken effect and before later ones are read. The callbacks run even after a close. */
    <T> void runBlocking(Supplier<T> work, Consumer<T> then, Consumer<BrokerException> refused) {
        Runnable resume = hold();
        afterAll(() -> {
            if (wire.isOpen()) {
                blockingCalls++;
                wire.runBlocking(
                        work,
                        result -> endCall(() -> then.accept(result), resume),
                        cause -> endCall(() -> refused.accept(cause), resume));
            } else {
                refused.accept(new BrokerException(ErrorCode.VPN_DOWN, "The connection has closed"));
            }
        });
    }

    private void endCall(Runnable callback, Runnable resume) {
        try {
            callback.run();
            resume.run();
        } finally {
            blockingCalls--;
            wire.answered();
        }
    }
}
