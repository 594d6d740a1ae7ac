package io.reprise.broker.it.run;

import io.reprise.broker.it.suite.RepriseClient;
import java.io.PrintStream;
import java.util.Map;
import java.util.Optional;

/** Enables the replay log before anything is published. The log keeps its messages between runs. */
record ReplayLogStep(RepriseClient client, PrintStream out) {

    private static final String NAME = "demonstration";

    /** Enough for about ten runs. */
    private static final int QUOTA_MB = 20;

    private static final int FILLER_BYTES = 100_000;

    /** Creates a full log, or enables the VPN's existing one, for all topics. Filling that one would trim the user's messages. */
    void enable() {
        Optional<String> existing = client.replayLog();
        if (existing.isPresent()) {
            client.changeReplayLog(
                    existing.get(), Map.of("ingressEnabled", true, "egressEnabled", true, "topicFilterEnabled", false));
            out.println(
                    "Replay log: '" + existing.get() + "' is enabled; messages from earlier runs will be replayed too");
        } else {
            client.createReplayLog(NAME, Map.of("maxSpoolUsage", QUOTA_MB));
            for (int bytes = 0; bytes < QUOTA_MB * 1_000_000; bytes += FILLER_BYTES) {
                publishFiller(client, FILLER_BYTES);
            }
            out.println("Replay log: '" + NAME + "' created with a quota of " + QUOTA_MB
                    + " MB, and filled, so new messages now trim the oldest");
        }
    }

    /** Publishes a message that no queue takes, and that trims a full log. */
    static void publishFiller(RepriseClient client, int sizeBytes) {
        client.publish("filler", "x".repeat(sizeBytes));
    }
}
