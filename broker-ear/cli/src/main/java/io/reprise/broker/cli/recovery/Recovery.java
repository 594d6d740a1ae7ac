package io.reprise.broker.cli.recovery;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.endpoint.DeadLetterCommands;
import io.reprise.broker.cli.endpoint.Endpoint;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The steps of a recovery, each for all of an application's endpoints. Delivery is stopped with {@code egressEnabled}, which has no time
 * limit and survives a failover.
 *
 * @param request the body of {@code startReplay}
 */
record Recovery(Session session, List<Endpoint> endpoints, Map<String, Object> request) {

    private static final String EGRESS = "egressEnabled";
    private static final String WAITING = "spooledMsgCount";

    RecoveryPlan plan() {
        Map<String, Object> dryRun = new HashMap<>(request);
        dryRun.put("dryRun", true);
        return new RecoveryPlan(endpoints.stream()
                .map(endpoint -> endpoint.label(startReplay(endpoint, dryRun)))
                .toList());
    }

    void stop() {
        setEgress(false);
    }

    void awaitDrained(Duration limit) throws InterruptedException {
        try (Pause pause = new Pause(session, endpoints, limit)) {
            pause.awaitDrained();
        }
    }

    void requireStopped() {
        List<Endpoint> running = endpoints.stream()
                .filter(endpoint -> session.semp().config(endpoint.path()).getBoolean(EGRESS))
                .toList();
        if (!running.isEmpty()) {
            throw ExitCode.FAILED.failure(
                    "Delivery from " + Endpoint.names(running)
                            + " is not stopped, so what was consumed since the restore would be done twice. Use --pause, and restore the database again.");
        }
    }

    /** Can be repeated while delivery is stopped. */
    void startReplays() {
        endpoints.forEach(endpoint -> startReplay(endpoint, request));
    }

    void resume() {
        try {
            setEgress(true);
        } catch (CommandFailure failure) {
            throw failure.followedBy("The replays have started. Set " + EGRESS + "=true on the remaining endpoints.");
        }
    }

    /** The replays can end long before the messages that arrived meanwhile are processed. */
    void noteWaitingMessages() {
        try {
            for (Endpoint endpoint : endpoints) {
                JsonObject state = session.semp().monitor(endpoint.path() + "?select=" + WAITING);
                if (Fields.number(state, WAITING) > 0) {
                    session.terminal()
                            .note(endpoint.name() + " still has " + Fields.messages(state, WAITING) + " to process.");
                }
            }
        } catch (CommandFailure failure) {
            session.terminal().note("Cannot count the waiting messages: " + failure.getMessage());
        }
    }

    /** Messages that failed while the database was broken were not consumed, so no replay includes them. */
    void noteDeadLetters() {
        try {
            for (Endpoint endpoint : endpoints) {
                DeadLetterCommands.retryAdvice(session, endpoint)
                        .ifPresent(
                                advice -> session.terminal().note("A recovery does not redo dead letters. " + advice));
            }
        } catch (CommandFailure failure) {
            // The recovery has succeeded. A failure here would make a script restore the database again.
            session.terminal().note("Cannot look for dead letters: " + failure.getMessage());
        }
    }

    private JsonObject startReplay(Endpoint endpoint, Map<String, Object> fields) {
        return session.semp().action(endpoint.path() + "/startReplay", fields);
    }

    private void setEgress(boolean enabled) {
        for (int done = 0; done < endpoints.size(); done++) {
            try {
                session.semp().change(endpoints.get(done).path(), Map.of(EGRESS, enabled));
            } catch (CommandFailure failure) {
                throw done == 0
                        ? failure
                        : failure.followedBy(EGRESS + " is now " + enabled + " on "
                                + Endpoint.names(endpoints.subList(0, done)) + ".");
            }
        }
    }
}
