package io.reprise.broker.model.work;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Work that is done by one thread at a time, whoever asks for it, on an executor's threads and not on the asker's. Asked for while it
 * runs, it runs once more. Thread-safe.
 */
public final class SerialWork {
    private enum State {
        /** Nobody has asked. */
        IDLE,
        /** It waits for a thread, or runs. */
        BUSY,
        /** It runs, and runs once more. */
        BUSY_AGAIN
    }

    private final Executor executor;
    private final Runnable step;
    private final Runnable refused;
    private State state = State.IDLE;

    /**
     * Work to do.
     *
     * @param step runs again at the next signal even if it throws
     * @param refused called by the asker if the executor takes nothing any more: the server is stopping
     */
    public SerialWork(Executor executor, Runnable step, Runnable refused) {
        this.executor = executor;
        this.step = step;
        this.refused = refused;
    }

    /** For work that needs no action when the executor has stopped. */
    public SerialWork(Executor executor, Runnable step) {
        this(executor, step, () -> {});
    }

    /** Asks for it. Returns at once. */
    public void signal() {
        if (begin()) {
            handOver();
        }
    }

    /** Runs it on the calling thread; if it is already scheduled or running, acts like {@link #signal}. */
    public void runHere() {
        if (begin()) {
            run();
        }
    }

    private synchronized boolean begin() {
        state = state == State.IDLE ? State.BUSY : State.BUSY_AGAIN;
        return state == State.BUSY;
    }

    private void run() {
        try {
            step.run();
        } finally {
            repeatIfSignalled();
        }
    }

    private void repeatIfSignalled() {
        synchronized (this) {
            if (state == State.BUSY) {
                state = State.IDLE;
                return;
            }
            state = State.BUSY;
        }
        handOver();
    }

    /** Again by the executor: others get their turn. */
    private void handOver() {
        try {
            executor.execute(this::run);
        } catch (RejectedExecutionException stopping) {
            becomeIdle();
            refused.run();
        } catch (Error noThread) {
            becomeIdle();
            throw noThread;
        }
    }

    private synchronized void becomeIdle() {
        state = State.IDLE;
    }
}
