package io.reprise.broker.ra.core;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.consumer.DeliverySettler;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.ra.wire.Acceptances;
import io.reprise.broker.ra.wire.WireConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Keeps a connection's requests in order: one that depends on earlier sends and acknowledgements waits until they are stored. */
final class RequestOrder {
    private static final long MAX_UNCONFIRMED_BYTES = 1 << 20;

    private final WireConnection wire;
    private final PacketReader reader;
    private final List<Runnable> waiting = new ArrayList<>();
    private final Acceptances acceptances;
    private int pending;
    private long pendingBytes;
    private boolean full;

    RequestOrder(WireConnection wire, PacketReader reader, DeliverySettler settler) {
        this.wire = wire;
        this.reader = reader;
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
                wire.disconnect(
                        CloseReason.UNAVAILABLE, "An acknowledgement was not stored: " + CoreErrors.text(failure));
            }
        });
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
                wire.runBlocking(
                        work,
                        result -> {
                            then.accept(result);
                            resume.run();
                        },
                        cause -> {
                            refused.accept(cause);
                            resume.run();
                        });
            } else {
                refused.accept(new BrokerException(ErrorCode.VPN_DOWN, "The connection has closed"));
            }
        });
    }
}
