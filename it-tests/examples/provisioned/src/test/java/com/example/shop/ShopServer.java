package com.example.shop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.reprise.broker.it.process.FileTree;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.suite.RepriseClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs a copy of target/server as the Containerfile does, but on free loopback ports. It never runs as root. */
final class ShopServer implements AutoCloseable {
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final boolean ROOT = System.getProperty("user.name").equals("root");
    private static final String PASSWORD = "a 'secret' for $1";
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final Path home = Files.createTempDirectory("shop");
    private final int httpPort = FreePort.any();
    private final int managementPort = FreePort.any();
    private final Map<String, String> variables = new HashMap<>();
    private final Path log;
    private Process process;

    ShopServer(String name, ShopDatabase database) throws IOException, InterruptedException {
        log = Path.of("target", name + ".log");
        run("cp", "-R", "target/server/.", home.toString());
        run("chmod", "-R", "a+rX", home.toString());
        if (ROOT) {
            run("chown", "-R", "185:0", home + "/standalone");
        }
        for (var variable : database.variables().entrySet()) {
            set(variable.getKey(), variable.getValue());
        }
        set("REPRISE_ADMIN_PASSWORD", PASSWORD);
        variables.put("JBOSS_TX_NODE_ID", name);
        variables.put("LAUNCH_JBOSS_IN_BACKGROUND", "true");
        variables.put("JBOSS_HOME", home.toString());
        variables.put("JBOSS_JAVA_SIZING", "-Xms512m -Xmx1g -XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
    }

    /** A password goes into a file, as in kubernetes.yaml. */
    void set(String variable, String value) throws IOException {
        if (variable.endsWith("_PASSWORD")) {
            Path file = Files.writeString(home.resolve(variable), value);
            assertTrue(file.toFile().setReadable(true, false));
            variables.put(variable + "_FILE", file.toString());
        } else {
            variables.put(variable, value);
        }
    }

    /** Gives the server a copy of a file, and returns the copy's path. */
    String mount(Path file) throws IOException {
        Path copy = Files.copy(file, home.resolve(file.getFileName()));
        assertTrue(copy.toFile().setReadable(true, false));
        return copy.toString();
    }

    void start() throws IOException {
        List<String> command = new ArrayList<>();
        if (ROOT) {
            command.addAll(List.of("setpriv", "--reuid=185", "--regid=0", "--clear-groups"));
        }
        command.add(home + "/bin/standalone.sh");
        command.add("-Djboss.http.port=" + httpPort);
        command.add("-Djboss.management.http.port=" + managementPort);
        command.add("-Djboss.node.name=" + variables.get("JBOSS_TX_NODE_ID"));
        ProcessBuilder builder = new ProcessBuilder(command).directory(home.toFile());
        builder.environment().putAll(variables);
        process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    }

    /** Waits for a boot without errors, and then for the probes of kubernetes.yaml. */
    void awaitReady() throws IOException {
        await().atMost(TIMEOUT).until(() -> !process.isAlive() || log().matches("(?s).*WFLYSRV002[56].*"));
        assertTrue(log().contains("WFLYSRV0025"), log());
        for (String probe : List.of("started", "live", "ready")) {
            await(probe).atMost(TIMEOUT).ignoreExceptions().until(() -> health(probe).startsWith("{\"status\":\"UP\""));
        }
    }

    String health(String probe) throws IOException, InterruptedException {
        return get(managementPort, "/health/" + probe);
    }

    RepriseClient broker() {
        return new RepriseClient(URI.create("http://127.0.0.1:" + httpPort), "admin", PASSWORD);
    }

    /** Runs the server's own copy of the {@code reprise} command, and returns its output. */
    String reprise(String... arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(home + "/bin/reprise");
        builder.command().addAll(List.of(arguments));
        builder.environment().put("REPRISE_URL", "http://127.0.0.1:" + httpPort + "/reprise");
        builder.environment().put("REPRISE_USER", "admin");
        builder.environment().put("REPRISE_PASSWORD", PASSWORD);
        return run(builder);
    }

    /** Gives the VPNs their production settings, and returns the command's output. */
    String installForProduction() throws IOException, InterruptedException {
        return reprise(
                "server", "install", "--production", "--yes", "--wildfly=" + home, "--controller=127.0.0.1:" + managementPort);
    }

    /** Returns the sold items in alphabetical order. */
    List<String> sales() throws IOException, InterruptedException {
        return get(httpPort, "/shop/sales").lines().sorted().toList();
    }

    String log() throws IOException {
        return new String(Files.readAllBytes(log), UTF_8);
    }

    /** Sends SIGTERM to standalone.sh, as a container engine does. */
    void stop() throws InterruptedException {
        process.destroy();
        assertTrue(process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS), "the server has stopped");
    }

    void kill() throws InterruptedException {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        stop();
    }

    @Override
    public void close() throws IOException, InterruptedException {
        if (process != null && process.isAlive()) {
            kill();
        }
        FileTree.delete(home);
    }

    static void run(String... command) throws IOException, InterruptedException {
        run(new ProcessBuilder(command));
    }

    private static String run(ProcessBuilder builder) throws IOException, InterruptedException {
        Process command = builder.redirectErrorStream(true).start();
        String output = new String(command.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, command.waitFor(), output);
        return output;
    }

    private static String get(int port, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .timeout(TIMEOUT)
                .build();
        return HTTP.send(request, BodyHandlers.ofString()).body();
    }
}
