package io.reprise.broker.cli.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardCopyOption.COPY_ATTRIBUTES;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** The production settings that WildFly lacks: system properties, a transaction node identifier and the heap. */
final class ProductionServer {
    private static final Pattern STOCK_HEAP = Pattern.compile("(?i)(JBOSS_JAVA_SIZING=\"?-Xms64m) -Xmx512m");

    /** Narayana accepts the period under several names. */
    private static final String ANY_RECOVERY_PERIOD =
            "//system-properties/property[contains(@name, '.periodicRecoveryPeriod')]/@name";

    private final ServerTarget target;
    private final StringBuilder propertyCommands = new StringBuilder();
    private String identifierCommand = "";
    private boolean raisesHeap;

    ProductionServer(ServerTarget target) {
        this.target = target;
    }

    /** Reports the changes. Without this call, or in a dry run, the other methods make none. */
    void plan(ServerState state) throws IOException {
        planIdentifier(new NodeIdentifier(state, target.runningAt().isPresent()));
        planProperty(state, ProductionProperty.RECOVERY_PERIOD, state.text(ANY_RECOVERY_PERIOD));
        ProductionProperty.OF_BROKER.forEach(property -> planProperty(state, property, property.name()));
        planHeap(target.wildFly().javaOptionsFile());
        if (state.isClusterNode()) {
            target.leave(
                    "run this command on each node that has not had it. The nodes share the VPNs' settings, but not WildFly's");
        }
    }

    private void planIdentifier(NodeIdentifier identifier) throws IOException {
        if (identifier.isChosen()) {
            target.report("Production", "keeps the transaction node identifier");
            return;
        }
        Optional<String> obstacle = identifier.obstacle();
        if (obstacle.isPresent()) {
            target.leave(
                    "unless you start the server with jboss.tx.node.id, it keeps the default node identifier, because "
                            + obstacle.get());
        } else if (target.begin("Production", "generate a transaction node identifier")) {
            identifierCommand = NodeIdentifier.command();
        }
    }

    private void planProperty(ServerState state, ProductionProperty property, String existingName) {
        Optional<String> existing = property.isIn(state) ? Optional.of(property.value()) : state.property(existingName);
        if (existing.isPresent()) {
            target.report("Production", "keeps " + existingName + "=" + existing.get());
        } else if (target.begin("Production", "set " + property.name() + "=" + property.value())) {
            propertyCommands.append(property.addCommand());
        }
    }

    private void planHeap(Path file) throws IOException {
        if (!Files.exists(file)
                || !STOCK_HEAP.matcher(Files.readString(file, ISO_8859_1)).find()) {
            target.report("Production", "keeps the size of the heap");
        } else if (Files.isWritable(file) && Files.isWritable(file.toRealPath().resolveSibling("."))) {
            raisesHeap = target.begin("Production", "raise the default heap to 1 GB in " + file.getFileName());
        } else {
            target.leave("set -Xmx1g in " + file + ", which this user may not change");
        }
    }

    String propertyCommands() {
        return propertyCommands.toString();
    }

    /** It must follow any reload, because only a restart applies the identifier to all of the transaction manager. */
    String identifierCommand() {
        return identifierCommand;
    }

    /** Completes the changes, once the commands have run. */
    void finish() throws IOException {
        if (raisesHeap) {
            raiseHeap();
        }
        if (target.runningAt().isPresent() && (raisesHeap || !(propertyCommands + identifierCommand).isEmpty())) {
            target.leave("stop and start the server"
                    + (identifierCommand.isEmpty() ? "" : " before you deploy an application")
                    + ". A reload does not apply all of its new settings");
        }
    }

    private void raiseHeap() throws IOException {
        Path file = target.wildFly().javaOptionsFile().toRealPath();
        Path copy = Files.copy(
                file, file.resolveSibling(file.getFileName() + ".reprise"), COPY_ATTRIBUTES, REPLACE_EXISTING);
        Files.writeString(
                copy, STOCK_HEAP.matcher(Files.readString(file, ISO_8859_1)).replaceAll("$1 -Xmx1g"), ISO_8859_1);
        Files.move(copy, file, ATOMIC_MOVE);
    }
}
