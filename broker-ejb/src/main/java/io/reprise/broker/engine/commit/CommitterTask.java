package io.reprise.broker.engine.commit;

/** A short read of state on the {@link Committer} thread, between two commits. It must not run application code. */
final class CommitterTask extends Operation {
    private final Runnable task;

    CommitterTask(Runnable task, long timeoutMillis) {
        super(timeoutMillis);
        this.task = task;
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
