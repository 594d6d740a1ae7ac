package io.reprise.broker.cli.recovery;

import io.reprise.broker.cli.argument.Durations;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.endpoint.Endpoint;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "recovery", description = "Follow and steer the recoveries that 'reprise recover' has begun.")
public record RecoveryCommands(Session session) {

    static final String ID = "recoveryId";

    private static final String RECOVERIES = "/recoveries";

    @Command(description = "List the recoveries, and what they wait for.")
    void list() {
        session.print(
                all(),
                new Table()
                        .column("ID", ID)
                        .column("POINT", "restorePoint")
                        .column("STATE", "state")
                        .column("REDONE", "redoneMsgCount")
                        .column("TOTAL", "totalMsgCount")
                        .column("ENDPOINTS", row -> Endpoint.names(Endpoint.listedIn(row)))
                        .column(
                                "REASON",
                                row -> time(row, "remainingTime")
                                        .map(left -> "About " + left + " left.")
                                        .orElse(Fields.text(row, "reason"))));
    }

    @Command(description = "Go on without the message at which a recovery waits.")
    void skip(
            @Parameters(index = "0", paramLabel = "ID") long id,
            @Parameters(index = "1", paramLabel = "MESSAGE") long msgId) {
        long skipped = Fields.number(get(id), "skippedMsgCount");
        session.confirm("The database will lack the work of message " + msgId + ".");
        JsonObject status = act(id, "skip", Map.of("msgId", msgId));
        session.print(
                status,
                Fields.number(status, "skippedMsgCount") > skipped
                        ? "Skipped message " + msgId + "."
                        : "A consumer has taken message " + msgId + ". It is skipped only if that attempt fails.");
    }

    @Command(description = "Give a recovery up, and resume delivery.")
    void cancel(@Parameters(paramLabel = "ID") long id) {
        session.confirm("If the database has been restored, it will lack work since "
                + Fields.text(get(id), "restorePoint") + ".");
        session.print(act(id, "cancel", Map.of()), "Cancelled recovery " + id + ". Delivery has resumed.");
    }

    /** Formats an estimate, which is 0 or absent if the broker has none. */
    static Optional<String> time(JsonObject row, String field) {
        return Optional.of(Fields.number(row, field))
                .filter(seconds -> seconds > 0)
                .map(Durations::format);
    }

    /** A VPN's recoveries fit on one page. */
    List<JsonObject> all() {
        return Fields.rows(session.http().get(path("?count=100")), "data");
    }

    JsonObject get(long id) {
        return Fields.child(session.http().get(path("/" + id)), "data");
    }

    JsonObject begin(Map<String, Object> request) {
        return Fields.child(session.http().send("POST", path(""), request), "data");
    }

    JsonObject act(long id, String action, Map<String, Object> fields) {
        return session.semp().action(RECOVERIES + "/" + id + "/" + action, fields);
    }

    private String path(String rest) {
        return session.semp().path("action", RECOVERIES + rest);
    }
}
