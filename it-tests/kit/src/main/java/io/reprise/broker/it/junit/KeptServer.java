package io.reprise.broker.it.junit;

import io.reprise.broker.it.junit.KeeperFolder.Lock;
import io.reprise.broker.it.process.ChildProcess;
import io.reprise.broker.it.process.ProcessSpec;
import io.reprise.broker.it.server.ServerFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * A server that outlives the test's JVM, so that the next run need not start one. A run claims the project's {@link KeeperFolder}, and
 * checks the server that is described there. Unless that server is as a new one would be, the run replaces its {@link ServerKeeper}.
 */
final class KeptServer {
    private static final Duration START_TIMEOUT = Duration.ofMinutes(15);
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(5);
    private static final String FINGERPRINT = "fingerprint";

    /** Holds this JVM's locks until it ends. */
    private static @Nullable KeeperFolder claimed;

    private KeptServer() {}

    /** Returns empty if another JVM is using the server. Call it once per JVM. */
    static Optional<ServerAccess> claim() {
        try {
            KeeperSettings settings = new KeeperSettings();
            claimed = new KeeperFolder();
            if (claimed.tryLock(Lock.CLAIMED) == null) {
                report("starting a temporary server, because another run is using the kept one");
                return Optional.empty();
            }
            claimed.lock(Lock.IN_USE);
            return Optional.of(reuseOrStart(claimed, settings));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot keep a server in " + KeeperFolder.PATH + ": " + e, e);
        }
    }

    private static ServerAccess reuseOrStart(KeeperFolder folder, KeeperSettings settings) throws IOException {
        String obstacle = obstacle(isRunning(folder) ? folder.read() : new Properties(), settings.fingerprint());
        if (obstacle == null) {
            report("reusing the kept server");
        } else {
            report("starting a server to keep, because " + obstacle);
            stop(folder);
            start(settings);
        }
        return ServerAccess.of(folder.read());
    }

    /**
     * WildFly records each deployment and each change by a set-up task in its configuration file. The agent answers only in test mode and
     * to the right secret, and a reload gives it another id.
     */
    static Properties describe(ServerAccess server, String fingerprint) throws IOException {
        Properties description = server.toProperties();
        description.setProperty(FINGERPRINT, fingerprint);
        description.setProperty("agent", server.driver().instanceId());
        description.setProperty(
                "configuration", KeeperSettings.checksum(server.folder().resolve("configuration/standalone-full.xml")));
        return description;
    }

    /** Prepares the kept server for this run, or returns why it cannot be used. */
    static @Nullable String obstacle(Properties description, String fingerprint) {
        if (description.isEmpty()) {
            return "none is running";
        }
        if (!fingerprint.equals(description.getProperty(FINGERPRINT))) {
            return "the EAR or a setting has changed";
        }
        ServerAccess server = ServerAccess.of(description);
        try {
            if (!describe(server, fingerprint).equals(description)) {
                return "an earlier run has reloaded the server, or left a deployment or another change in it";
            }
            server.driver().beginRun();
            return null;
        } catch (IOException | UncheckedIOException | IllegalStateException e) {
            return "the kept one has failed: " + e.getMessage();
        }
    }

    private static boolean isRunning(KeeperFolder folder) throws IOException {
        try (FileLock free = folder.tryLock(Lock.RUNNING)) {
            return free == null;
        }
    }

    /** The deletion is repeated, because the keeper of an interrupted run may still be starting. */
    private static void stop(KeeperFolder folder) {
        Awaitility.await("the end of the kept server")
                .atMost(STOP_TIMEOUT)
                .pollInSameThread()
                .until(() -> {
                    folder.deleteDescription();
                    return !isRunning(folder);
                });
    }

    private static void start(KeeperSettings settings) throws IOException {
        Path log = KeeperFolder.PATH.resolve("keeper.log");
        Files.deleteIfExists(log);
        ChildProcess keeper = ChildProcess.start(new ProcessSpec(
                "The kept server",
                settings.command(KeeperFolder.PATH.resolve("java-options")),
                Path.of("").toAbsolutePath(),
                Map.of(),
                log,
                ServerKeeper.READY::equals));
        if (keeper.awaitReady(START_TIMEOUT) != ChildProcess.Readiness.READY) {
            keeper.terminate(STOP_TIMEOUT);
            throw new ServerFailure(keeper.lastLines().stream()
                    .filter(line -> line.startsWith(ServerKeeper.FAILED))
                    .findFirst()
                    .orElse(ServerKeeper.FAILED + "see " + log));
        }
    }

    private static void report(String decision) {
        System.out.println("Reprise: " + decision);
    }
}
