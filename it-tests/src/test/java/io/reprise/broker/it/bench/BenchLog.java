package io.reprise.broker.it.bench;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The replay log of {@link ReplayBenchmark}. It begins with messages that have a commit each, as those of a quiet application do.
 * The rest is added in bulk.
 *
 * @param half the time at which half of the single messages were logged
 * @param end the time at which all of them were
 */
record BenchLog(BenchServer server, Instant half, Instant end) {
    static final int SINGLE_MESSAGES = Integer.getInteger("bench.loggedSingly", 40_000);

    /** The broker's cache is small, so that it is quickly displaced. */
    static final int CACHE_MIB = Integer.getInteger("reprise.engine.cacheSize", 32);

    private static final int MESSAGES = Integer.getInteger("bench.logged", 1_000_000);
    private static final int QUOTA_MB = 20_000;
    private static final long TIME_GAP_MILLIS = 5;

    static BenchLog fill(BenchServer server) throws IOException, InterruptedException {
        if (SINGLE_MESSAGES <= 0 || SINGLE_MESSAGES % (2 * LogServlet.RARE_EVERY) != 0) {
            throw new IllegalArgumentException("bench.loggedSingly must be a multiple of " + 2 * LogServlet.RARE_EVERY);
        }
        server.client().createReplayLog("bench", Map.of("maxSpoolUsage", QUOTA_MB));
        BenchLog log = new BenchLog(server, publishHalf(server), publishHalf(server));
        call(server, "bulk", MESSAGES - SINGLE_MESSAGES);
        return log;
    }

    /** Returns a time that no message has. */
    private static Instant publishHalf(BenchServer server) throws IOException, InterruptedException {
        call(server, "singly", SINGLE_MESSAGES / 2);
        Instant after = Instant.ofEpochMilli(System.currentTimeMillis() + TIME_GAP_MILLIS);
        Thread.sleep(2 * TIME_GAP_MILLIS);
        return after;
    }

    /** Lets the queues' beans process messages one by one, in turn. */
    void consumeInTurn(List<String> queues, int count) throws IOException, InterruptedException {
        call(server, "consume&queue=" + String.join("&queue=", queues), count);
        queues.forEach(queue -> server.client().awaitDrained(queue, Duration.ofMinutes(1)));
    }

    /** Fills the broker's cache with other messages, and resets the beans' count. */
    void displaceCache() throws IOException, InterruptedException {
        server.measureInServer(
                Peer.REPRISE,
                "fill&count=" + CACHE_MIB * ((1 << 20) / Sender.BODY_BYTES),
                Traffic.to("bench/other", 1).inTransactions(),
                Duration.ZERO,
                Duration.ZERO);
    }

    void awaitReceived(int count) throws IOException, InterruptedException {
        call(server, "await", count);
    }

    private static void call(BenchServer server, String action, int count) throws IOException, InterruptedException {
        server.call(Peer.REPRISE, "POST", "log?action=" + action + "&count=" + count);
    }
}
