package io.reprise.broker.cli.recovery;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.endpoint.Endpoint;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Set;

/** Follows the replays of an {@link UnorderedRecovery} until their messages are consumed. */
record UnorderedProgress(Session session, List<Endpoint> endpoints, RecoveryPlan plan) {

    private static final long REFRESH_MILLIS = 200;

    /** Consumers need a moment to bind again after delivery resumes. */
    private static final int REFRESHES_BEFORE_HINT = 50;

    void report(boolean wait) throws InterruptedException {
        List<JsonObject> states = wait ? awaitEnd() : states();
        boolean isComplete = plan.gaps().isEmpty() && sum(states, "replaySkippedMsgCount") == 0;
        session.print(
                Fields.array(states),
                wait ? RecoveryPlan.ended(isComplete, sum(states, "replayedAckedMsgCount")) : plan.resumed());
    }

    private List<JsonObject> awaitEnd() throws InterruptedException {
        List<JsonObject> states = states();
        long total = plan.total();
        long starts = sum(states, "replayStartCount");
        for (int refreshes = 0; states.stream().anyMatch(UnorderedProgress::isRunning); refreshes++) {
            long done = sum(states, "replayedAckedMsgCount");
            session.terminal().progress(done, total, done + " of " + total + " messages");
            if (refreshes == REFRESHES_BEFORE_HINT) {
                states.stream()
                        .filter(state -> isRunning(state) && Fields.number(state, "bindCount") == 0)
                        .forEach(state -> session.terminal()
                                .note("Waiting for a consumer of " + Endpoint.nameIn(state)
                                        + ". Ctrl-C does not stop the replay."));
            }
            Thread.sleep(REFRESH_MILLIS);
            states = states();
            if (sum(states, "replayStartCount") != starts) {
                throw ExitCode.FAILED.failure("Another replay was started, so the recovery may be incomplete.");
            }
        }
        // The total leaves out erased messages, which a replay counts as skipped.
        boolean fellShort = sum(states, "replayedAckedMsgCount") < total;
        states.forEach(state -> requireRedone(state, fellShort));
        return states;
    }

    static boolean isRunning(JsonObject state) {
        return Set.of("initializing", "active", "pending-complete").contains(Fields.text(state, "replayState"));
    }

    private void requireRedone(JsonObject state, boolean countsSkipped) {
        String replay = "The replay to " + Endpoint.nameIn(state);
        if (!Fields.text(state, "replayState").equals("complete")) {
            throw ExitCode.FAILED.failure(replay + " failed: " + Fields.text(state, "lastReplayFailureReason")
                    + ". Fix the cause, and repeat the recovery with its restore.");
        }
        long unconsumed = Fields.number(state, "replayDeadLetteredMsgCount")
                + Fields.number(state, "replayDiscardedMsgCount")
                + (countsSkipped ? Fields.number(state, "replaySkippedMsgCount") : 0);
        if (unconsumed > 0) {
            throw ExitCode.FAILED.failure(replay + " has ended without redoing " + unconsumed
                    + " of its messages. To see the dead ones, run: "
                    + session.suggest("dead list").on(Endpoint.nameIn(state)));
        }
    }

    List<JsonObject> states() {
        try {
            return endpoints.stream()
                    .map(endpoint -> endpoint.label(
                            session.semp().monitor(endpoint.path() + "?select=bindCount,replay*,lastReplay*")))
                    .toList();
        } catch (CommandFailure failure) {
            throw failure.followedBy("The replays continue; see " + session.mention("replay status") + ".");
        }
    }

    private static long sum(List<JsonObject> states, String field) {
        return states.stream().mapToLong(state -> Fields.number(state, field)).sum();
    }
}
