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

/** The production settings that WildFly lacks: system properties and the heap. */
final class ProductionServer {
    private static final Pattern STOCK_HEAP = Pattern.compile("(?i)(JBOSS_JAVA_SIZING=\"?-Xms64m) -Xmx512m");

    private final ServerTarget target;
    private final StringBuilder propertyCommands = new StringBuilder();
    private boolean raisesHeap;

    ProductionServer(ServerTarget target) {
        this.target = target;
    }

    /** Reports the changes. Without this call, or in a dry run, the other methods make none. */
    void plan(ServerState state) throws IOException {
        ProductionProperty.OF_BROKER.forEach(property -> planProperty(state, property));
        planHeap(target.wildFly().javaOptionsFile());
        if (state.isClusterNode()) {
            target.leave(
                    "run this command on each node that has not had it. The nodes share the VPNs' settings, but not WildFly's");
        }
    }

    private void planProperty(ServerState state, ProductionProperty property) {
        Optional<String> existing =
                property.isIn(state) ? Optional.of(property.value()) : state.property(property.name());
        if (existing.isPresent()) {
            target.report("Production", "keeps " + property.name() + "=" + existing.get());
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

    /** Completes the changes, once the commands have run. Returns whether there were any. */
    boolean finish() throws IOException {
        if (raisesHeap) {
            raiseHeap();
        }
        return raisesHeap || !propertyCommands.isEmpty();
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
