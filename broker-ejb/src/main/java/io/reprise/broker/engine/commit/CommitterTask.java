package io.reprise.broker.engine.commit;

/** A short read of state on the {@link Committer} thread, between two commits. It must not run application code. */
final class CommitterTask extends Operation {
    private final Runnable task;
    private final boolean reroutes;

    CommitterTask(Runnable task, long timeoutMillis) {
        this(task, false, timeoutMillis);
    }

    CommitterTask(Runnable task, boolean reroutes, long timeoutMillis) {
        super(timeoutMillis);
        this.task = task;
        this.reroutes = reroutes;
    }

    /** Whether it may change where messages go, like a change of the configuration. */
    boolean reroutes() {
        return reroutes;
    }

    void run() {
        task.run();
    }

    /** Never shares a commit with other operations. */
    @Override
    protected boolean decide(Draft draft) {
        return false;
    }
}
