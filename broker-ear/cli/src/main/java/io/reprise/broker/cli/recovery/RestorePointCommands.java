package io.reprise.broker.cli.recovery;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.endpoint.Endpoint;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "restore-point", description = "Mark what an application had consumed when its database was backed up.")
public record RestorePointCommands(Session session) {

    static final String POINTS = "/restorePoints";
    static final String APPLICATIONS = "applicationNames";

    static List<String> applicationsOf(JsonObject point) {
        return point.get(APPLICATIONS) instanceof JsonArray names
                ? names.getValuesAs(JsonString::getString)
                : List.of();
    }

    static String path(String name) {
        return POINTS + "/" + BrokerHttp.encode(name);
    }

    @Command(description = "Create a restore point. With --exec it matches a backup of any database exactly.")
    void create(
            @Mixin NewRestorePoint point,
            @Option(
                            names = "--exec",
                            paramLabel = "COMMAND",
                            description =
                                    "Pause delivery on the point's endpoints, or on all, while this shell command takes a snapshot.")
                    @Nullable
                    ShellCommand snapshot,
            @Option(
                            names = "--timeout",
                            paramLabel = "DURATION",
                            converter = Pause.Limit.class,
                            description = "The longest pause, up to 1h. Default: 1m.")
                    @Nullable
                    Duration timeout)
            throws InterruptedException {
        if (snapshot == null && timeout != null) {
            throw ExitCode.USAGE.failure("--timeout needs --exec.");
        }
        if (snapshot != null && !snapshot.reportsEveryFailure()) {
            snapshot.warnOfHiddenFailures(session.terminal()::note);
            point.keepPreviousPoint();
        }
        point.check(session);
        JsonObject created = snapshot == null
                ? point.create(session, Endpoint.request(point.endpoints()))
                : createDuring(snapshot, point, timeout == null ? Pause.DEFAULT_LIMIT : timeout);
        session.print(
                created,
                "Created restore point " + point.name
                        + (point.applications.isEmpty() ? "" : " for " + Endpoint.names(point.endpoints())) + ".");
        point.deleteSurplus(session);
    }

    /** The point is stored last, so that it exists only if the command succeeded and the pause held. */
    private JsonObject createDuring(ShellCommand snapshot, NewRestorePoint point, Duration limit)
            throws InterruptedException {

        try (Pause pause = new Pause(session, point.endpoints(), limit)) {
            pause.awaitDrained();
            snapshot.run(session, point.name, pause.remaining());
            return point.create(session, Map.of("deliveryPauseId", pause.id()));
        } catch (CommandFailure failure) {
            throw failure.exitCode() == ExitCode.UNKNOWN
                    ? failure
                    : failure.followedBy("No restore point was created or replaced.");
        }
    }

    @Command(description = "List the restore points, and whether the replay log still covers them.")
    void list() {
        session.print(
                session.semp().list(POINTS),
                new Table()
                        .column("NAME", "restorePointName")
                        .time("CREATED", "createdTime")
                        .column("AGE", point -> age(Duration.ofSeconds(Fields.number(point, "age"))))
                        .column("SOURCE", "source")
                        .column("COVERED", "covered")
                        .column("ENDPOINTS", point -> Endpoint.names(Endpoint.listedIn(point)))
                        .column("APPLICATIONS", point -> String.join(", ", applicationsOf(point))));
    }

    private static String age(Duration age) {
        return age.toDays() > 0
                ? age.toDays() + "d" + age.toHoursPart() + "h"
                : age.toString().substring(2).toLowerCase(Locale.ROOT);
    }

    @Command(description = "Delete a restore point.")
    void delete(@Parameters(paramLabel = "NAME") String name) {
        JsonObject point = session.semp().config(path(name));
        session.confirm("The backup of restore point " + name + " can then no longer be rolled forward exactly.");
        session.semp().delete(path(name));
        session.print(point, "Deleted restore point " + name + ".");
    }
}
