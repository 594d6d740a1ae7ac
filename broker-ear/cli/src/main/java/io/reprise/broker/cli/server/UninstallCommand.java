package io.reprise.broker.cli.server;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.model.spi.management.BacklogFile;
import java.io.IOException;
import java.nio.file.Files;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "uninstall",
        description = "Remove the broker and restore the configuration. The database and users stay.")
public final class UninstallCommand implements Runnable {
    @Mixin
    private final ServerTarget target;

    private final Session session;

    public UninstallCommand(Session session) {
        this.session = session;
        this.target = new ServerTarget(session);
    }

    @Override
    public void run() {
        target.inspectAnd(this::uninstall);
    }

    private void uninstall(ServerState state) throws IOException, InterruptedException {
        if (!state.isSetUp() && !state.hasBroker()) {
            target.report("Server", "Reprise is not installed");
            return;
        }
        if (state.isClusterNode() || state.hasBridge()) {
            throw ExitCode.FAILED.failure("Run "
                    + (state.hasBridge() ? "reprise-bridge-undo.cli for each bridge" : "reprise-cluster-undo.cli")
                    + " first, with 'reprise configure'.");
        }
        Dependents dependents = Dependents.find(state);
        if (!dependents.ofDatasource().isEmpty()) {
            throw ExitCode.FAILED.failure(
                    "The broker's datasource RepriseDS is also used by " + String.join(", ", dependents.ofDatasource())
                            + ". Add another datasource for that use, or disable the application, and run this command again.");
        }
        dependents
                .ofBroker()
                .forEach(name -> target.report(
                        "Warning",
                        name + " names Reprise's adapter or factories, and may not start without the broker"));
        if (target.runningAt().isPresent() && !target.isDryRun()) {
            session.confirm(() -> {
                reportBacklog();
                return "The broker will stop, and the server will be reloaded.";
            });
        }
        new Removal(target, state).run(dependents);
        reportBacklog();
        target.report("Data", "the database, its messages and the users are kept");
        if (!target.isDryRun()) {
            target.report("Uninstalled", "Reprise is removed from this server");
        }
    }

    private void reportBacklog() {
        BacklogFile file = BacklogFile.in(target.wildFly().home().resolve("standalone/data"));
        try {
            Map<String, String> backlogs = file.read();
            String noted = "as the broker noted at "
                    + Files.getLastModifiedTime(file.path()).toInstant().truncatedTo(ChronoUnit.SECONDS);
            backlogs.forEach((endpoint, backlog) -> target.report("Waiting", endpoint + ": " + backlog));
            target.report(
                    "Messages",
                    backlogs.isEmpty() ? "none wait, " + noted : "wait " + noted + ". Only Reprise can deliver them");
        } catch (IOException unreadable) {
            target.report("Warning", "messages may still wait in the database: cannot read " + file.path());
        }
    }
}
