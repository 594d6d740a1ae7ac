package io.reprise.broker.engine.live;

import io.reprise.broker.model.spi.memory.MemoryAccount;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.memory.MemoryUse;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts a VPN's retained messages and the queue of its {@link LiveLoop} against the memory budget. Used only by that
 * loop, unless a method says otherwise.
 */
final class LiveMemoryUsage {
    private final MemoryBudget budget;
    private final LiveState state;
    private final LongSupplier waitingBytes;
    private final LiveLoop loop;
    private final MemoryAccount queued;
    private final AtomicBoolean shrinking = new AtomicBoolean();
    private @Nullable MemoryAccount snapshots;
    private volatile long unwrittenBytes;
    private boolean closed;

    LiveMemoryUsage(MemoryBudget budget, LiveState state, LongSupplier waitingBytes, LiveLoop loop) {
        this.budget = budget;
        this.state = state;
        this.waitingBytes = waitingBytes;
        this.loop = loop;
        this.queued = budget.openQueued();
    }

    void update() {
        if (closed) {
            return;
        }
        SnapshotMemory memory = state.subjects().snapshots();
        unwrittenBytes = memory.unwrittenBytes();
        queued.set(waitingBytes.getAsLong() + unwrittenBytes);
        if (snapshots == null) {
            snapshots = budget.open(MemoryUse.CACHE, reason -> shrinkSoon());
        }
        snapshots.set(memory.cachedBytes());
    }

    /** Safe to call from any thread. */
    private void shrinkSoon() {
        if (shrinking.compareAndSet(false, true)) {
            loop.submit(() -> shrinkTo(state.subjects().snapshots().cachedBytes() / 2));
        }
    }

    private void shrinkTo(long targetBytes) {
        if (state.subjects().snapshots().shrinkTo(targetBytes)) {
            loop.submit(() -> shrinkTo(targetBytes));
        } else {
            shrinking.set(false);
        }
    }

    /**
     * Returns whether retained direct messages arrive so much faster than they are stored that new ones must be
     * discarded. Safe to call from any thread.
     */
    boolean hasTooManyUnwritten() {
        return unwrittenBytes > budget.limitBytes() / 16 && budget.isQueueShareUsed();
    }

    void close() {
        closed = true;
        queued.close();
        if (snapshots != null) {
            snapshots.close();
        }
    }
}
