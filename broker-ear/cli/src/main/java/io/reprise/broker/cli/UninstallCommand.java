package io.reprise.broker.cli;

import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "uninstall",
        description = "Remove the broker and restore the configuration. The database and users stay.")
final class UninstallCommand implements Runnable {
    @Mixin
    private final ServerTarget target;

    private final Session session;

    UninstallCommand(Session session) {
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
        boolean running = target.runningAt().isPresent();
        if (running && !target.isDryRun()) {
            session.confirm("The broker will stop, and the server will be reloaded.");
        }
        // The undo script comes first: if it refuses, the server is still complete.
        StringBuilder commands = new StringBuilder();
        if (state.isSetUp() && target.begin("Server", "run reprise-undo.cli")) {
            commands.append(Distribution.script("reprise-undo.cli"));
        }
        if (state.hasBroker() && target.begin("Broker", "undeploy " + ServerState.EAR)) {
            commands.append("undeploy " + ServerState.EAR + "\n");
        }
        if (running && target.begin("Server", "reload")) {
            executeWithoutApplications(commands.toString());
        } else if (!target.isDryRun()) {
            target.execute(commands.toString(), Map.of(), Map.of());
        }
        target.report(target.isDryRun() ? "Data" : "Uninstalled", "the users and the database with its messages stay");
    }

    /** Applications depend on the broker, so it can be removed only while none of them runs. */
    private void executeWithoutApplications(String commands) throws IOException, InterruptedException {
        String resume = "reload --start-mode=normal\n";
        try {
            target.execute("reload --start-mode=admin-only\n" + commands + resume, Map.of(), Map.of());
        } catch (CommandFailure failure) {
            target.execute(resume, Map.of(), Map.of());
            throw failure;
        }
    }
}
