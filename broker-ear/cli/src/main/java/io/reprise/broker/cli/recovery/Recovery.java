package io.reprise.broker.cli.recovery;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.endpoint.Endpoint;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The steps of a recovery that the broker runs, each for all of an application's endpoints. */
final class Recovery {

    static final String BATCH_SIZE = "batchSize";

    private static final long REFRESH_MILLIS = 200;

    /** A retry, or a consumer that binds again, is no reason for a hint. */
    private static final int REFRESHES_BEFORE_HINT = 25;

    /** Covers a failover. */
    private static final int REFRESHES_WITHOUT_BROKER = 300;

    private final Session session;
    private final RecoveryCommands recoveries;
    private final RecoveredEndpoints endpoints;
    private final String point;
    private final Map<String, Object> options;
    private final EndpointOptions named;
    private long id;

    Recovery(RecoveredEndpoints endpoints, String point, Map<String, Object> options, EndpointOptions named) {
        this.named = named;
        this.session = endpoints.session();
        this.recoveries = new RecoveryCommands(session);
        this.endpoints = endpoints;
        this.point = point;
        this.options = new HashMap<>(options);
    }

    RecoveryPlan plan() {
        JsonObject preview = session.semp().action("/previewRecovery", request());
        List<JsonObject> rows = new ArrayList<>(Fields.rows(preview, "endpoints"));
        List<JsonObject> dryRuns = session.printsJson() ? endpoints.dryRuns() : List.of();
        for (int i = 0; i < Math.min(rows.size(), dryRuns.size()); i++) {
            Map<String, Object> fields = new LinkedHashMap<>(dryRuns.get(i));
            fields.putAll(rows.get(i));
            rows.set(i, Fields.object(fields));
        }
        return new RecoveryPlan(
                rows,
                rows.stream()
                        .filter(row -> !Fields.text(row, "gap").isEmpty())
                        .map(row -> Endpoint.nameIn(row) + ": " + Fields.text(row, "gap") + ".")
                        .toList(),
                Stream.of(
                                preview.getJsonArray("warnings").getValuesAs(JsonString::getString).stream(),
                                risks(preview),
                                RecoveryCommands.time(preview, "estimatedTime")
                                        .map(time -> "The redo will take about " + time + ".")
                                        .stream())
                        .flatMap(lines -> lines)
                        .toList());
    }

    private static Stream<String> risks(JsonObject planOrStatus) {
        return Fields.rows(planOrStatus, "risks").stream().map(risk -> "At risk: " + Fields.text(risk, "text"));
    }

    private Map<String, Object> request() {
        Map<String, Object> request = named.leaveOutIn(Endpoint.request(endpoints.list()));
        request.putAll(options);
        request.put("restorePoint", point);
        return request;
    }

    /** Stops delivery until {@link #redo}, also across a failover. */
    void stop() {
        id = Fields.number(recoveries.begin(request()), RecoveryCommands.ID);
    }

    /**
     * Takes up a recovery whose database has been restored. The options of {@code --pause} stay, also for another point. Without a stopped
     * recovery, it is enough that the endpoints have {@code egressEnabled=false}.
     */
    void continueStopped() {
        JsonObject begun = recoveries.all().stream()
                .filter(row -> Set.copyOf(Endpoint.listedIn(row)).equals(Set.copyOf(endpoints.list())))
                .max(Comparator.comparingLong(row -> Fields.number(row, RecoveryCommands.ID)))
                .orElse(null);
        if (begun == null || !Set.of("stopping", "stopped").contains(state(begun))) {
            if (begun != null) {
                refuseRepetition(begun);
            }
            requireNoDelivery();
            stop();
            noteLateStop();
        } else if (state(begun).equals("stopping")) {
            throw ExitCode.FAILED.failure(
                    reason(begun) + " That can change the restored database. Use --pause, and restore it again.");
        } else {
            id = Fields.number(begun, RecoveryCommands.ID);
            options.putIfAbsent("dropSends", begun.getBoolean("dropSends"));
            if (begun.getBoolean("parallel")) {
                options.put("parallel", true);
            }
            if (begun.getInt(BATCH_SIZE, 1) > 1) {
                options.putIfAbsent(BATCH_SIZE, begun.getInt(BATCH_SIZE));
            }
            if (!Fields.text(begun, "restorePoint").equals(point)) {
                stop();
            }
        }
    }

    private void requireNoDelivery() {
        List<Endpoint> running = endpoints.delivering();
        if (!running.isEmpty()) {
            throw ExitCode.FAILED.failure(
                    "Delivery from " + Endpoint.names(running)
                            + " is not stopped, so what was consumed since the restore would be done twice. Use --pause, and restore the database again.");
        }
    }

    /** The broker takes the stop that it has just begun for one before the restore. */
    private void noteLateStop() {
        List<String> applications =
                RestorePointCommands.applicationsOf(session.semp().monitor(RestorePointCommands.path(point)));
        if (!applications.isEmpty()) {
            session.terminal()
                    .note(
                            "At risk: Without --pause, the broker did not stop " + String.join(", ", applications)
                                    + " before the restore. If it was running, it can have written old data to the restored tables.");
        }
    }

