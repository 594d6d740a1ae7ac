package io.reprise.broker.cli.recovery;

import io.reprise.broker.cli.argument.Count;
import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.endpoint.Endpoint;
import io.reprise.broker.cli.replay.LogCommands;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.replay.RestorePoints;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments of the commands that create a restore point. */
final class NewRestorePoint {

    private static final String PREVIOUS = ".previous-";
    private static final int ALL = Integer.MAX_VALUE;

    @Parameters(index = "0", paramLabel = "NAME")
    String name = "";

    @Option(
            names = "--replace",
            description = "Replace an earlier point of this name, once the new backup has succeeded.")
    boolean replace;

    @Option(
            names = "--keep",
            paramLabel = "N",
            converter = Count.class,
            description =
                    "After a successful backup, delete all but the newest N points for the same endpoints. Files stay.")
    @Nullable
    Integer keep;

    @Option(
            names = "--application",
            paramLabel = "DEPLOYMENT",
            description =
                    "An application that uses the database, such as shop.war. The point is for its beans' endpoints, and a recovery restarts it. Repeatable.")
    List<String> applications = new ArrayList<>();

    @Mixin
    EndpointOptions named = new EndpointOptions();

    private List<Endpoint> endpoints = List.of();
    private boolean keepsPreviousPoint;
    private String keepReplacedAs = "";

    /** Returns the applications' endpoints and the named ones, once {@link #check} has found them. */
    List<Endpoint> endpoints() {
        return endpoints;
    }

    /** For a backup whose failure could go unnoticed, so that the previous point may be the last good one. Call it before {@link #check}. */
    void keepPreviousPoint() {
        keepsPreviousPoint = true;
    }

    /** Fails before a backup is taken, and perhaps an earlier one overwritten, for a point that the broker would refuse. */
    void check(Session session) {
        requireValid(name);
        if (keep != null && keep > RestorePoints.MAX_POINTS) {
            throw ExitCode.USAGE.failure(
                    "--keep is " + keep + ", but a VPN has at most " + RestorePoints.MAX_POINTS + " restore points.");
        }
        if (applications.isEmpty() && !named.withoutQueues.isEmpty()) {
            throw ExitCode.USAGE.failure(EndpointOptions.WITHOUT_QUEUE + " needs --application.");
        }
        LogCommands.require(session);
        List<JsonObject> points = session.semp().list(RestorePointCommands.POINTS);
        endpoints = applications.isEmpty() ? named.list() : findEndpoints(session);
        if (keepsPreviousPoint) {
            protectPreviousPoint(session, points);
        }
        PointRetention retention = retention(session.semp(), points);
        if (!replace && points.stream().anyMatch(point -> hasName(point, name))) {
            throw ExitCode.FAILED.failure("Restore point " + name + " exists. Choose another name, or add --replace.");
        }
        retention.requireRoom();
        retention.warning().ifPresent(session.terminal()::note);
    }

    private static void requireValid(String pointName) {
        try {
            RestorePointRequest.named(pointName).requireValidName();
        } catch (BrokerException invalid) {
            throw ExitCode.USAGE.failure(String.valueOf(invalid.getMessage()));
        }
    }

    private List<Endpoint> findEndpoints(Session session) {
        Map<String, Object> request = named.leaveOutIn(Endpoint.request(named.list()));
        request.put(RestorePointCommands.APPLICATIONS, applications);
        JsonObject preview = session.semp().action("/previewRestorePoint", request);
        preview.getJsonArray("warnings")
                .getValuesAs(JsonString::getString)
                .forEach(warning -> session.terminal().note("Warning: " + warning));
        return Endpoint.listedIn(preview);
    }

    private void protectPreviousPoint(Session session, List<JsonObject> points) {
        if (replace) {
            points.stream().filter(point -> hasName(point, name)).forEach(replaced -> {
                keepReplacedAs = name + PREVIOUS + Fields.number(replaced, "commitNo");
                requireValid(keepReplacedAs);
                session.terminal().note("The replaced point therefore stays, as " + keepReplacedAs + ".");
            });
        }
        if (keptPoints() < PointRetention.KEPT_IF_UNCHECKED) {
            session.terminal()
                    .note("Any older point may be the last good one, so the newest " + PointRetention.KEPT_IF_UNCHECKED
                            + " stay.");
        }
    }

    /** Without {@code --keep}, a point that is replaced and kept counts as a series of one. */
    private int keptPoints() {
        return Objects.requireNonNullElse(keep, keepReplacedAs.isEmpty() ? ALL : 1);
    }

    JsonObject create(Session session, Map<String, Object> position) {
        if (keptPoints() != ALL) {
            retention(session.semp()).requireRoom().ifPresent(oldest -> delete(session, oldest));
        }
        Map<String, Object> request = named.leaveOutIn(new HashMap<>(position));
        request.put("restorePointName", name);
        request.put("replace", replace);
        if (!applications.isEmpty()) {
            request.put(RestorePointCommands.APPLICATIONS, applications);
        }
        if (!keepReplacedAs.isEmpty()) {
            request.put("keepReplacedAs", keepReplacedAs);
        }
        return session.semp().create(RestorePointCommands.POINTS, request);
    }

    /** Applies {@code --keep}. A failure is only a warning, because a script would take an exit code to mean that the backup is bad. */
    void deleteSurplus(Session session) {
        try {
            if (keptPoints() != ALL) {
                retention(session.semp()).surplus().forEach(old -> delete(session, old));
            }
        } catch (CommandFailure failure) {
            session.terminal().note("Warning: not all older restore points were deleted. " + failure.getMessage());
        }
    }

    private static void delete(Session session, String point) {
        session.semp().delete(RestorePointCommands.path(point));
        session.terminal().note("Deleted restore point " + point + ".");
    }

    private PointRetention retention(Semp semp) {
        return retention(semp, semp.list(RestorePointCommands.POINTS));
    }

    /** Fails if an endpoint does not exist. */
    private PointRetention retention(Semp semp, List<JsonObject> points) {
        Set<Endpoint> withoutAliases = endpoints.stream()
                .map(endpoint -> new Endpoint(endpoint.kind(), Endpoint.nameIn(semp.config(endpoint.path()))))
                .collect(Collectors.toSet());
        return new PointRetention(
                points.stream()
                        .filter(point -> !hasName(point, keepReplacedAs.isEmpty() ? name : keepReplacedAs))
                        .toList(),
                point -> Set.copyOf(Endpoint.listedIn(point)).equals(withoutAliases)
                        && (keep != null || isEarlierVersion(point)),
                keptPoints(),
                !keepsPreviousPoint);
    }

    private boolean isEarlierVersion(JsonObject point) {
        return hasName(point, name) || Fields.text(point, "restorePointName").startsWith(name + PREVIOUS);
    }

    private static boolean hasName(JsonObject point, String name) {
        return Fields.text(point, "restorePointName").equals(name);
    }
}
