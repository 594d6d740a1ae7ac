package io.reprise.broker.web.simulation;

import static io.reprise.broker.model.documentation.CampaignPage.format;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.documentation.CampaignPage;
import io.reprise.broker.model.testing.Seeds;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.logging.Handler;
import java.util.logging.Logger;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Looks for messages that are lost between an application and the engine while something changes. It runs the engine, the listeners and the
 * web module in one JVM on MariaDB. A <em>round</em> takes a few seconds on a new VPN, in which all of these act at once:
 *
 * <ul>
 *   <li>Ten clients send and receive on queues, durable subscriptions and MQTT sessions, the remote ones through a proxy each. Each
 *       connection draws its node, windows, reconnection and acknowledgement mode, including transactions and XA.
 *   <li>The operator changes attributes, subscriptions and diverts. It also fills and recreates queues, moves and deletes messages, trims
 *       the log, and starts replays after a dry run.
 *   <li>The faults drop traffic and cut the connections of a client or of the database, cut the link, hand the VPN over, and restart or
 *       crash a node. The short run stops no node.
 * </ul>
 *
 * <p>The clients must then drain every endpoint, and the {@link Audit} checks the result. Rounds run on a single server and on a cluster of
 * two at the same time, because each spends much of its time waiting. docs/design/FAULT-TESTS.md has the options.
 */
@Tag("system")
@Tag(CampaignPage.LONG_FORM)
class AdapterSimulationTest {
    private static final Duration LENGTH = Duration.ofSeconds(Long.getLong("campaign.adapters", 10));
    private static final List<Integer> NODE_COUNTS = Optional.ofNullable(Integer.getInteger("campaign.adapters.nodes"))
            .map(List::of)
            .orElse(List.of(1, 2));
    private static final int SEEDS = Integer.getInteger("campaign.adapters.seeds", 1);

    /** A run continues beyond its length until it has done all this, so that it also tests something on a slow machine. */
    private static final List<String> COVERAGE = Stream.concat(
                    Stream.of(
                            "replays", NODE_COUNTS.contains(2) ? "fault HANDOVER" : "changes", "fault CLIENT_NETWORK"),
                    Stream.of("local", "core", "amqp", "mqtt", "http")
                            .flatMap(client -> Stream.of(client + " sent", client + " received")))
            .toList();

    /** A restart or crash is left out if less than this remains of the run. */
    private static final Duration RESTART_TIME = Duration.ofSeconds(30);

    private static final int MAX_FAILED_ROUNDS = Integer.getInteger("campaign.adapters.failures", 1);

    private final Map<String, Long> totals = new ConcurrentHashMap<>();
    private final List<String> failures = new CopyOnWriteArrayList<>();

    @Test
    void confirmedMessagesLeaveTheirEndpointsOnlyForDocumentedCauses() throws Exception {
        long firstSeed = Seeds.seed();
        List<Callable<Void>> runs = new ArrayList<>();
        for (int nodeCount : NODE_COUNTS) {
            LongStream.range(firstSeed, firstSeed + SEEDS).forEach(seed -> runs.add(() -> run(nodeCount, seed)));
        }
        ExecutorService threads = Executors.newCachedThreadPool();
        // The journals keep the warnings, of which the faults cause thousands.
        Logger root = Logger.getLogger("");
        List<Handler> console = List.of(root.getHandlers());
        console.forEach(root::removeHandler);
        try {
            for (Future<Void> run : threads.invokeAll(runs)) {
                run.get();
            }
        } finally {
            threads.shutdownNow();
            console.forEach(root::addHandler);
        }

        System.out.println("Simulation through the adapters: " + new TreeMap<>(totals));
        assertThat(failures).isEmpty();
        CampaignPage.report(
                "Simulation through the adapters",
                format("%,d rounds in %,d s", totals.getOrDefault("rounds", 0L), LENGTH.toSeconds()),
                "No rule was broken.");
    }

    private Void run(int nodeCount, long firstSeed) {
        try (Nodes nodes = new Nodes(nodeCount)) {
            long deadlineMillis = Journal.now() + LENGTH.toMillis();
            long seed = firstSeed;
            do {
                boolean mayStopNodes = Journal.now() + RESTART_TIME.toMillis() < deadlineMillis;
                new Round(nodes, seed, mayStopNodes, totals).run().ifPresent(failures::add);
                seed = new Random(seed).nextLong() >>> 24;
            } while (continues(deadlineMillis) && nodes.running().size() == nodeCount);
        } catch (IOException | ServletException | RuntimeException e) {
            failures.add("The nodes did not start or stop: " + Journal.stackTrace(e));
        }
        return null;
    }

    private boolean continues(long deadlineMillis) {
        return failures.size() < MAX_FAILED_ROUNDS
                && (Journal.now() < deadlineMillis || !totals.keySet().containsAll(COVERAGE));
    }
}
