package io.reprise.broker.it.bench;

import io.reprise.broker.it.suite.RepriseClient;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * Replays and recoveries that read a long log from the database, in a server of their own. They use only the public API, so
 * that they also run on a released EAR. The delays of a networked run apply only to what is timed. Not thread-safe.
 */
final class ReplayBenchmark {
    private static final String QUEUE = BenchBean.DUPS_OK.queue();
    private static final String ALL_TOPICS = "bench/log/*";
    private static final String POINT = "bench";
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final int BATCH_SIZE = 100;
    private static final int REDONE_IN_BATCHES = Integer.getInteger("bench.redone", 1_000);
    private static final int REDONE_SINGLY = Math.max(1, REDONE_IN_BATCHES / 10);

    private static final List<Row> ROWS = List.of(
            new Row("redo-xa", run -> run.redoSingly(BenchBean.XA)),
            new Row("redo-xa-batch", run -> run.redoInBatches(BenchBean.XA)),
            new Row("redo-two-queues", run -> run.redoSingly(BenchBean.XA, BenchBean.SECOND_XA)),
            new Row("redo-two-queues-batch", run -> run.redoInBatches(BenchBean.XA, BenchBean.SECOND_XA)),
            new Row("replay-sparse", ReplayBenchmark::replaySparse),
            new Row("replay-first", ReplayBenchmark::replayFirst),
            new Row("replay-cold", ReplayBenchmark::replayCold),
            new Row("replay-sender-alone", ReplayBenchmark::sendAlone),
            new Row("replay-sender-beside", run -> run.sendBesideReplay(Map.of())),
            new Row("replay-sender-limited", run -> run.sendBesideReplay(Map.of("ratePerSecond", 2_000))));

    private final BenchLog log;
    private final BenchServer server;
    private final RepriseClient client;
    private final BenchOptions options;
    private final String row;
    private final Report report;
    private final Timing timing;

    private record Row(String name, Measurement measurement) {}

    private interface Measurement {
        void run(ReplayBenchmark run) throws Exception;
    }

    /** Runs the timed part of a row. */
    private interface Timing {
        Sample run(Callable<Sample> timed) throws Exception;
    }

    private ReplayBenchmark(BenchLog log, BenchOptions options, String row, Report report, Timing timing) {
        this.log = log;
        this.server = log.server();
        this.client = server.client();
        this.options = options;
        this.row = row;
        this.report = report;
        this.timing = timing;
    }

    static List<String> selected(BenchOptions options) {
        return ROWS.stream().map(Row::name).filter(options::selects).toList();
    }

    static void run(BenchOptions options, Path folder, Report report) throws Exception {
        Map<String, String> cache = Map.of("reprise.engine.cacheSize", String.valueOf(BenchLog.CACHE_MIB));
        try (BenchServer server = BenchServer.start(folder, options, Environment.LOCAL, cache)) {
            Profile profile = new Profile(server, options, folder);
            profile.prepare();
            BenchLog log = BenchLog.fill(server);
            server.switchTo(options.environment());
            System.out.println(server.databaseLatency());
            Delays.setAdded(false);
            new Rounds(server, options).run(round -> runRound(log, options, round, report));
            for (Row row : named(options.profiled())) {
                Timing profiled = timed -> withDelays(options, () -> profile.writeWhole(row.name, timed));
                row.measurement.run(new ReplayBenchmark(log, options, row.name, discarded(), profiled));
            }
        } finally {
            Delays.setAdded(options.environment().networked());
        }
    }

    private static void runRound(BenchLog log, BenchOptions options, int round, Report report) throws Exception {
        boolean warmUp = round == Rounds.WARM_UP;
        for (Row row : named(selected(options))) {
            row.measurement.run(new ReplayBenchmark(log, options, row.name, warmUp ? discarded() : report, timed -> {
                Sample sample = warmUp ? timed.call() : withDelays(options, timed);
                sample.print(round, row.name, Peer.REPRISE.label());
                return sample;
            }));
        }
    }

    private static List<Row> named(List<String> names) {
        return ROWS.stream().filter(row -> names.contains(row.name)).toList();
    }

    private static Report discarded() {
        return new Report();
    }

    private static Sample withDelays(BenchOptions options, Callable<Sample> timed) throws Exception {
        Delays.setAdded(options.environment().networked());
        try {
            return timed.call();
        } finally {
            Delays.setAdded(false);
        }
    }

    private void redoSingly(BenchBean... beans) throws Exception {
        report.addRate(row, "Ordered redo", Report.REPRISE, redo(REDONE_SINGLY, Map.of(), beans));
    }

