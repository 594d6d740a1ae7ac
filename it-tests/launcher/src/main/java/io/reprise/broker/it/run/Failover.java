package io.reprise.broker.it.run;

import io.reprise.broker.it.demo.AllEarthquakes;
import io.reprise.broker.it.demo.ClusterReceipts;
import io.reprise.broker.it.demo.DemonstrationArchive;
import io.reprise.broker.it.demo.DemonstrationResult;
import io.reprise.broker.it.demo.StrongEarthquakes;
import io.reprise.broker.it.server.ClusterNode;
import io.reprise.broker.it.suite.RepriseClient;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;

/** Kills the VPN's owner node halfway through publishing, and measures when the other node delivers again. */
record Failover(ClusterNode owner, ClusterNode survivor, PrintStream out) {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** Deploys the beans on the node that owns the VPN. The queues are exclusive, so later beans stand by and the order is kept. */
    void prepare() {
        RepriseClient client = owner.client();
        for (String queue : List.of(AllEarthquakes.QUEUE, StrongEarthquakes.QUEUE, ClusterReceipts.QUEUE)) {
            if (!client.hasQueue(queue)) {
                client.createQueue(queue, Map.of("accessType", "exclusive"));
            }
        }
        owner.server().management().deploy(DemonstrationArchive.create().addClass(ClusterReceipts.class));
        client.awaitConsumers(AllEarthquakes.QUEUE, 1, TIMEOUT);
    }

    void during(Runnable publishing, Counts counts) {
        CompletableFuture<String> result = CompletableFuture.supplyAsync(this::killHalfway);
        publishing.run();
        counts.remark(result.join());
    }

    private String killHalfway() {
        RepriseClient next = survivor.client();
        awaitCount(owner.client(), DemonstrationResult.EVENTS / 2, "rxMsgCount");
        out.println("Cluster: killing " + owner.name() + ", the owner of the VPN");
        long killedNanos = System.nanoTime();
        owner.server().kill();
        awaitCount(next, 1, "txMsgCount");
        return String.format(Locale.ROOT, "Failover took %.1f s", (System.nanoTime() - killedNanos) / 1e9);
    }

    /** Waits until a queue counter reaches the value. Counters restart from zero on a new owner node. */
    private static void awaitCount(RepriseClient node, int messages, String counter) {
        Awaitility.await(counter + " to reach " + messages)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(50))
                .ignoreExceptionsInstanceOf(IllegalStateException.class)
                .until(() -> node.statistic(AllEarthquakes.QUEUE, counter) >= messages);
    }
}
