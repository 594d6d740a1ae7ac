package io.reprise.broker.model.spi.memory;

import java.util.concurrent.Executor;

/**
 * What one buffer holds of the {@link MemoryBudget}, and for how long its client has made no progress. Thread-safe. Methods may be
 * called under the holder's lock unless they say otherwise.
 */
public final class MemoryAccount implements AutoCloseable {
    /** A client makes progress when it takes this much, or all that it has. */
    public static final long PROGRESS_BYTES = 64 * 1024;

    /** A delay that a busy broker may have caused counts this much less. */
    private static final int DOUBT_FACTOR = 50;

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

    /** Charges bytes. The caller should {@link #relieve} once it holds no lock. */
    public synchronized void add(long bytes) {
        if (!closed && bytes > 0) {
            fallBehind();
            ownBytes += bytes;
            budget.charge(use, bytes);
        }
    }

    /** Gives back bytes that the client has taken; at most what the account holds. */
    public synchronized void release(long bytes) {
        set(Math.max(0, ownBytes - bytes));
        progressed(bytes);
    }

    /** Sets the charge, apart from shared objects. A lower one does not count as progress. */
    public synchronized void set(long bytes) {
        if (bytes > ownBytes) {
            add(bytes - ownBytes);
        } else if (bytes < ownBytes) {
            budget.charge(use, bytes - ownBytes);
            ownBytes = bytes;
        }
    }

    /** Holds a shared object until {@link #drop}, which is due even after {@link #close}. */
    public synchronized void hold(SharedBytes shared) {
        fallBehind();
        sharedBytes += shared.bytes();
        if (shared.hold()) {
            budget.charge(use, shared.bytes());
        }
    }

    /** @param taken whether the client has taken the object, rather than lost it */
    public synchronized void drop(SharedBytes shared, boolean taken) {
        sharedBytes -= shared.bytes();
        if (shared.release()) {
            budget.charge(use, -shared.bytes());
        }
        if (taken) {
            progressed(shared.bytes());
        }
    }

    /** Notes that the client has taken bytes, whether or not they are still held. */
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

    /** Includes shared objects in full. */
    public synchronized long heldBytes() {
        return ownBytes + sharedBytes;
    }

    synchronized long behindNanos() {
        if (!behind) {
            return 0;
        }
        long nanos = budget.nanoTime() - behindSinceNanos;
        return Math.max(1, holder.isClientAtFault() ? nanos : nanos / DOUBT_FACTOR);
    }

    /** The bytes held, times the time without progress. The slowest client has the highest value. */
    public synchronized double slowness() {
        return (double) heldBytes() * behindNanos();
    }

    /**
     * Whether the holder may fetch or encode another message now.
     *
     * @param retry runs later after a false, once however often it was passed; must not block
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

    /** Sheds if the budget is exceeded. The caller must hold no lock, because any holder may be called. */
    public void relieve() {
        budget.relieve();
    }

    /** Like {@link #relieve}, but calls only caches. */
    public void shrinkCaches() {
        budget.shrinkCaches();
    }

    /** Sheds this holder, and counts that. The caller must hold no lock. */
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

    /** Gives everything back except shared objects. Later charges are ignored. */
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
