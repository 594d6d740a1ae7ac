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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments of the commands that create a restore point. */
final class NewRestorePoint {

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

    @Mixin
    EndpointOptions endpoints = new EndpointOptions();

    /** Fails before a backup is taken, and perhaps an earlier one overwritten, for a point that the broker would refuse. */
    void check(Session session) {
        try {
            RestorePointRequest.named(name).requireValidName();
        } catch (BrokerException invalid) {
            throw ExitCode.USAGE.failure(String.valueOf(invalid.getMessage()));
        }
        if (keep != null && keep > RestorePoints.MAX_POINTS) {
            throw ExitCode.USAGE.failure(
                    "--keep is " + keep + ", but a VPN has at most " + RestorePoints.MAX_POINTS + " restore points.");
        }
        LogCommands.require(session);
        List<JsonObject> points = session.semp().list(RestorePointCommands.POINTS);
        PointRetention retention = retention(session.semp(), points);
        if (!replace && points.stream().anyMatch(this::hasSameName)) {
            throw ExitCode.FAILED.failure("Restore point " + name + " exists. Choose another name, or add --replace.");
        }
        retention.requireRoom();
        retention.warning().ifPresent(session.terminal()::note);
    }

    JsonObject create(Session session, Map<String, Object> position) {
        if (keep != null) {
            retention(session.semp()).requireRoom().ifPresent(oldest -> delete(session, oldest));
        }
        Map<String, Object> request = new HashMap<>(position);
        request.put("restorePointName", name);
        request.put("replace", replace);
        return session.semp().create(RestorePointCommands.POINTS, request);
    }

    /** Applies {@code --keep}. A failure is only a warning, because a script would take an exit code to mean that the backup is bad. */
    void deleteSurplus(Session session) {
        try {
            if (keep != null) {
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
        Set<Endpoint> withoutAliases = endpoints.list().stream()
                .map(endpoint -> new Endpoint(endpoint.kind(), Endpoint.nameIn(semp.config(endpoint.path()))))
                .collect(Collectors.toSet());
        return new PointRetention(
                points.stream().filter(point -> !hasSameName(point)).toList(),
                withoutAliases,
                keep == null ? Integer.MAX_VALUE : keep);
    }

    private boolean hasSameName(JsonObject point) {
        return Fields.text(point, "restorePointName").equals(name);
    }
}
