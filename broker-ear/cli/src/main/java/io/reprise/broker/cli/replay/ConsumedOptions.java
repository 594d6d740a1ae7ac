package io.reprise.broker.cli.replay;

import io.reprise.broker.cli.argument.LogPosition;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import jakarta.json.JsonObject;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that select a replay's messages by when the queue's consumers acknowledged them. */
public final class ConsumedOptions {
    @Option(
            names = "--consumed-after",
            paramLabel = "TIME",
            description =
                    "Replay what was acknowledged since an age (1h), a time with an offset or Unix seconds. Keeps the backlog.")
    private @Nullable LogPosition after;

    @Option(names = "--consumed-before", paramLabel = "TIME", description = "Replay what was acknowledged until then.")
    private @Nullable LogPosition before;

    @Option(
            names = "--restore-point",
            paramLabel = "NAME",
            description = "Replay what was acknowledged since this restore point. Keeps the backlog.")
    private @Nullable String restorePoint;

    @Option(names = "--accept-gap", description = "Start even if the log lacks some of the requested messages.")
    private boolean acceptGap;

    @Option(
            names = "--parallel",
            description = "Let beans redo consumed messages in all sessions at once, which can change their order.")
    private boolean parallel;

    boolean hasPeriod() {
        return after != null || before != null || restorePoint != null;
    }

    void addTo(Map<String, Object> request) {
        if (after != null) {
            request.put("consumedAfter", after.value());
        }
        if (before != null) {
            request.put("consumedBefore", before.value());
        }
        if (restorePoint != null) {
            request.put("restorePoint", restorePoint);
        }
        if (parallel) {
            request.put("parallel", true);
        }
        if (acceptGap) {
            request.put("acceptGap", true);
        }
    }

    /** Fails before the user is asked to confirm a start that the broker would refuse. */
    void requireNoGap(JsonObject plan) {
        if (!acceptGap && plan.getBoolean("hasGap", false)) {
            throw ExitCode.FAILED.failure(Fields.text(plan, "summary") + " Add --accept-gap to start it anyway.");
        }
    }
}
