package io.reprise.broker.it.crash;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Tells the publishers when to stop. */
@ApplicationScoped
public class LoadSwitch {

    private volatile CountDownLatch stopped = new CountDownLatch(1);

    void on() {
        stopped = new CountDownLatch(1);
    }

    void off() {
        stopped.countDown();
    }

    boolean isOff() {
        return stopped.getCount() == 0;
    }

    /** Waits until the switch is off or the timeout expires. Publishers use this to pause between sends. */
    void awaitOff(long timeoutMillis) throws InterruptedException {
        stopped.await(timeoutMillis, TimeUnit.MILLISECONDS);
    }
}
