package io.reprise.broker.it.bench;

import io.reprise.broker.engine.configuration.Configuration;
import io.reprise.broker.engine.configuration.EngineKeys;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.store.Database;
import io.reprise.broker.engine.store.DatabaseOptions;
import io.reprise.broker.engine.vpn.EngineBroker;
import io.reprise.broker.engine.vpn.EngineThreads;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveStatistics;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures delivery to subscribers without an endpoint through the SPI, in a plain JVM. Row {@code live-flood} shows how a flood of direct
 * messages that are promoted to a queue affects guaranteed ones. Row {@code live-subjects} measures memory, subscription latency and
 * restart time with many topics (subjects) that have a retained message (snapshot). See docs/benchmarks.md.
 */
public final class LiveBenchmark {
    private static final int BODY_BYTES = 1024;
    private static final int SUBJECTS = Integer.getInteger("bench.subjects", 1_000_000);
    private static final int SUBSCRIPTIONS = 20_000;

    private final PrintStream out = System.out;
    private final BenchOptions options;
    private final EmbeddedMariaDb database;
    private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(8);

    private LiveBenchmark(BenchOptions options, EmbeddedMariaDb database) {
        this.options = options;
        this.database = database;
    }

    /** Returns whether the options select any of this benchmark's rows. */
    static boolean isSelected(BenchOptions options) {
        return options.selects("live-flood")
                || options.selects("live-subjects")
                || options.selects(WildcardBenchmark.ROW);
    }

    public static void main(String[] arguments) throws Exception {
        run(BenchOptions.fromSystem());
    }

    static void run(BenchOptions options) throws Exception {
        runRow(options, "live-flood", LiveBenchmark::measureFlood);
        runRow(options, "live-subjects", benchmark -> benchmark.measureSubjects(SUBJECTS));
        runRow(options, WildcardBenchmark.ROW, benchmark -> benchmark.measureWildcards(SUBJECTS / 10));
        runRow(options, WildcardBenchmark.ROW, benchmark -> benchmark.measureWildcards(SUBJECTS));
    }

    private interface Measurement {
        void run(LiveBenchmark benchmark) throws Exception;
    }

    /** Runs a row on a new database, if it is selected. */
    private static void runRow(BenchOptions options, String row, Measurement measurement) throws Exception {
        if (!options.selects(row)) {
            return;
        }
        try (EmbeddedMariaDb database =
                EmbeddedMariaDb.start(options.database(Files.createTempDirectory("reprise-live-bench")))) {
            LiveBenchmark benchmark = new LiveBenchmark(options, database);
            try {
                measurement.run(benchmark);
            } finally {
                benchmark.threads.shutdownNow();
            }
        }
    }

    private BrokerSpi open() {
        return EngineBroker.open(
                () -> Database.connect(
                        database.jdbcUrl(), database.user(), database.password(), DatabaseOptions.defaults()),
                new EngineThreads(Thread::new, threads, threads),
                settings(),
                InstantSource.system());
    }

    // ---- a flood of promoted messages ----

    private void measureFlood() throws Exception {
        BrokerSpi broker = open();
        try {
            VpnSpi vpn = broker.vpn(Broker.DEFAULT_VPN);
            for (String queue : new String[] {"guaranteed", "promoted"}) {
                broker.administration(Broker.DEFAULT_VPN)
                        .createEndpoint(
                                EndpointKind.QUEUE,
                                queue,
                                EndpointSettings.clientCreated(EndpointKind.QUEUE),
                                List.of(TopicFilter.of("flood/" + queue)));
            }
            for (int round = 0; round <= options.rounds(); round++) {
                String name = round == 0 ? "warm-up" : "round " + round;
                LoadResult baseline = measureGuaranteed(vpn);
                double unmatchedRate = measureDirect(vpn, "flood/nobody");
                LiveStatistics before = vpn.live().statistics();
                AtomicBoolean stopped = new AtomicBoolean();
                LongAdder sent = new LongAdder();
                Thread sender = new Thread(() -> sendDirect(vpn, "flood/promoted", stopped, sent), "flood");
                long startNanos = System.nanoTime();
                sender.start();
                LoadResult flooded = measureGuaranteed(vpn);
                stopped.set(true);
                sender.join();
                double rate = sent.sum() * 1e9 / (System.nanoTime() - startNanos);
                LiveStatistics after =
                        awaitPromotedOrDiscarded(vpn, before.promotedMsgs() + before.promotionDiscards() + sent.sum());
                out.printf(
                        "%s  live-flood  guaranteed p50 %.0f µs alone, %.0f µs flooded (%.2f); p99 %.0f and %.0f µs; "
                                + "direct %.0f/s where nobody attracts them, %.0f/s flooding; of %d flooding %d promoted, %d discarded%n",
                        name,
                        baseline.p50Micros(),
                        flooded.p50Micros(),
                        flooded.p50Micros() / baseline.p50Micros(),
                        baseline.p99Micros(),
                        flooded.p99Micros(),
                        unmatchedRate,
                        rate,
                        sent.sum(),
                        after.promotedMsgs() - before.promotedMsgs(),
                        after.promotionDiscards() - before.promotionDiscards());
                for (String queue : new String[] {"guaranteed", "promoted"}) {
                    broker.administration(Broker.DEFAULT_VPN).purge(EndpointKind.QUEUE, queue);
                }
            }
        } finally {
            broker.close(Duration.ofSeconds(5));
        }
    }

