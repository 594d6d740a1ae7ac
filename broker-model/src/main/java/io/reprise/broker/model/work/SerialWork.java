package io.reprise.broker.model.work;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Runs a task on an executor whenever it is signalled, never concurrently with itself. Signals that arrive while it is
 * scheduled or running cause one more run. Thread-safe.
 */
public final class SerialWork {
    private enum State {
        IDLE,
        /** The task is scheduled or running. */
        BUSY,
        /** The task is scheduled or running, and must run once more afterwards. */
        BUSY_AGAIN
    }

    private final Executor executor;
    private final Runnable step;
    private final Runnable onRejected;
    private State state = State.IDLE;

    /**
     * Creates an idle instance. {@code step} runs again at the next signal even if it throws. {@code onRejected} runs
     * on the submitting thread if the executor rejects the task, which happens when the server is stopping.
     */
    public SerialWork(Executor executor, Runnable step, Runnable onRejected) {
        this.executor = executor;
        this.step = step;
        this.onRejected = onRejected;
    }

    /** Creates an instance that needs no action when the executor has stopped. */
    public SerialWork(Executor executor, Runnable step) {
        this(executor, step, () -> {});
    }

    /** Requests a run, and returns immediately. */
    public void signal() {
        if (begin()) {
            submitRun();
        }
    }

    /** Runs the task on the calling thread. If it is already scheduled or running, acts like {@link #signal}. */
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
        submitRun();
    }

    /** Submits one run. Repeated runs also go through the executor, so that other tasks get a turn. */
    private void submitRun() {
        try {
            executor.execute(this::run);
        } catch (RejectedExecutionException stopping) {
            becomeIdle();
            onRejected.run();
        } catch (Error noThread) {
            becomeIdle();
            throw noThread;
        }
    }

    private synchronized void becomeIdle() {
        state = State.IDLE;
    }
}