    /** The broker cannot know whether the database was restored a second time. */
    private void refuseRepetition(JsonObject latest) {
        boolean hasEnded = Set.of("complete", "incomplete").contains(state(latest))
                && Fields.text(latest, "restorePoint").equals(point);
        if (state(latest).equals("redoing")
                || (hasEnded && !endpoints.delivering().isEmpty())) {
            throw ExitCode.FAILED.failure(
                    "Recovery " + Fields.number(latest, RecoveryCommands.ID)
                            + (hasEnded ? " has already ended" : " is already redoing the work") + "; see "
                            + session.mention("recovery list")
                            + ". Only if you have restored the database since its redo began, use --pause and restore it again.");
        }
    }

    void awaitDrained(Duration limit) throws InterruptedException {
        long endNanos = System.nanoTime() + limit.toNanos();
        for (JsonObject status = status(); !state(status).equals("stopped"); status = status()) {
            if (!state(status).equals("stopping")) {
                throw unexpected(status);
            }
            if (System.nanoTime() - endNanos > 0) {
                throw ExitCode.FAILED.failure("The wait for open transactions and applications has ended. "
                        + reason(status) + " See " + session.mention("queue show") + ", or raise --timeout.");
            }
            Thread.sleep(REFRESH_MILLIS);
        }
    }

    /** Can be repeated after a failure. */
    void redo() {
        recoveries.act(id, "redo", options);
    }

    /** Prints the result, and fails if the recovery is incomplete. */
    void report(RecoveryPlan plan, boolean wait) throws InterruptedException {
        String result = wait ? result(awaitEnd()) : started(status(), plan);
        session.print(Fields.array(session.printsJson() ? endpoints.replayStates() : List.of()), result);
    }

    /** The redo may still wait for its application or a consumer. */
    private String started(JsonObject status, RecoveryPlan plan) {
        if (state(status).equals("complete")) {
            return plan.resumed();
        }
        if (state(status).equals("incomplete")) {
            return result(status);
        }
        if (!state(status).equals("redoing")) {
            throw unexpected(status);
        }
        return reason(status).isEmpty()
                ? plan.resumed()
                : plan.withTotal(
                        "The recovery continues; see " + session.mention("recovery list") + ". " + reason(status));
    }

    private String result(JsonObject status) {
        boolean isComplete = state(status).equals("complete");
        if (!isComplete && !state(status).equals("incomplete")) {
            throw unexpected(status);
        }
        long redone = Fields.number(status, "redoneMsgCount");
        boolean differs = Fields.number(status, "differingTransactionCount") > 0;
        String verdict = differs
                ? "The redo differs from the original. Messages redone: " + redone + "."
                : RecoveryPlan.ended(isComplete, redone);
        String summary = status.getString("summary", "");
        String result = summary.isEmpty() ? (verdict + " " + reason(status)).strip() : summary;
        risks(status).forEach(session.printsJson() ? session.terminal()::note : session.terminal()::line);
        if (!isComplete) {
            throw ExitCode.FAILED.failure(result);
        }
        return result;
    }

    private JsonObject awaitEnd() throws InterruptedException {
        JsonObject status = status();
        for (int unchanged = 0; state(status).equals("redoing"); ) {
            long done = Fields.number(status, "redoneMsgCount");
            long total = Fields.number(status, "totalMsgCount");
            String left = RecoveryCommands.time(status, "remainingTime")
                    .map(time -> ", about " + time + " left")
                    .orElse("");
            session.terminal().progress(done, total, done + " of " + total + " messages" + left);
            if (unchanged == REFRESHES_BEFORE_HINT && !reason(status).isEmpty()) {
                session.terminal().note(hint(status));
            }
            Thread.sleep(REFRESH_MILLIS);
            JsonObject next = status();
            unchanged = reason(next).equals(reason(status)) ? unchanged + 1 : 0;
            status = next;
        }
        return status;
    }

    private String hint(JsonObject status) {
        long msgId = Fields.number(status, "blockingMsgId");
        return reason(status) + " The recovery continues when the cause is fixed; Ctrl-C does not stop it."
                + (status.getBoolean("blockingMsgFailed", false)
                        ? " Only if the message itself is at fault, and the database may lack its work, run: "
                                + session.suggest("recovery skip " + id).on(Long.toString(msgId))
                        : "");
    }

    private JsonObject status() throws InterruptedException {
        for (int attempt = 0; ; attempt++) {
            try {
                return recoveries.get(id);
            } catch (CommandFailure failure) {
                if (attempt == REFRESHES_WITHOUT_BROKER
                        || !Set.of(ExitCode.UNAVAILABLE, ExitCode.UNKNOWN).contains(failure.exitCode())) {
                    throw failure.followedBy("The recovery continues; see " + session.mention("recovery list") + ".");
                }
                Thread.sleep(REFRESH_MILLIS);
            }
        }
    }

    private CommandFailure unexpected(JsonObject status) {
        return ExitCode.FAILED.failure(
                state(status).equals("failed")
                        ? "Recovery " + id + " has failed. " + reason(status)
                                + " Delivery stays stopped. Fix the cause, and repeat the recovery with its restore."
                        : ("Recovery " + id + " is " + state(status) + ". " + reason(status)).strip());
    }

    private static String state(JsonObject status) {
        return Fields.text(status, "state");
    }

    private static String reason(JsonObject status) {
        return Fields.text(status, "reason");
    }
}
