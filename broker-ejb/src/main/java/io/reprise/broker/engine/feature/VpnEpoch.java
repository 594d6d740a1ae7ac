package io.reprise.broker.engine.feature;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.live.LiveEngine;
import io.reprise.broker.engine.maintenance.BackgroundTask;
import java.time.InstantSource;
import java.util.concurrent.Executor;

/** One ownership epoch of a VPN: the time from a takeover until this server stops serving it. Thread-safe. */
public interface VpnEpoch {
    VpnCore core();

    LiveEngine live();

    AccessRevoker accessRevoker();

    /** Returns the clock for time-outs. Unlike the core's clock, a test cannot advance it. */
    InstantSource realTime();

    /** Returns why the database cannot be used; empty if it can. */
    String databaseFault();

    /** Returns the VPN's half of every replication group message id. */
    long originBits();

    /** Returns a feature's state that recovery created before the VPN accepted changes. */
    <T> T state(Class<T> type);

    /** Sends the request to all nodes, and lists their applications. Blocks. */
    NodeApplications.Answers applications(NodeApplications.Request request);

    /** Returns the executor for work that may block on the database. An {@code Error} in it makes the VPN recover. */
    Executor background();

    /** Runs a task periodically, until the epoch ends or the returned action is run. */
    Runnable schedule(String name, BackgroundTask task);

    /** Runs each periodic task once, on the calling thread. */
    void runBackgroundTasks();

    /** Ends the epoch without waiting for its consumers. The VPN is then recovered from its log. */
    void restart();
}
