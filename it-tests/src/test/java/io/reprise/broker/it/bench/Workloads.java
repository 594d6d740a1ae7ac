package io.reprise.broker.it.bench;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;

/** The workloads that can be run against one broker. Not thread-safe. */
final class Workloads {
    static final String LOGGED_TOPIC = "bench/logged";
    private static final int UNTRIMMED_LOG_MB = 20_000;

    private static final int MESSAGE_HISTORY_MB = 10;
    private static final int MAX_AHEAD_BYTES = 20_000_000;
    private static final int MIN_BACKLOG = 100;
    private static final int MAX_BACKLOG = Integer.getInteger("bench.backlog", 100_000);

    private final BenchServer server;
    private final BenchOptions options;
    private final Peer peer;
    private final Map<Traffic, Double> lastRates;
    private final DrainObserver drainObserver;
    private final Set<String> usedQueues = new HashSet<>();

    /** Runs the timed part of a backlog row, which follows the filling. */
    interface DrainObserver {
        Sample observe(Callable<Sample> drain) throws Exception;
    }

    Workloads(BenchServer server, BenchOptions options, Peer peer) {
        this(server, options, peer, new HashMap<>(), Callable::call);
    }

    private Workloads(
            BenchServer server,
            BenchOptions options,
            Peer peer,
            Map<Traffic, Double> lastRates,
            DrainObserver drainObserver) {
        this.server = server;
        this.options = options;
        this.peer = peer;
        this.lastRates = lastRates;
        this.drainObserver = drainObserver;
    }

    Workloads withWindowDividedBy(int divisor) {
        return new Workloads(
                server, options.withWindow(options.window().dividedBy(divisor)), peer, lastRates, drainObserver);
    }

    Workloads observedBy(DrainObserver observer) {
        return new Workloads(server, options, peer, lastRates, observer);
    }

    BenchServer server() {
        return server;
    }

    Peer peer() {
        return peer;
    }

    /** Measures a row and removes the messages that it leaves. */
    Sample measure(BenchRow row) throws Exception {
        if (peer == Peer.REPRISE && FullLog.isSelected()) {
            new FullLog(server).renewRestorePoint();
        }
        try {
            return row.measurement().run(this);
        } finally {
            usedQueues.forEach(queue -> server.purge(peer, queue));
            usedQueues.clear();
            if (peer == Peer.ARTEMIS_JDBC) {
                server.awaitJdbcStoreIdle();
            }
            if (peer != Peer.ARTEMIS) {
                server.awaitReclaimed();
            }
        }
    }

    Sample send(Traffic traffic) throws Exception {
        Sample sample = timed(peer, "send", traffic);
        usedQueues.forEach(this::requireMessages);
        return sample;
    }

    Sample sendWithContexts(Traffic traffic) throws Exception {
        return timed(peer, "context", traffic);
    }

    Sample insertAndSend(Traffic traffic) throws Exception {
        Sample sample = timed(peer, "insert&dataSource=" + peer.dataSource(), traffic);
        requireMessages(traffic.destination());
        return sample;
    }

    Sample request(Traffic traffic) throws Exception {
        return timed(peer, "request", traffic);
    }

    Sample post(Traffic traffic) throws Exception {
        usedQueues.add(traffic.destination());
        return fromThisJvm(
                traffic.senders(),
                () -> traffic.messagesPerCommit() == 1
                        ? HttpSender.single(server.httpUri(), traffic.destination())
                        : HttpSender.batch(server.httpUri(), traffic.destination(), traffic.messagesPerCommit()));
    }

    Sample postToIdleServlet(int connections) throws Exception {
        return fromThisJvm(
                connections, () -> HttpSender.bytesTo(server.httpUri().resolve(IdleServletArchive.PATH)));
    }

    Sample remote(RemoteLoad load) throws Exception {
        return load.measure(server, peer, options);
    }

    Sample deliver(Traffic traffic) throws Exception {
        Sample sample = timed(peer, "deliver&ahead=" + ahead(traffic), traffic);
        lastRates.put(traffic, sample.perSecond());
        if (traffic.destination().equals(BenchBean.FORWARD.queue())) {
            usedQueues.add(RelayingBean.TARGET);
            requireMessages(RelayingBean.TARGET);
        }
        return sample;
    }

    /** Measures the latency of one sender of small messages to another queue, while a bean receives the load. */
    Sample sendBeside(Traffic load) throws Exception {
        usedQueues.add(BenchRow.UNPAGED_QUEUE);
        Sample sample = timed(peer, "neighbour&neighbour=" + BenchRow.UNPAGED_QUEUE + "&ahead=" + ahead(load), load);
        requireMessages(BenchRow.UNPAGED_QUEUE);
        return sample;
    }

    private int ahead(Traffic traffic) {
        return Math.min(options.ahead(), MAX_AHEAD_BYTES / traffic.bodyBytes());
    }

    Sample deliverInserting(BenchBean bean) throws Exception {
        return timed(peer, "deliver&ahead=" + aheadOfSlowBeans(), Traffic.to(bean));
    }

    Sample deliverThroughPipeline(BenchBean firstStage) throws Exception {
        return timed(peer, "deliver&ahead=" + aheadOfSlowBeans(), Traffic.to(firstStage));
    }

    Sample tableInsteadOf(BenchBean bean) throws Exception {
        return timed(peer, "table&workers=" + bean.sessions() + "&ahead=" + aheadOfSlowBeans(), Traffic.to(bean));
    }

    /** With the full lead, senders would pause for most of a measurement of these slow rows. */
    private int aheadOfSlowBeans() {
        return Math.max(1, options.ahead() / 4);
    }

