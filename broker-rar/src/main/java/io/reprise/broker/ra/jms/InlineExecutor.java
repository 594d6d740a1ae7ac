package io.reprise.broker.ra.jms;

import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs tasks on the calling thread and never starts one. The client library requires this superclass. */
final class InlineExecutor extends ThreadPoolExecutor {
    InlineExecutor() {
        super(0, 1, 0, TimeUnit.SECONDS, new SynchronousQueue<>());
    }

    @Override
    public void execute(Runnable task) {
        task.run();
    }
}
