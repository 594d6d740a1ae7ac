package io.reprise.broker.cli.server;

import java.io.IOException;
import java.util.Map;

/** Removes the broker and the set-up from a server, for {@code server uninstall} and after a failed installation. */
record Removal(ServerTarget target, ServerState state) {
    void run(Dependents dependents) throws IOException, InterruptedException {
        boolean keepDriver = !dependents.ofDriver().isEmpty();
        if (keepDriver) {
            target.report("Driver", ServerState.DRIVER + " stays for " + String.join(", ", dependents.ofDriver()));
        }
        Map<String, String> values = Map.of("reprise.undo.keepDriver", String.valueOf(keepDriver));
        // The undo script comes first: if it refuses, the server is still complete.
        StringBuilder commands = new StringBuilder();
        if (state.isSetUp() && target.begin("Server", "run reprise-undo.cli")) {
            commands.append(Distribution.script("reprise-undo.cli"));
            ProductionProperty.OF_BROKER.stream()
                    .filter(property -> property.isIn(state))
                    .forEach(property -> commands.append(property.removeCommand()));
        }
        if (state.hasBroker() && target.begin("Broker", "undeploy " + ServerState.EAR)) {
            commands.append("undeploy " + ServerState.EAR + "\n");
        }
        if (target.runningAt().isPresent() && target.begin("Server", "reload")) {
            // Applications depend on the broker, so it can be removed only while none of them runs.
            target.executeWithoutApplications(commands.toString(), values, Map.of());
        } else if (!target.isDryRun()) {
            target.execute(commands.toString(), values, Map.of());
        }
    }
}
