package io.reprise.broker.it.adapter;

import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.suite.SharedBroker;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;

/** Reads the part of the server's log that was written after a given point. */
final class ServerLog {
    private final Path file;
    private final long offset;

    private ServerLog(Path file, long offset) {
        this.file = file;
        this.offset = offset;
    }

    /** Returns a view that starts at the current end of the log. */
    static ServerLog fromNow() {
        Path log = SharedBroker.log();
        return new ServerLog(log, log.toFile().length());
    }

    /** Enables the adapter's debug logging of each XA branch's outcome. */
    static void enableXaLogging(ServerManagement management) {
        ModelNode add = Operations.createAddOperation(
                Operations.createAddress("subsystem", "logging", "logger", "io.reprise.broker.ra.xa"));
        add.get("level").set("DEBUG");
        management.call(add);
    }

    /** Waits for at least one line with the text. A line may be written after the effect that it reports is visible. */
    List<String> await(String text) {
        return Awaitility.await("a log line with: " + text)
                .atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(20))
                .until(() -> containing(text), lines -> !lines.isEmpty());
    }

    List<String> containing(String text) {
        try (InputStream log = Files.newInputStream(file)) {
            log.skipNBytes(offset);
            return new String(log.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.contains(text))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
