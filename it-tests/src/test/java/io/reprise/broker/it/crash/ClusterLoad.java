package io.reprise.broker.it.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.server.ClusterNode;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Publishers on every node, and a sampler that measures how long each node's sends and beans stand still. Thread-safe. */
final class ClusterLoad implements AutoCloseable {
    /** Exceeds the number of messages that all publishers of a node can have in flight. */
    private static final int FRESH_MESSAGES = 30;

    private final Map<ClusterNode, NodeLoad> nodes = new ConcurrentHashMap<>();
    private final List<String> publishers = new CopyOnWriteArrayList<>();
    private final ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> sampling;
    private final Connection effects;
    private final Random random;

    private record NodeLoad(Publishers publishers, Progress sends, Progress commits) {}

    private static final class Progress {
        private long value;
        private long changedNanos = System.nanoTime();
        private long longestNanos;

        synchronized void sample(long current) {
            long now = System.nanoTime();
            longestNanos = Math.max(longestNanos, now - changedNanos);
            if (current != value) {
                value = current;
                changedNanos = now;
            }
        }

        synchronized long value() {
            return value;
        }

        synchronized long takeLongestNanos() {
            long longest = longestNanos;
            longestNanos = 0;
            return longest;
        }
    }

    ClusterLoad(ClusterStack stack, Random random) throws SQLException {
        this.random = random;
        effects = stack.applicationDatabase().connect();
        stack.nodes().forEach(this::start);
        sampling = sampler.scheduleWithFixedDelay(() -> nodes.forEach(this::sample), 0, 100, TimeUnit.MILLISECONDS);
    }

    /** Starts new publishers on a node whose earlier ones were stopped or killed. */
    void start(ClusterNode node) {
        Publishers started =
                Publishers.start(node.server().httpUri(), node.name() + "p" + publishers.size(), random, false);
        publishers.addAll(started.names());
        nodes.put(node, new NodeLoad(started, new Progress(), new Progress()));
    }

    void stop(ClusterNode node) {
        loadOf(node).publishers().stop();
    }

    /** Stops all publishers and returns the names of all that ever ran. */
    List<String> finish() {
        nodes.keySet().forEach(this::stop);
        return List.copyOf(publishers);
    }

    /** Waits until each node has had new sends confirmed, and one of its beans has committed new work. */
    void awaitService(List<ClusterNode> serving) {
        long sinceMillis = System.currentTimeMillis();
        Map<ClusterNode, Long> before = serving.stream()
                .collect(Collectors.toMap(
                        node -> node, node -> loadOf(node).publishers().acknowledged()));
        before.forEach((node, sent) -> Awaitility.await("service on " + node.name())
                .atMost(CrashStack.TIMEOUT)
                .untilAsserted(() -> {
                    if (sampling.isDone()) {
                        sampling.get();
                    }
                    assertThat(loadOf(node).sends().value())
                            .as("confirmed sends")
                            .isGreaterThan(sent + FRESH_MESSAGES);
                    assertThat(loadOf(node).commits().value())
                            .as("time of the last committed row")
                            .isGreaterThan(sinceMillis);
                }));
    }

    /** The longest time since the last call in which one of the nodes had no send confirmed, or no bean transaction committed. */
    Duration takeLongestPause(List<ClusterNode> serving) {
        return Duration.ofNanos(serving.stream()
                .map(this::loadOf)
                .flatMap(load -> Stream.of(load.sends(), load.commits()))
                .mapToLong(Progress::takeLongestNanos)
                .max()
                .orElseThrow());
    }

    private NodeLoad loadOf(ClusterNode node) {
        return Objects.requireNonNull(nodes.get(node));
    }

    private void sample(ClusterNode node, NodeLoad load) {
        load.sends().sample(load.publishers().acknowledged());
        try (PreparedStatement query =
                effects.prepareStatement("SELECT MAX(written) FROM effect WHERE node = ? AND step = ?")) {
            query.setString(1, node.name());
            query.setString(2, Work.STEP);
            try (ResultSet row = query.executeQuery()) {
                row.next();
                load.commits().sample(row.getLong(1));
            }
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }

    @Override
    public void close() throws SQLException {
        sampler.shutdownNow();
        effects.close();
    }
}