    private static LiveStatistics awaitPromotedOrDiscarded(VpnSpi vpn, long messages) {
        LiveStatistics statistics = vpn.live().statistics();
        while (statistics.promotedMsgs() + statistics.promotionDiscards() < messages) {
            LockSupport.parkNanos(1_000_000);
            statistics = vpn.live().statistics();
        }
        return statistics;
    }

    /** Measures one publisher that sends single guaranteed messages. */
    private LoadResult measureGuaranteed(VpnSpi vpn) throws Exception {
        return new Load(1, Window.after(options.warmUp(), options.window())).run(Thread::new, () -> () -> {
            vpn.commit(WorkUnit.publishing(Message.to(TopicName.of("flood/guaranteed"))
                            .bytes(new byte[BODY_BYTES])
                            .build()))
                    .orThrow();
            return 1;
        });
    }

    private double measureDirect(VpnSpi vpn, String topic) throws Exception {
        AtomicBoolean stopped = new AtomicBoolean();
        LongAdder sent = new LongAdder();
        Thread sender = new Thread(() -> sendDirect(vpn, topic, stopped, sent), "direct");
        sender.start();
        long startNanos = System.nanoTime();
        LockSupport.parkNanos(options.window().dividedBy(2).toNanos());
        stopped.set(true);
        sender.join();
        return sent.sum() * 1e9 / (System.nanoTime() - startNanos);
    }

    /** Sends direct messages, using at most half of one processor. */
    private static void sendDirect(VpnSpi vpn, String topic, AtomicBoolean stopped, LongAdder sent) {
        long startNanos = System.nanoTime();
        var cpu = ManagementFactory.getThreadMXBean();
        while (!stopped.get()) {
            for (int i = 0; i < 20; i++) {
                vpn.live()
                        .publish(Message.to(TopicName.of(topic))
                                .deliveryMode(DeliveryMode.DIRECT)
                                .bytes(new byte[BODY_BYTES])
                                .build());
            }
            sent.add(20);
            long pauseNanos = 2 * cpu.getCurrentThreadCpuTime() - (System.nanoTime() - startNanos);
            if (pauseNanos > 0) {
                LockSupport.parkNanos(pauseNanos);
            }
        }
    }

    /** Nothing else runs in this JVM, so the subjects may take all its heap. */
    private static EngineSettings settings() {
        Properties properties = (Properties) System.getProperties().clone();
        properties.putIfAbsent(
                EngineKeys.BACKLOG_MEMORY.name(),
                Long.toString(Runtime.getRuntime().maxMemory() >> 20));
        return EngineSettings.from(Configuration.read(properties), "bench");
    }

    // ---- many subjects ----

