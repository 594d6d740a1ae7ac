package io.reprise.broker.it.run;

import io.reprise.broker.it.demo.DemonstrationResult;
import io.reprise.broker.it.suite.RepriseClient;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Map;

/** The step that corrects a misspelt subscription after publishing, and replays the missed messages. */
final class SubscriptionCorrectionStep {

    private static final String QUEUE = "earthquakes-corrected";
    private static final String MISSPELT = "quakes/*/earthquake/stron";
    private static final String CORRECT = "quakes/*/earthquake/strong";
    private static final Duration REPLAY_TIMEOUT = Duration.ofMinutes(1);

    private final RepriseClient client;
    private final PrintStream out;
    private Instant since = Instant.EPOCH;

    SubscriptionCorrectionStep(RepriseClient client, PrintStream out) {
        this.client = client;
        this.out = out;
    }

    /** Recreates the queue, which an interrupted run may have left, with the misspelt subscription. */
    void prepare() {
        if (client.hasQueue(QUEUE)) {
            client.deleteQueue(QUEUE);
        }
        since = InstantSource.system().instant().truncatedTo(ChronoUnit.MILLIS);
        client.createQueue(QUEUE, Map.of());
        client.subscribe(QUEUE, MISSPELT);
    }

    void run(Counts counts) {
        counts.add("matched by " + MISSPELT, client.depth(QUEUE), 0);
        out.println("Correction: " + QUEUE + " now subscribes to " + CORRECT
                + "; replaying the messages published since " + since);
        client.unsubscribe(QUEUE, MISSPELT);
        client.subscribe(QUEUE, CORRECT);
        long predicted = client.startReplay(QUEUE, Map.of("fromTime", since, "dryRun", true))
                .get("matchingMsgCount")
                .asLong();
        client.startReplay(QUEUE, Map.of("fromTime", since));
        client.awaitReplayed(QUEUE, REPLAY_TIMEOUT);
        counts.add("predicted by a dry run of the replay", predicted, DemonstrationResult.STRONG);
        counts.add("replayed to the corrected queue", client.depth(QUEUE), DemonstrationResult.STRONG);
        // It has no consumer, so its messages would be the console's first warning.
        client.deleteQueue(QUEUE);
    }
}
