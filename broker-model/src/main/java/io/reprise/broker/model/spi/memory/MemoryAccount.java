package io.reprise.broker.model.spi.memory;

import java.util.concurrent.Executor;

/**
 * Tracks one buffer's share of the {@link MemoryBudget}, and how long its client has made no progress. Thread-safe.
 * Methods may be called under the lock of the buffer's owner (the {@link MemoryHolder}) unless they say otherwise.
 */
public final class MemoryAccount implements AutoCloseable {
    /** A client makes progress when it consumes this many bytes, or empties its buffer. */
    public static final long PROGRESS_BYTES = 64 * 1024;

    /** Time without progress is divided by this factor if a busy broker, rather than the client, may be the cause. */
    private static final int BROKER_DELAY_DIVISOR = 50;

    private final MemoryBudget budget;
    private final MemoryUse use;
    private final MemoryHolder holder;
    private long ownBytes;
    private long sharedBytes;
    private long takenBytes;
    private long behindSinceNanos;
    private boolean behind;
    private volatile boolean closed;

    MemoryAccount(MemoryBudget budget, MemoryUse use, MemoryHolder holder) {
        this.budget = budget;
        this.use = use;
        this.holder = holder;
    }

    /** Counts bytes against the budget. The caller should {@link #relieve} once it holds no lock. */
    public synchronized void add(long bytes) {
        if (!closed && bytes > 0) {
            fallBehind();
            ownBytes += bytes;
            budget.charge(use, bytes);
        }
    }

    /** Releases bytes that the client has consumed, up to the amount that this account holds. */
    public synchronized void release(long bytes) {
        set(Math.max(0, ownBytes - bytes));
        progressed(bytes);
    }

    /** Sets the bytes held, excluding shared objects. Lowering them does not count as progress. */
    public synchronized void set(long bytes) {
        if (bytes > ownBytes) {
            add(bytes - ownBytes);
        } else if (bytes < ownBytes) {
            budget.charge(use, bytes - ownBytes);
            ownBytes = bytes;
        }
    }

    /** Counts an object shared with other accounts until {@link #drop}, which must be called even after {@link #close}. */
    public synchronized void hold(SharedBytes shared) {
        fallBehind();
        sharedBytes += shared.bytes();
        if (shared.hold()) {
            budget.charge(use, shared.bytes());
        }
    }

    /**
     * @param taken whether the client consumed the object; false if it was discarded
     */
    public synchronized void drop(SharedBytes shared, boolean taken) {
        sharedBytes -= shared.bytes();
        if (shared.release()) {
            budget.charge(use, -shared.bytes());
        }
        if (taken) {
            progressed(shared.bytes());
        }
    }

    /** Records that the client has consumed bytes, whether or not this account still holds them. */
    public synchronized void progressed(long bytes) {
        takenBytes += bytes;
        if (takenBytes >= PROGRESS_BYTES || heldBytes() == 0) {
            behind = false;
            if (heldBytes() > 0) {
                fallBehind();
            }
        }
    }

    private void fallBehind() {
        if (!behind) {
            behind = true;
            behindSinceNanos = budget.nanoTime();
            takenBytes = 0;
        }
    }

    /** Returns the bytes held, counting shared objects in full. */
    public synchronized long heldBytes() {
        return ownBytes + sharedBytes;
    }

    synchronized long behindNanos() {
        if (!behind) {
            return 0;
        }
        long nanos = budget.nanoTime() - behindSinceNanos;
        return Math.max(1, holder.isClientAtFault() ? nanos : nanos / BROKER_DELAY_DIVISOR);
    }

    /** Returns the bytes held multiplied by the time without progress. The slowest client has the highest value. */
    public synchronized double slowness() {
        return (double) heldBytes() * behindNanos();
    }

    /**
     * Returns whether the holder may fetch or encode another message now.
     *
     * @param retry runs later if the result is false, only once even if it was passed repeatedly; must not block
     */
    public boolean hasRoom(Runnable retry) {
        return budget.gate(use).admit(this, retry);
    }

    /** Returns an executor whose tasks wait, without a thread, until {@link #hasRoom}. */
    public Executor whenRoom(Executor executor) {
        return new Executor() {
            @Override
            public void execute(Runnable task) {
                executor.execute(() -> {
                    if (hasRoom(() -> execute(task))) {
                        task.run();
                    }
                });
            }
        };
    }

    /** Frees memory if the budget is exceeded. The caller must hold no lock, because any holder may be called. */
    public void relieve() {
        budget.relieve();
    }

    /** Like {@link #relieve}, but calls only caches. */
    public void shrinkCaches() {
        budget.shrinkCaches();
    }

    /** Disconnects the client or shrinks the cache, to free memory. Disconnects are counted. The caller must hold no lock. */
    public void shed(String reason) {
        if (use == MemoryUse.CACHE) {
            holder.shed(reason);
        } else if (markClosed()) {
            budget.countShedClient(use);
            holder.shed(reason);
        }
    }

    int dropDirect() {
        return holder.dropDirect();
    }

    MemoryUse use() {
        return use;
    }

    boolean isClosed() {
        return closed;
    }

    /** Releases all bytes except shared objects. Later additions are ignored. */
    @Override
    public void close() {
        markClosed();
    }

    private synchronized boolean markClosed() {
        if (closed) {
            return false;
        }
        set(0);
        closed = true;
        budget.forget(this);
        return true;
    }
}
