package io.reprise.broker.it.bench;

import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Measures the CPU time of an idle broker, beside an Artemis with 1,000 more queues. Those stay, so it runs after all other rows. */
record IdleCpu(BenchServer server) {
    static final String ROW = "idle-cpu";

    private static final int QUEUES = 1_000;

    /** Spare pool threads end within a minute, and would take their time out of the sum. */
    private static final Duration SETTLING = Duration.ofSeconds(70);

    /** Linux counts a thread's time in steps of 10 ms, so a shorter window would be too coarse. */
    private static final Duration WINDOW = Duration.ofSeconds(90);

    /** The broker's pools, the webhooks' I/O threads and the adapter's {@code WorkManager}, by the first 15 characters of their names. */
    private static final Pattern BROKER_THREADS = Pattern.compile("reprise|EE-Managed|default-threads");

    void measure(Report report) throws IOException, InterruptedException {
        server.artemis(Peer.ARTEMIS).addIdleQueues(QUEUES);
        Thread.sleep(SETTLING.toMillis());
        ThreadTimes before = ThreadTimes.of(server.pid());
        Thread.sleep(WINDOW.toMillis());
        ThreadTimes used = ThreadTimes.of(server.pid()).since(before);
        Map<String, ThreadTimes.Use> broker = new TreeMap<>(used.byName());
        broker.keySet().removeIf(name -> !BROKER_THREADS.matcher(name).find());
        double seconds = used.nanos() / 1e9;
        long nanos =
                broker.values().stream().mapToLong(ThreadTimes.Use::cpuNanos).sum();
        report.add(ROW, "µs/s", Report.REPRISE, nanos / 1e3 / seconds);
        broker.forEach((name, use) -> System.out.printf(
                Locale.ROOT,
                "%s %-15s %6.0f µs/s %6.1f waits/s%n",
                ROW,
                name,
                use.cpuNanos() / 1e3 / seconds,
                use.waits() / seconds));
    }
}