    Sample deliverLimited(BenchBean bean) throws Exception {
        server.client().changeQueue(bean.queue(), Map.of("maxRedelivery", 4, "redeliveryDelayEnabled", true));
        try {
            return deliver(Traffic.to(bean));
        } finally {
            server.client().changeQueue(bean.queue(), Map.of("maxRedelivery", 0, "redeliveryDelayEnabled", false));
        }
    }

    /** Measures latency while sending at half of the rate that this broker last reached with the standard bean. */
    Sample latency() throws Exception {
        Traffic standard = Traffic.to(BenchBean.STANDARD);
        Double known = lastRates.get(standard);
        double fullLoad = known != null ? known : deliver(standard).perSecond();
        return latencyAt(Math.max(1, Math.round(fullLoad / 2)), Traffic.to(BenchBean.LATENCY));
    }

    Sample latencyAt(long perSecond, Traffic traffic) throws Exception {
        return timed(peer, "pace&rate=" + perSecond, traffic);
    }

    /** Fills a paused queue with about one window's worth of messages, and times the bean until the queue is empty. */
    Sample drain(Traffic toBean) throws Exception {
        String queue = toBean.destination();
        Traffic traffic = toBean.inTransactions();
        double wanted = Math.max(
                MIN_BACKLOG,
                lastRates.getOrDefault(traffic, 0.0) * options.window().toMillis() / 1e3);
        int count = (int) Math.ceil(Math.min(MAX_BACKLOG, wanted) / traffic.messagesPerCommit())
                * traffic.messagesPerCommit();
        server.setPaused(peer, queue, true);
        measureInServer(peer, "fill&count=" + count, traffic);
        Sample sample = drainObserver.observe(() -> Sample.of(count, () -> {
            server.setPaused(peer, queue, false);
            measureInServer(peer, "await&count=" + count, traffic);
            return Awaitility.await("the last commits")
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> server.depth(peer, queue), depth -> depth == 0);
        }));
        lastRates.put(traffic, sample.perSecond());
        return sample;
    }

    /** The quota is small, so that the measurement includes trimming. */
    Sample deliverWithMessageHistory(Traffic traffic) throws Exception {
        server.client().changeVpn(Map.of("maxMsgHistoryUsage", MESSAGE_HISTORY_MB));
        try {
            return deliver(traffic);
        } finally {
            server.client().changeVpn(Map.of("maxMsgHistoryUsage", 0));
        }
    }

    Sample withReplayLog(BenchRow.Measurement measurement) throws Exception {
        return server.withReplayLog(UNTRIMMED_LOG_MB, () -> measurement.run(this));
    }

    /** Replays messages that were never on the bean's queue. */
    Sample replay(BenchBean bean) throws Exception {
        String path = "replay?topic=" + LOGGED_TOPIC + "&count=" + options.replayed();
        return withReplayLog(on -> {
            server.call(peer, "POST", path);
            return replayLogged(bean, options.replayed());
        });
    }

    /** Replays a log that holds this many messages of {@link #LOGGED_TOPIC}. */
    Sample replayLogged(BenchBean bean, long count) throws Exception {
        server.call(peer, "DELETE", "replay");
        server.client().subscribe(bean.queue(), LOGGED_TOPIC);
        server.client().startReplay(bean.queue(), Map.of());
        CpuTime before = CpuTime.now();
        Sample sample = new Sample(
                LoadResult.parse(server.call(peer, "GET", "replay?count=" + count)),
                CpuTime.now().since(before));
        server.client().unsubscribe(bean.queue(), LOGGED_TOPIC);
        server.client().awaitDrained(bean.queue(), Duration.ofMinutes(1));
        return sample;
    }

    Sample brokerless(BenchBean bean) throws Exception {
        return server.withBrokerlessAdapter(bean, () -> timed(Peer.BROKERLESS, "listen", Traffic.to(bean)));
    }

    Sample database(int messagesPerRow) throws Exception {
        return database(messagesPerRow, Content.ZEROS, RawInsertStep.STORED_BYTES_PER_MESSAGE);
    }

    /** Inserts one row for each round of the senders. */
    Sample bareJdbc(Traffic traffic) throws Exception {
        return database(traffic.senders(), traffic.content(), traffic.bodyBytes());
    }

    /** The table is created before the measurement, and dropped after it. */
    private Sample database(int messagesPerRow, Content content, int bodyBytes) throws Exception {
        try (Load.Step writer = server.databaseWriter(messagesPerRow, content, bodyBytes)) {
            return fromThisJvm(1, () -> writer::run);
        }
    }

    private Sample fromThisJvm(int threads, Load.StepFactory steps) throws Exception {
        Window window = Window.after(options.warmUp(), options.window());
        return Sample.during(window, () -> new Load(threads, window).run(Thread::new, steps));
    }

    private Sample timed(Peer application, String action, Traffic traffic) throws Exception {
        if (traffic.content() != Content.ZEROS) {
            measureInServer(application, "prepare", traffic);
        }
        return Sample.during(
                Window.after(options.warmUp(), options.window()), () -> measureInServer(application, action, traffic));
    }

    private LoadResult measureInServer(Peer application, String action, Traffic traffic) throws Exception {
        usedQueues.addAll(
                traffic.destination().equals(Sender.TOPIC) ? BenchRow.FAN_OUT_QUEUES : List.of(traffic.destination()));
        return server.measureInServer(application, action, traffic, options.warmUp(), options.window());
    }

    private void requireMessages(String queue) {
        if (server.depth(peer, queue) == 0) {
            throw new IllegalStateException("No message reached " + queue);
        }
    }
}
