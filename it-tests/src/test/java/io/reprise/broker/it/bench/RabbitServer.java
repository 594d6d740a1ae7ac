package io.reprise.broker.it.bench;

import io.reprise.broker.it.process.ChildProcess;
import io.reprise.broker.it.process.FileTree;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.process.ProcessSpec;
import io.reprise.broker.it.server.ApplicationUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The RabbitMQ on the {@code PATH}, with its own data and port mapper, listening on free loopback ports only. */
final class RabbitServer implements AutoCloseable {
    private static final Duration LIMIT = Duration.ofMinutes(2);

    private final Deque<ChildProcess> processes = new ArrayDeque<>();
    private final int port = FreePort.any();

    static boolean isInstalled() {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "rabbitmq-server")));
    }

    /**
     * Starts RabbitMQ and returns its MQTT port. Persistent sessions get durable queues of the given type, and the same
     * limit of unacknowledged messages as in Reprise.
     */
    int start(Path parent, String queueType, ApplicationUser user) throws IOException {
        Path folder = parent.resolve("rabbitmq-" + queueType);
        FileTree.delete(folder);
        Path home = Files.createDirectories(folder).toAbsolutePath();
        Path config = Files.writeString(
                home.resolve("rabbitmq.conf"), """
        listeners.tcp = none
        distribution.listener.interface = 127.0.0.1
        mqtt.listeners.tcp.1 = 127.0.0.1:%d
        mqtt.durable_queue_type = %s
        mqtt.prefetch = 1024
        default_user = %s
        default_pass = %s
        """.formatted(port, queueType, user.name(), user.password()));
        Map<String, String> environment = Map.of(
                "HOME",
                home.toString(),
                "ERL_EPMD_ADDRESS",
                "127.0.0.1",
                "ERL_EPMD_PORT",
                "" + FreePort.any(),
                "RABBITMQ_DIST_PORT",
                "" + FreePort.any(),
                "RABBITMQ_NODENAME",
                "bench@localhost",
                "RABBITMQ_CONFIG_FILE",
                config.toString(),
                "RABBITMQ_ENABLED_PLUGINS_FILE",
                Files.writeString(home.resolve("plugins"), "[rabbitmq_mqtt].").toString(),
                "RABBITMQ_MNESIA_BASE",
                home.resolve("data").toString(),
                "RABBITMQ_LOG_BASE",
                home.toString());
        run(new ProcessSpec(
                "epmd",
                List.of("epmd", "-d"),
                home,
                environment,
                home.resolve("epmd.log"),
                line -> line.contains("epmd running")));
        run(new ProcessSpec(
                "RabbitMQ",
                List.of("rabbitmq-server"),
                home,
                environment,
                home.resolve("console.log"),
                line -> line.contains("completed with")));
        processes.element().lastLines().stream()
                .filter(line -> line.matches(".*RabbitMQ \\d.*"))
                .forEach(line -> System.out.println(line.replace("#", "").strip()));
        return port;
    }

    private void run(ProcessSpec spec) {
        ChildProcess process = ChildProcess.start(spec);
        processes.push(process);
        if (process.awaitReady(LIMIT) != ChildProcess.Readiness.READY) {
            throw new IllegalStateException(spec.name() + " did not start; see " + spec.log());
        }
    }

    @Override
    public void close() {
        processes.forEach(process -> process.terminate(LIMIT));
    }
}
