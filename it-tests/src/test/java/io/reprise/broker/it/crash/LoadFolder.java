package io.reprise.broker.it.crash;

import java.nio.file.Path;

/**
 * The folder whose files survive kills. It holds the acknowledgement records and the requests to interrupt a
 * transaction.
 */
final class LoadFolder {

    /** The system property that names the folder, in both the test process and the server. */
    static final String PROPERTY = "crash.folder";

    private LoadFolder() {}

    static Path path() {
        return Path.of(System.getProperty(PROPERTY));
    }

    /** While this file exists, a message that requests a crash halts the server during its transaction. */
    static Path armed() {
        return path().resolve("armed");
    }

    /** Asks for one transaction to block in the given phase until the server is killed. */
    static Path stallRequest(CrashPoint.CommitPhase phase) {
        return path().resolve("stall-" + phase);
    }

    /** Exists once a transaction of the process has stalled at the named crash point. */
    static Path stalled(long pid, String name) {
        return path().resolve("stalled-" + pid + "-" + name);
    }

    /** Asks a node to suspend one transaction in the given phase. */
    static Path holdRequest(String node, CrashPoint.CommitPhase phase) {
        return path().resolve("hold-" + node + "-" + phase);
    }

    /** Exists while a transaction is suspended. Deleting it lets the transaction continue. */
    static Path held() {
        return path().resolve("held");
    }

    /** Once this file exists, the bean that receives the replay stops pausing after each message. */
    static Path finishing() {
        return path().resolve("finishing");
    }

    /** Holds the files in which beans record each message that they receive. */
    static Path presented() {
        return path().resolve("presented");
    }

    /** Holds the branches that {@link CrashPoint} has prepared. */
    static Path prepared() {
        return path().resolve("prepared");
    }
}
