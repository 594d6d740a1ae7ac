package io.reprise.broker.it.run;

import io.reprise.broker.it.suite.RepriseClient;
import java.io.PrintStream;
import java.util.Map;
import java.util.Optional;

/** Enables the replay log before anything is published. The log keeps its messages between runs. */
record ReplayLogStep(RepriseClient client, PrintStream out) {

    private static final String NAME = "demonstration";

    /** Enough for about ten runs, after which the oldest messages are trimmed. */
    private static final int QUOTA_MB = 20;

    /** Creates the log, or enables the VPN's existing one, for all topics. */
    void enable() {
        Optional<String> existing = client.replayLog();
        if (existing.isPresent()) {
            client.changeReplayLog(
                    existing.get(), Map.of("ingressEnabled", true, "egressEnabled", true, "topicFilterEnabled", false));
            out.println(
                    "Replay log: '" + existing.get() + "' is enabled; messages from earlier runs will be replayed too");
        } else {
            client.createReplayLog(NAME, Map.of("maxSpoolUsage", QUOTA_MB));
            out.println("Replay log: '" + NAME + "' created with a quota of " + QUOTA_MB + " MB");
        }
    }
}