    private void redoInBatches(BenchBean... beans) throws Exception {
        report.addRate(
                row,
                "Ordered redo in batches",
                Report.REPRISE,
                redo(REDONE_IN_BATCHES, Map.of("batchSize", BATCH_SIZE), beans));
    }

    /** Times a whole recovery, with nothing to restore. */
    private Sample redo(int count, Map<String, Object> request, BenchBean... beans) throws Exception {
        List<String> queues = Stream.of(beans).map(BenchBean::queue).toList();
        client.createRestorePoint(POINT, queues, () -> {});
        log.consumeInTurn(queues, count);
        log.displaceCache();
        long rowsBefore = server.insertedRows();
        Sample sample = timing.run(() -> Sample.of(count, () -> {
            client.recover(POINT, queues, request, () -> {}, TIMEOUT);
            return count;
        }));
        long redone = server.insertedRows() - rowsBefore;
        if (redone != count) {
            throw new IllegalStateException(count + " were consumed, and " + redone + " redone");
        }
        return sample;
    }

    private void replaySparse() throws Exception {
        int count = BenchLog.SINGLE_MESSAGES / LogServlet.RARE_EVERY;
        subscribe(LogServlet.RARE_TOPIC);
        Sample sample = timing.run(() -> replay(until(log.end()), count));
        finish(LogServlet.RARE_TOPIC, count);
        report.add(row, "ms", Report.REPRISE, 1e3 * count / sample.perSecond());
    }

    private void replayFirst() throws Exception {
        subscribe(LogServlet.RARE_TOPIC);
        Sample sample = timing.run(() -> replay(Map.of(), 1));
        cancel(LogServlet.RARE_TOPIC);
        report.add(row, "ms", Report.REPRISE, 1e3 / sample.perSecond());
    }

    private void replayCold() throws Exception {
        int count = BenchLog.SINGLE_MESSAGES / 2;
        subscribe(ALL_TOPICS);
        long bytesBefore = server.bytesRead();
        Sample sample = timing.run(() -> replay(until(log.half()), count));
        long bytes = server.bytesRead() - bytesBefore;
        finish(ALL_TOPICS, count);
        report.addRate(row, "Replay of messages with a commit each", Report.REPRISE, sample);
        report.add(row + "-bytes", "bytes read per message", Report.REPRISE, (double) bytes / count);
    }

    private void sendAlone() throws Exception {
        log.displaceCache();
        report.addLatency(row, "One sender", Report.REPRISE, timing.run(this::send));
    }

    private void sendBesideReplay(Map<String, Object> request) throws Exception {
        subscribe(ALL_TOPICS);
        Sample sample = timing.run(() -> {
            long startNanos = System.nanoTime();
            client.startReplay(QUEUE, request);
            Sample sent = send();
            double perSecond =
                    1e9 * client.statistic(QUEUE, "replayedAckedMsgCount") / (System.nanoTime() - startNanos);
            report.add(row + "-replayed", "replayed/s", Report.REPRISE, perSecond);
            return sent;
        });
        log.awaitReceived(1);
        cancel(ALL_TOPICS);
        report.addLatency(row, "One sender beside a replay", Report.REPRISE, sample);
    }

    private Sample send() throws Exception {
        return new Workloads(server, options, Peer.REPRISE).send(Traffic.to(BenchRow.UNPAGED_QUEUE, 1));
    }

    private void subscribe(String filter) throws Exception {
        log.displaceCache();
        client.subscribe(QUEUE, filter);
    }

    private static Map<String, Object> until(Instant end) {
        return Map.of("toTime", end);
    }

    /** Times a replay from its request until the bean has so many messages. */
    private Sample replay(Map<String, Object> request, int count) throws Exception {
        return Sample.of(count, () -> {
            client.startReplay(QUEUE, request);
            log.awaitReceived(count);
            return count;
        });
    }

    /** Fails unless the bean has received exactly so many messages. */
    private void finish(String filter, int count) throws Exception {
        client.awaitReplayed(QUEUE, TIMEOUT);
        unsubscribe(filter);
        server.measureInServer(
                Peer.REPRISE, "await&count=" + count, Traffic.to(QUEUE, 1), Duration.ZERO, Duration.ZERO);
    }

    private void cancel(String filter) {
        client.cancelReplay(QUEUE);
        unsubscribe(filter);
    }

    private void unsubscribe(String filter) {
        client.awaitDrained(QUEUE, TIMEOUT);
        client.unsubscribe(QUEUE, filter);
    }
}
