package io.reprise.broker.cli.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.reprise.broker.cli.terminal.ExitCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs a stopped server for the length of a check, on free loopback ports. */
final class TrialStart implements AutoCloseable {
    private static final Pattern LISTENER = Pattern.compile("WFLYUT0006: .* HTTP listener .* on (\\S+:\\d+)");
    private static final Pattern STARTED = Pattern.compile("WFLYSRV002[56]:");
    private static final Pattern BROKER_FAILED = Pattern.compile("WFLYCTL0013: .*\"deployment\" => \"broker-ear.ear\"");
    private static final int START_SECONDS = 300;
    private static final int STOP_SECONDS = 90;

    private final Path output;
    private final Process process;

    TrialStart(WildFly wildFly, String configurationFile, Optional<String> databasePassword) throws IOException {
        output = Files.createDirectories(wildFly.home().resolve("standalone/log"))
                .resolve("reprise-install.log");
        ProcessBuilder server = wildFly.program(
                        "standalone",
                        List.of(
                                "-c",
                                configurationFile,
                                "-b=127.0.0.1",
                                "-Djboss.socket.binding.port-offset=" + freeOffset()))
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
                throw ExitCode.FAILED.failure("WildFly cannot deploy the broker. See " + output + ".");
            }
            if (STARTED.matcher(log).find()) {
                Matcher listener = LISTENER.matcher(log);
                if (!listener.find()) {
                    break;
                }
                return listener.group(1);
            }
        }
        throw ExitCode.FAILED.failure("WildFly did not report that it serves HTTP. See " + output + ".");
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
