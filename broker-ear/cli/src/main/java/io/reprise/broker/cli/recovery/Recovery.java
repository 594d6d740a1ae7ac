package io.reprise.broker.cli.recovery;

import java.time.Duration;

/** The steps of a recovery, each for all of an application's endpoints. */
interface Recovery {

    RecoveryPlan plan();

    /** Stops delivery until {@link #redo}, also across a failover. */
    void stop();

    /** Takes up a recovery whose database has been restored. Fails if delivery was not stopped meanwhile. */
    void continueStopped();

    void awaitDrained(Duration limit) throws InterruptedException;

    /** Can be repeated after a failure. */
    void redo();

    /** Prints the result, and fails if work of the plan was not redone. */
    void report(RecoveryPlan plan, boolean wait) throws InterruptedException;
}
