package io.reprise.broker.cli.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs a stopped server for the length of a check, on free loopback ports. It needs no console log, which a server may lack [WILDFLY.md 61]. */
final class TrialStart implements AutoCloseable {
    private static final Pattern LISTENER = Pattern.compile("WFLYUT0006: .* HTTP listener .* on (\\S+:\\d+)");
    private static final Pattern BROKER_FAILED = Pattern.compile("WFLYCTL0013: .*\"deployment\" => \"broker-ear.ear\"");
    private static final String NOT_DEPLOYED = "WildFly cannot deploy the broker";
    private static final int START_SECONDS = 300;
    private static final int STOP_SECONDS = 90;

    private final Path output;
    private final Path marker;
    private final TrialAddress configured;
    private final Process process;

    TrialStart(ServerState state, String configurationFile, Optional<String> databasePassword) throws IOException {
        WildFly wildFly = state.wildFly();
        output = Files.createDirectories(wildFly.home().resolve("standalone/log"))
                .resolve("reprise-install.log");
        Path temporary = Files.createDirectories(wildFly.home().resolve("standalone/tmp"));
        marker = wildFly.startupMarker();
        Files.deleteIfExists(marker);
        configured = new TrialAddress(state, System.getenv(), freeOffset());
        List<String> arguments =
                new ArrayList<>(List.of("-c", configurationFile, "-Djboss.server.temp.dir=" + temporary));
        arguments.addAll(configured.arguments());
        ProcessBuilder server = wildFly.program("standalone", arguments)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        databasePassword.ifPresent(password -> server.environment().put(InstallCommand.PASSWORD_VARIABLE, password));
        process = server.start();
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    /** Waits until the server has started, and returns its HTTP address. */
    String awaitAddress() throws IOException, InterruptedException {
        for (int polls = 0; polls < START_SECONDS * 4 && !process.waitFor(250, TimeUnit.MILLISECONDS); polls++) {
            String log = Files.readString(output, ISO_8859_1);
            if (BROKER_FAILED.matcher(log).find()) {
                throw failure(NOT_DEPLOYED);
            }
            if (Files.exists(marker)) {
                String address = LISTENER.matcher(log)
                        .results()
                        .map(listener -> listener.group(1))
                        .findFirst()
                        .or(configured::address)
                        .orElseThrow(
                                () -> failure(
                                        "Neither WildFly's configuration nor its console gives the HTTP port. Install on the running server"));
                requireBroker(address);
                return address;
            }
        }
        throw failure(
                process.isAlive()
                        ? "WildFly did not start within " + START_SECONDS + " s"
                        : "WildFly stopped while it started");
    }

    private void requireBroker(String address) {
        try (var http = BrokerHttp.ofAnyVersion(BrokerHttp.baseUrl(address), "")) {
            if (http.send("GET", "/health/live", Map.of(), null).status() == 404) {
                throw failure(NOT_DEPLOYED);
            }
        }
    }

    private CommandFailure failure(String reason) {
        return ExitCode.FAILED.failure(reason + ". See " + output + " and the server's own log.");
    }

    /** Returns an offset at which WildFly's stock ports are free, and below the ephemeral ones. */
    private static int freeOffset() {
        return ThreadLocalRandom.current()
                .ints(100, 10_000, 22_000)
                .filter(offset -> IntStream.of(8080, 8443, 9990, 3528, 3529).allMatch(port -> isFree(port + offset)))
                .findFirst()
                .orElseThrow(() -> ExitCode.FAILED.failure("There are no free ports to start WildFly on."));
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException inUse) {
            return false;
        }
    }

    /** The start script does not pass signals on to the JVM. */
    @Override
    public void close() {
        List<ProcessHandle> all = Stream.concat(process.descendants(), Stream.of(process.toHandle()))
                .toList();
        all.forEach(ProcessHandle::destroy);
        CompletableFuture.allOf(all.stream().map(ProcessHandle::onExit).toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, STOP_SECONDS, TimeUnit.SECONDS)
                .join();
        all.forEach(ProcessHandle::destroyForcibly);
    }
}
