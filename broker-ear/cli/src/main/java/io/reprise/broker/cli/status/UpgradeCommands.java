package io.reprise.broker.cli.status;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import jakarta.json.JsonObject;
import picocli.CommandLine.Command;

@Command(name = "upgrade", description = "Complete an upgrade of the broker.")
public record UpgradeCommands(Session session) {

    @Command(
            name = "finalize",
            description =
                    "Raise the database's format level, once every node runs the new release. There is no way back.")
    void finalizeUpgrade() {
        NodeVersions versions = NodeVersions.read(session);
        versions.outdatedLocalNode().ifPresent(node -> {
            throw ExitCode.FAILED.failure(
                    "Cannot finalize the upgrade: node '" + node + "' runs an older release. Upgrade it first.");
        });
        if (versions.isUnfinished()) {
            session.preview(versions::describe);
            session.confirm("The previous release will no longer run on this database.");
        }
        JsonObject result = session.semp().globalAction("/finalizeUpgrade");
        String level = Fields.text(result, "formatLevel");
        session.print(
                result,
                level.equals(Fields.text(result, "previousFormatLevel"))
                        ? "The database is already at format level " + level + "."
                        : "The upgrade is finalized. The database is at format level " + level + ".");
    }
}
