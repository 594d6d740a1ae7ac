package io.reprise.broker.it.server;

import io.reprise.broker.it.process.ChildProcess;
import io.reprise.broker.it.process.ChildProcess.Readiness;
import io.reprise.broker.it.process.FileTree;
import io.reprise.broker.it.process.ProcessSpec;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A WildFly server in a child process, with its own base directory.
 *
 * <p>Deployments, ports and the transaction log are preserved across {@link #stop}, {@link #kill} and {@link #start}.
 * Used by one thread at a time.
 */
public final class WildFlyServer implements AutoCloseable {

    private static final Duration START_TIMEOUT = Duration.ofMinutes(5);
    private static final Duration STOP_TIMEOUT = Duration.ofMinutes(2);
    private static final int MAX_PORT_ATTEMPTS = 5;

    private final ServerSettings settings;
    /** Prevents servers that share a database from recovering each other's transactions. At most 23 bytes. */
    private final String nodeIdentifier;

    private @Nullable ServerPorts ports;
    private @Nullable ChildProcess process;
    private @Nullable ServerManagement management;

    private WildFlyServer(ServerSettings settings) {
        this.settings = settings;
        this.nodeIdentifier = settings.properties()
                .getOrDefault(
                        ServerSettings.NODE_IDENTIFIER,
                        UUID.randomUUID().toString().substring(0, 18));
    }

    /** Creates a fresh base directory, deleting any existing content. Does not start the server. */
    public static WildFlyServer create(ServerSettings settings) {
        return create(settings, List.of());
    }

    /** As {@link #create(ServerSettings)}, with further CLI commands applied to the configuration. */
    public static WildFlyServer create(ServerSettings settings, List<String> commands) {
        try {
            FileTree.delete(settings.baseDirectory());
            BaseDirectoryCache.copyTo(
                    settings.home(), settings.configuration().script(commands), settings.baseDirectory());
            DriverModule.add(settings.baseDirectory());
            PropertiesFile.write(settings.baseDirectory(), settings.properties());
            writeUsers(settings);
        } catch (IOException failure) {
            throw new ServerFailure(
                    "The server's folder " + settings.baseDirectory() + " cannot be prepared: " + failure, failure);
        }
        return new WildFlyServer(settings);
    }

    /**
     * Starts the server, and returns when the boot has finished, including deployments.
     *
     * @throws ServerFailure if a port is in use, or with the first error of the boot
     */
    public void start() {
        if (start(false) == Boot.WITH_ERRORS) {
            List<String> output = requireStarted().lastLines();
            kill();
            throw new ServerFailure(
                    "The server started with errors: " + ServerCommand.firstError(output) + " (see " + log() + ")");
        }
    }

    /** Like {@link #start}, but leaves the server running after boot errors, such as an unavailable database. */
    public Boot startEvenWithErrors() {
        return start(true);
    }

    /** The result of a boot. */
    public enum Boot {
        CLEAN,
        WITH_ERRORS
    }

    /** Shuts the server down cleanly: requests and deliveries finish, and deployments stop. */
    public void stop() {
        closeManagement();
        if (process != null && process.isAlive()) {
            process.terminate(STOP_TIMEOUT);
        }
    }

    /** Sends SIGKILL. */
    public void kill() {
        requireStarted().kill();
        closeManagement();
    }

    /** Sends SIGSTOP, which simulates a long pause of the machine. Connections stay open. */
    public void pause() {
        requireStarted().pause();
    }

    /** Sends SIGCONT, after {@link #pause}. */
    public void resume() {
        requireStarted().resume();
    }

    /** Writes a thread dump to the server's log, to diagnose a test that timed out. */
    public void dumpThreads() {
        requireStarted().dumpThreads();
    }

    /** Stops the server. Its directory is kept for the log. */
    @Override
    public void close() {
        stop();
    }

    public boolean isRunning() {
        return process != null && process.isAlive();
    }

    public long pid() {
        return requireStarted().pid();
    }

    /** Returns the base URI of applications, {@code http://127.0.0.1:<port>}, without a path. */
    public URI httpUri() {
        return URI.create("http://127.0.0.1:" + ports().http());
    }

    public int managementPort() {
        return ports().management();
    }

    /** Returns the file with the server's output from all boots. */
    public Path log() {
        return settings.baseDirectory().resolve("log").resolve("console.log");
    }

    /** Returns the management client of the running server. */
    public ServerManagement management() {
        ChildProcess alive = requireStarted();
        if (management == null) {
            management = ServerManagement.connect(ports().management());
        }
        if (!alive.isAlive()) {
            throw new IllegalStateException("The server isn't running");
        }
        return management;
    }

    private Boot start(boolean allowErrors) {
        if (isRunning()) {
            throw new IllegalStateException("The server is already running, as process " + pid());
        }
        boolean portsAreFixed = ports != null || settings.httpPort() != 0 && settings.managementPort() != 0;
        for (int tries = 1; ; tries++) {
            // Newly chosen ports are not probed again: a process that another thread is starting may briefly hold the
            // first probe's socket.
            (ports == null ? new ServerPorts(settings.httpPort(), settings.managementPort()) : ports).checkFree();
            Boot boot = boot(ports == null ? ServerPorts.of(settings) : ports);
            boolean busyPort = boot == Boot.WITH_ERRORS
                    && ServerCommand.hasPortConflict(requireStarted().lastLines());
            if (!busyPort || portsAreFixed || tries == MAX_PORT_ATTEMPTS || allowErrors) {
                return boot;
            }
            kill();
            ports = null;
        }
    }

    private Boot boot(ServerPorts chosen) {
        ports = chosen;
        ChildProcess started = ChildProcess.start(new ProcessSpec(
                "WildFly",
                ServerCommand.of(settings, chosen, nodeIdentifier),
                settings.baseDirectory(),
                Map.of("JBOSS_HOME", settings.home().folder().toString()),
                log(),
                ServerCommand.BOOT_FINISHED));
        process = started;
        Readiness readiness = started.awaitReady(START_TIMEOUT);
        if (readiness == Readiness.READY) {
            return ServerCommand.bootedWithErrors(started.lastLines()) ? Boot.WITH_ERRORS : Boot.CLEAN;
        }
        started.kill();
        String message = readiness == Readiness.ENDED
                ? "The server exited during start-up: " + ServerCommand.firstError(started.lastLines())
                : "The server did not start within " + START_TIMEOUT.toSeconds() + " s";
        throw new ServerFailure(message + " (see " + log() + ")");
    }

    private ChildProcess requireStarted() {
        if (process == null) {
            throw new IllegalStateException("The server in " + settings.baseDirectory() + " wasn't started");
        }
        return process;
    }

    private ServerPorts ports() {
        if (ports == null) {
            throw new IllegalStateException("The server in " + settings.baseDirectory() + " wasn't started");
        }
        return ports;
    }

    private void closeManagement() {
        if (management != null) {
            management.close();
            management = null;
        }
    }

    private static void writeUsers(ServerSettings settings) throws IOException {
        Path configuration = settings.baseDirectory().resolve("configuration");
        List<ApplicationUser> users = settings.users();
        Files.write(
                configuration.resolve("application-users.properties"),
                users.stream().map(ApplicationUser::userLine).toList());
        Files.write(
                configuration.resolve("application-roles.properties"),
                users.stream().map(ApplicationUser::rolesLine).toList());
    }
}
