package io.reprise.broker.cli.recovery;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.endpoint.Endpoint;
import io.reprise.broker.cli.replay.ConsumedOptions;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A recovery in single requests, for a broker below format level 3. It cannot keep the order of the work. Delivery is stopped with
 * {@code egressEnabled}.
 *
 * @param request the body of {@code startReplay}
 */
record UnorderedRecovery(Session session, List<Endpoint> endpoints, Map<String, Object> request) implements Recovery {

    private static final String EGRESS = "egressEnabled";
    private static final List<String> WARNINGS = List.of(
            "Until the broker's upgrade to 1.1 is finalized, consumers will work in parallel, so messages that depend on each other can give other results.",
            "Consumers will send their outputs again, so a message between two recovered queues can come twice. The broker drops only those that repeat a duplicate id.");

    @Override
    public RecoveryPlan plan() {
        Map<String, Object> dryRun = new HashMap<>(request);
        dryRun.put("dryRun", true);
        List<JsonObject> rows = endpoints.stream()
                .map(endpoint -> endpoint.label(startReplay(endpoint, dryRun)))
                .toList();
        return new RecoveryPlan(
                rows,
                rows.stream()
                        .filter(ConsumedOptions::hasGap)
                        .map(row -> Endpoint.nameIn(row) + ": " + Fields.text(row, "summary"))
                        .toList(),
                WARNINGS);
    }

    @Override
    public void stop() {
        for (Endpoint endpoint : endpoints) {
            JsonObject state = session.semp().monitor(endpoint.path() + "?select=replayState," + EGRESS);
            if (UnorderedProgress.isRunning(state) && state.getBoolean(EGRESS)) {
                throw ExitCode.FAILED.failure("A replay to " + endpoint.name()
                        + " is running. Let it complete, or cancel it, before the recovery.");
            }
        }
        setEgress(false);
    }

    @Override
    public void awaitDrained(Duration limit) throws InterruptedException {
        try (Pause pause = new Pause(session, endpoints, limit)) {
            pause.awaitDrained();
        }
    }

    @Override
    public void continueStopped() {
        List<Endpoint> running = delivering();
        if (!running.isEmpty()) {
            throw ExitCode.FAILED.failure(
                    "Delivery from " + Endpoint.names(running)
                            + " is not stopped, so what was consumed since the restore would be done twice. Use --pause, and restore the database again.");
        }
    }

    List<Endpoint> delivering() {
        return endpoints.stream()
                .filter(endpoint -> session.semp().config(endpoint.path()).getBoolean(EGRESS))
                .toList();
    }

    @Override
    public void redo() {
        endpoints.forEach(endpoint -> startReplay(endpoint, request));
    }

    @Override
    public void report(RecoveryPlan plan, boolean wait) throws InterruptedException {
        resume();
        new UnorderedProgress(session, endpoints, plan).report(wait);
    }

    private void resume() {
        try {
            setEgress(true);
        } catch (CommandFailure failure) {
            throw failure.followedBy("The replays have started. Set " + EGRESS + "=true on the remaining endpoints.");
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
