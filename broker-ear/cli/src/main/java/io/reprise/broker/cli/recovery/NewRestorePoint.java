package io.reprise.broker.cli.recovery;

import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.replay.LogCommands;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.replay.RestorePointRequest;
import jakarta.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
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

    @Mixin
    EndpointOptions endpoints = new EndpointOptions();

    /** Fails before a backup is taken, and perhaps an earlier one overwritten, for a point that the broker would refuse. */
    void check(Session session) {
        try {
            RestorePointRequest.named(name).requireValidName();
        } catch (BrokerException invalid) {
            throw ExitCode.USAGE.failure(String.valueOf(invalid.getMessage()));
        }
        LogCommands.require(session);
        Semp semp = session.semp();
        endpoints.list().forEach(endpoint -> semp.config(endpoint.path()));
        if (semp.list(RestorePointCommands.POINTS).stream()
                        .anyMatch(
                                point -> Fields.text(point, "restorePointName").equals(name))
                && !replace) {
            throw ExitCode.FAILED.failure("Restore point " + name + " exists. Choose another name, or add --replace.");
        }
    }

    JsonObject create(Semp semp, Map<String, Object> position) {
        Map<String, Object> request = new HashMap<>(position);
        request.put("restorePointName", name);
        request.put("replace", replace);
        return semp.create(RestorePointCommands.POINTS, request);
    }
}
