package io.reprise.broker.it.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.process.ChildProcess;
import io.reprise.broker.it.process.ChildProcess.Readiness;
import io.reprise.broker.it.process.FileTree;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.process.JavaProcess;
import io.reprise.broker.it.process.Jcmd;
import io.reprise.broker.it.process.ProcessSpec;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.server.WildFlyHome;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;
import org.wildfly.plugin.tools.server.ServerManager;

/**
 * A freshly unpacked WildFly, operated through its own scripts. A test JVM has one at a time, always in the same folder and on the
 * same ports, so that Arquillian can also start it as the container {@code shipped}.
 */
public final class ShippedServer implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** For a program such as {@code reprise install}, which starts the server twice. */
    private static final Duration PROGRAM_TIMEOUT = TIMEOUT.multipliedBy(2);

    private static final List<Integer> PORTS = List.of(8080, 8443, 9990, 3528, 3529);

    public static final Path HOME =
            Path.of("target", "it", "shipped-" + ProcessHandle.current().pid()).toAbsolutePath();
    public static final int PORT_OFFSET = freeOffset();
    public static final int MANAGEMENT_PORT = 9990 + PORT_OFFSET;
    public static final URI HTTP_URI = URI.create("http://127.0.0.1:" + (8080 + PORT_OFFSET));

    private final Path javaHome;
    private final Path home;
    private ChildProcess server;

    private ShippedServer(Path home, Path javaHome) {
        this.home = home;
        this.javaHome = javaHome;
    }

    /** Replaces the previous server. Read-only files are hard links into the distribution; configurations are copies. */
    public static ShippedServer unpack() throws IOException {
        return unpack(WildFlyHome.fromBuild().folder(), Path.of(System.getProperty("java.home")));
    }

    /** Replaces the previous server with the given distribution, whose scripts run on the given JDK. */
    static ShippedServer unpack(Path shipped, Path javaHome) throws IOException {
        FileTree.delete(HOME);
        try (Stream<Path> files = Files.walk(shipped)) {
            for (Path file : (Iterable<Path>) files::iterator) {
                Path target = HOME.resolve(shipped.relativize(file));
                boolean writable = shipped.relativize(file).startsWith("standalone")
                        || shipped.relativize(file).startsWith("domain");
                if (Files.isDirectory(file)) {
                    Files.createDirectories(target);
                } else if (writable) {
                    Files.copy(file, target);
                } else {
                    Files.createLink(target, file);
                }
            }
        }
        new WildFlyHome(shipped).copyFullProfileTo(HOME.resolve("standalone"));
        return new ShippedServer(HOME, javaHome);
    }

    /** Creates a server in another folder, with the same ports. Its modules are a link into the distribution. */
    static ShippedServer unpackInto(Path home) throws IOException {
        Path shipped = WildFlyHome.fromBuild().folder();
        for (String folder : List.of("bin", "standalone", "welcome-content")) {
            FileTree.copy(shipped.resolve(folder), home.resolve(folder));
        }
        try (Stream<Path> programs = Files.list(home.resolve("bin"))) {
            programs.forEach(
                    program -> assertThat(program.toFile().setExecutable(true)).isTrue());
        }
        Files.copy(shipped.resolve("jboss-modules.jar"), home.resolve("jboss-modules.jar"));
        Files.createSymbolicLink(
                home.resolve("modules"), shipped.resolve("modules").toAbsolutePath());
        WildFlyHome.fromBuild().copyFullProfileTo(home.resolve("standalone"));
        return new ShippedServer(home, Path.of(System.getProperty("java.home")));
    }

    /** Returns the lines of the active configuration file, without indentation. */
    List<String> configuration() throws IOException {
        return configuration("standalone-full.xml");
    }

    List<String> configuration(String file) throws IOException {
        try (Stream<String> lines = Files.lines(home.resolve("standalone/configuration/" + file))) {
            return lines.map(String::strip).filter(line -> !line.isEmpty()).toList();
        }
    }

    /** Returns the line of the configuration that has the transaction node identifier. */
    String nodeIdentifier() throws IOException {
        return configuration().stream()
                .filter(line -> line.contains(" node-identifier="))
                .findFirst()
                .orElseThrow();
    }

    /** Returns what an uninstallation restores. */
    List<String> configurationWithoutNodeIdentifier() throws IOException {
        String identifier = nodeIdentifier();
        return configuration().stream().filter(line -> !line.equals(identifier)).toList();
    }

    /** Replaces text in the configuration file of the stopped server. */
    public static void editConfiguration(String text, String replacement) throws IOException {
        Path file = HOME.resolve("standalone/configuration/standalone-full.xml");
        assertThat(file).content().contains(text);
        Files.writeString(file, Files.readString(file).replace(text, replacement));
    }

    static void removeFromConfiguration(String regex) throws IOException {
        Path file = HOME.resolve("standalone/configuration/standalone-full.xml");
        assertThat(file).content().containsPattern(regex);
        Files.writeString(file, Files.readString(file).replaceAll(regex, ""));
    }

    /** Opens a management connection, which the caller closes. */
    public static ServerManagement management() {
        return ServerManagement.connect(MANAGEMENT_PORT);
    }

    /** Reloads the server and waits until it has started again. */
    public static void reload() throws IOException {
        long before = completedStarts();
        long pid;
        try (ServerManagement management = management()) {
            pid = processId(management);
            ServerManager.builder().client(management.client()).standalone().executeReload();
        }
        try {
            await().atMost(TIMEOUT).until(() -> completedStarts() > before);
        } catch (ConditionTimeoutException timeout) {
            throw new AssertionError(
                    "The reload did not end. The service threads are at " + serviceThreadPositions(pid), timeout);
        }
    }

    /** Kills the JVM of the running server, whoever started it, and waits for its end. */
    public static void killRunning() {
        ProcessHandle process;
        try (ServerManagement management = management()) {
            process = ProcessHandle.of(processId(management)).orElseThrow();
        }
        process.destroyForcibly();
        await().atMost(TIMEOUT).until(() -> !process.isAlive());
    }

    private static long processId(ServerManagement management) {
        ModelNode runtime = Operations.createAddress("core-service", "platform-mbean", "type", "runtime");
        String pidAndHost = management
                .call(Operations.createReadAttributeOperation(runtime, "name"))
                .asString();
        return Long.parseLong(pidAndHost.substring(0, pidAndHost.indexOf('@')));
    }

    /** Returns the innermost frame outside the JDK of each thread that starts and stops services. */
    private static List<String> serviceThreadPositions(long pid) throws IOException {
        return Stream.of(Jcmd.run(pid, "Thread.print").split("\n\n", -1))
                .filter(stack -> stack.matches("(?s)\"(MSC service thread|ServerService Thread).*"))
                .flatMap(stack -> stack.lines()
                        .filter(line -> line.matches("\tat (org|io|com)\\..*"))
                        .limit(1))
                .map(line -> line.substring("\tat ".length()))
                .toList();
    }

    private static long completedStarts() throws IOException {
        try (Stream<String> lines =
                Files.lines(HOME.resolve("standalone/log/server.log"), StandardCharsets.ISO_8859_1)) {
            return lines.filter(ShippedServer::reportsStart).count();
        }
    }

    private static boolean reportsStart(String line) {
        return line.contains("WFLYSRV0025:") || line.contains("WFLYSRV0026:");
    }

    /** Reads a runtime attribute of an Artemis queue, such as {@code message-count}. */
    public static long artemisCounter(String queue, String attribute) {
        ModelNode address = Operations.createAddress(
                "subsystem", "messaging-activemq", "server", "default", "runtime-queue", "jms.queue." + queue);
        try (ServerManagement management = management()) {
            return management
                    .call(Operations.createReadAttributeOperation(address, attribute))
                    .asLong();
        }
    }

    /** @param roles separated by commas */
    public void addUser(String name, String password, String roles) {
        run(home, "add-user.sh", "-a", "-u", name, "-p", password, "-g", roles).assertSuccess();
    }

    /** Runs one of the server's programs in a folder, and returns its exit status and output. */
    ProgramResult run(Path folder, String program, String... arguments) {
        return run(folder, Map.of(), program, arguments);
    }

    ProgramResult run(Path folder, Map<String, String> variables, String program, String... arguments) {
        Map<String, String> environment = new HashMap<>(environment());
        environment.putAll(variables);
        List<String> command =
                new ArrayList<>(List.of(home.resolve("bin").resolve(program).toString()));
        command.addAll(List.of(arguments));
        ChildProcess process = ChildProcess.start(new ProcessSpec(
                program,
                command,
                folder,
                environment,
                home.resolve(Path.of(program).getFileName() + ".log"),
                line -> false));
        if (!process.awaitExit(PROGRAM_TIMEOUT)) {
            process.killTree();
            throw new AssertionError("The program did not end. " + process.report());
        }
        return new ProgramResult(process.exitStatus(), String.join("\n", process.lastLines()));
    }

    /** The exit status and output of a program. */
    public record ProgramResult(int status, String output) {
        public void assertSuccess() {
            assertThat(status).as(output).isZero();
        }
    }

    public void start(String databasePassword, String... options) {
        List<String> command = new ArrayList<>(List.of(
                home.resolve("bin/standalone.sh").toString(),
                "-c",
                "standalone-full.xml",
                "-Djboss.socket.binding.port-offset=" + PORT_OFFSET));
        command.addAll(List.of(options));
        server = ChildProcess.start(new ProcessSpec(
                "WildFly",
                command,
                home,
                environment(databasePassword),
                home.resolve("console.log"),
                ShippedServer::reportsStart));
        if (server.awaitReady(TIMEOUT) != Readiness.READY) {
            throw new AssertionError("The server does not start: " + server.lastLines());
        }
    }

    /** Kills the JVM that {@link #start} launched, and waits for its script to end. */
    void kill() {
        server.killDescendants();
        assertThat(server.awaitExit(TIMEOUT)).isTrue();
    }

    @Override
    public void close() {
        if (server != null && server.isAlive()) {
            server.terminate(TIMEOUT);
        }
    }

    private Map<String, String> environment() {
        return Map.of(
                "JBOSS_HOME",
                home.toString(),
                "JAVA_HOME",
                javaHome.toString(),
                "LAUNCH_JBOSS_IN_BACKGROUND",
                "1",
                "JAVA_OPTS",
                String.join(" ", JavaProcess.serverOptions()) + " -Djava.net.preferIPv4Stack=true");
    }

    private Map<String, String> environment(String databasePassword) {
        Map<String, String> variables = new HashMap<>(environment());
        variables.put("REPRISE_DB_PASSWORD", databasePassword);
        return variables;
    }

    /** Starts from the process id, so that parallel test JVMs differ, and stays below the ephemeral ports. */
    static int freeOffset() {
        for (int offset = 100 + 2 * (int) (ProcessHandle.current().pid() % 9_000); offset < 22_000; offset += 211) {
            int candidate = offset;
            if (PORTS.stream().allMatch(port -> FreePort.reserve(port + candidate))) {
                return offset;
            }
        }
        throw new IllegalStateException("No free ports");
    }
}