    private void measureSubjects(int count) throws Exception {
        BrokerSpi broker = open();
        long usedBefore = usedBytes();
        try {
            VpnSpi vpn = broker.vpn(Broker.DEFAULT_VPN);
            long startNanos = System.nanoTime();
            fill(vpn, count);
            double seconds = (System.nanoTime() - startNanos) / 1e9;
            long subjects = vpn.live().statistics().snapshots();
            out.printf(
                    "live-subjects  %d snapshots published in %.1f s, %.0f/s; %.0f B of heap a subject with what is cached of them%n",
                    subjects, seconds, count / seconds, (double) (usedBytes() - usedBefore) / count);
            measureSubscribe(vpn, count);
        } finally {
            broker.close(Duration.ofSeconds(30));
        }
        long usedClosed = usedBytes();
        long startNanos = System.nanoTime();
        BrokerSpi restarted = open();
        try {
            VpnSpi vpn = restarted.vpn(Broker.DEFAULT_VPN);
            boolean hasLastSnapshot = vpn.live().snapshot(subject(count - 1)).isPresent();
            out.printf(
                    "live-subjects  restarted in %.1f s%s; %d snapshots, %.0f B of heap a subject%n",
                    (System.nanoTime() - startNanos) / 1e9,
                    hasLastSnapshot ? "" : ", without the last snapshot",
                    vpn.live().statistics().snapshots(),
                    (double) (usedBytes() - usedClosed) / count);
            measureSubscribe(vpn, count);
        } finally {
            restarted.close(Duration.ofSeconds(30));
        }
    }

    private void measureWildcards(int count) throws Exception {
        BrokerSpi broker = open();
        try {
            AdministrationSpi administration = broker.administration(Broker.DEFAULT_VPN);
            administration.changeVpn(
                    administration.vpn().settings().with(Map.of("maxCacheBytes", WildcardBenchmark.HISTORY_BYTES)), -1);
            new WildcardBenchmark(broker.vpn(Broker.DEFAULT_VPN), count, this::databaseBytesSent).fill();
        } finally {
            broker.close(Duration.ofSeconds(30));
        }
        broker = open();
        try {
            new WildcardBenchmark(broker.vpn(Broker.DEFAULT_VPN), count, this::databaseBytesSent).run();
        } finally {
            broker.close(Duration.ofSeconds(30));
        }
    }

    private long databaseBytesSent() throws SQLException {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(BenchServer.statusQuery("BYTES_SENT"))) {
            result.next();
            return result.getLong(1);
        }
    }

    static Message price(int number) {
        return Message.to(subject(number)).retained(true).bytes(new byte[100]).build();
    }

    private static TopicName subject(int number) {
        return TopicName.of("/Stocks/" + number % 100 + "/" + number);
    }

    static void fill(VpnSpi vpn, int count) {
        for (int from = 0; from < count; from += 100) {
            WorkUnit unit = new WorkUnit();
            for (int number = from; number < Math.min(count, from + 100); number++) {
                unit.publish(price(number));
            }
            vpn.commit(unit).orThrow();
        }
    }

    /** Measures the time from a subscribe call to the receipt of the snapshot, for one subscription at a time. */
    private void measureSubscribe(VpnSpi vpn, int count) throws Exception {
        Random random = new Random(42);
        Window window = Window.after(Duration.ZERO, Duration.ofHours(1));
        long[][] nanos = new long[1][SUBSCRIPTIONS];
        for (int pass = 0; pass < 2; pass++) {
            for (int i = 0; i < SUBSCRIPTIONS; i++) {
                long startNanos = System.nanoTime();
                awaitSnapshot(vpn, subject(random.nextInt(count)));
                nanos[0][i] = System.nanoTime() - startNanos;
            }
        }
        LoadResult measured = LoadResult.of(window.perSecond(SUBSCRIPTIONS), nanos);
        out.printf(
                "live-subjects  subscribe with snapshot: p50 %.0f µs, p99 %.0f µs of %d%n",
                measured.p50Micros(), measured.p99Micros(), SUBSCRIPTIONS);
    }

    private static void awaitSnapshot(VpnSpi vpn, TopicName subject) throws InterruptedException {
        Semaphore ready = new Semaphore(0);
        try (LiveSubscription stream = vpn.live()
                .subscribe(
                        LiveRequest.of(
                                List.of(TopicFilter.ofDirectSubscriber(subject.text())),
                                new LiveStart.Snapshot(),
                                "bench"),
                        ready::release)) {
            LiveEvent event = stream.poll();
            while (!(event instanceof LiveEvent.Received)) {
                if (event == null) {
                    ready.acquire();
                }
                event = stream.poll();
            }
        }
    }

    private static long usedBytes() {
        System.gc();
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }
}
