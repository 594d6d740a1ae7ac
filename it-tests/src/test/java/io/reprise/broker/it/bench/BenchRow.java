package io.reprise.broker.it.bench;

import io.reprise.broker.model.spi.wire.Protocol;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A row of the results, and how to measure it.
 *
 * @param bareJdbc the traffic whose bytes are also inserted without a broker, if the row has that column
 */
record BenchRow(
        String name,
        String workload,
        Kind kind,
        Measurement measurement,
        @Nullable Traffic bareJdbc) {
    /** The only queue that Artemis pages. */
    static final String PUBLISH_QUEUE = "bench-publish";

    static final String UNPAGED_QUEUE = "bench-unpaged";
    static final List<String> FAN_OUT_QUEUES =
            IntStream.range(0, 10).mapToObj(i -> Sender.TOPIC + i).toList();

    private static final Traffic STANDARD = Traffic.to(BenchBean.STANDARD);

    enum Kind {
        RATE,
        /** The rate at which a backlog is drained, which takes no fixed time. */
        BACKLOG,
        LATENCY,
        RATE_AND_LATENCY,
        /** A rate that has no counterpart on Artemis. */
        UNPAIRED
    }

    interface Measurement {
        Sample run(Workloads workloads) throws Exception;
    }

    BenchRow(String name, String workload, Kind kind, Measurement measurement) {
        this(name, workload, kind, measurement, null);
    }

    BenchRow besideBareJdbc(Traffic traffic) {
        return new BenchRow(name, workload, kind, measurement, traffic);
    }

    /** The selected rows. The name {@code compared} selects the main comparison. */
    static List<BenchRow> selected(BenchOptions options) {
        return Stream.concat(
                        Stream.of(beans(), sends(), remoteClients())
                                .flatMap(rows -> rows)
                                .filter(row -> options.selects(row.name)
                                        || options.rows().contains("compared")),
                        Stream.of(DefaultRows.all(), DocumentRows.all(), variants(), upperBounds())
                                .flatMap(rows -> rows)
                                .filter(row -> options.selects(row.name)))
                .toList();
    }

    /** The queues that are addressed by name. */
    static List<String> queues() {
        return Stream.concat(
                        Stream.of(PUBLISH_QUEUE, UNPAGED_QUEUE, RelayingBean.TARGET),
                        Stream.of(BenchBean.values()).map(BenchBean::queue))
                .toList();
    }

    private static Stream<BenchRow> beans() {
        return Stream.of(
                rate(
                        "mdb-1",
                        "Transacted bean, 1 session",
                        workloads -> workloads.deliver(Traffic.to(BenchBean.SINGLE))),
                rate("mdb-15", "Transacted bean, 15 sessions", workloads -> workloads.deliver(STANDARD)),
                new BenchRow("mdb-15-latency", "Send to bean at half load", Kind.LATENCY, Workloads::latency),
                new BenchRow(
                        "mdb-15-latency-1000",
                        "Send to bean at 1,000/s",
                        Kind.LATENCY,
                        workloads -> workloads.latencyAt(1_000, Traffic.to(BenchBean.LATENCY))),
                rate(
                        "mdb-45",
                        "Transacted bean, 45 sessions",
                        workloads -> workloads.deliver(Traffic.to(BenchBean.WIDE))),
                rate(
                        "mdb-15-xa",
                        "Bean inserts a row through XA",
                        workloads -> workloads.deliverInserting(BenchBean.XA)),
                rate(
                        "mdb-15-shared",
                        "The same bean; opt-in shared transaction, Artemis XA",
                        workloads -> workloads.deliverInserting(BenchBean.SHARED)),
                unpaired(
                        "skip-locked-15",
                        "No broker: the shared bean's work from a SKIP LOCKED table",
                        workloads -> workloads.tableInsteadOf(BenchBean.SHARED)),
                backlog(
                        "mdb-15-batch",
                        "Backlog; opt-in batches of 100, Artemis unbatched",
                        Traffic.to(BenchBean.BATCH)),
                backlog(
                        "mdb-15-xa-batch",
                        "Backlog, XA; opt-in batches of 100, Artemis unbatched",
                        Traffic.to(BenchBean.XA_BATCH)),
                rate(
                        "mdb-15-forward",
                        "Bean receives and forwards",
                        workloads -> workloads.deliver(Traffic.to(BenchBean.FORWARD))),
                rate("mdb-15-100b", "Bodies of 100 B", workloads -> workloads.deliver(STANDARD.withBody(100))),
                rate("mdb-15-100kb", "Bodies of 100 KB", workloads -> workloads.deliver(STANDARD.withBody(100_000))));
    }

    private static Stream<BenchRow> sends() {
        return Stream.of(
                publish(1, UNPAGED_QUEUE),
                publish(16, UNPAGED_QUEUE),
                publish(64, UNPAGED_QUEUE),
                batch(1, UNPAGED_QUEUE),
                rate(
                        "context-16",
                        "A JMSContext per send, 16 threads",
                        workloads -> workloads.sendWithContexts(Traffic.to(UNPAGED_QUEUE, 16))),
                rate(
                        "fan-out-10",
                        "Sends to a topic with 10 queues, 16 threads",
                        workloads -> workloads.send(Traffic.to(Sender.TOPIC, 16))),
                unpaired(
                        "http-16",
                        "HTTP publishing, 16 connections",
                        workloads -> workloads.post(Traffic.to(UNPAGED_QUEUE, 16))),
                unpaired(
                        "http-batch",
                        "HTTP publishing, 100 messages per request, 1 connection",
                        workloads -> workloads.post(Traffic.to(UNPAGED_QUEUE, 1).inTransactions())));
    }

    private static Stream<BenchRow> remoteClients() {
        return Stream.of(
                remote("amqp-1", "AMQP, 1 sender", new RemoteLoad(Protocol.AMQP, 1, 1, true)),
                remote("amqp-16", "AMQP, 16 senders", new RemoteLoad(Protocol.AMQP, 16, 1, true)),
                remote("amqp-batch", "AMQP, 100 sends per transaction", new RemoteLoad(Protocol.AMQP, 1, 100, true)),
                remote("amqp-async", "AMQP, 1 sender that does not wait", new RemoteLoad(Protocol.AMQP, 1, 1, false)),
                core("Artemis's client, 1 sender", 1),
                core("Artemis's client, 16 senders", 16));
    }

    private static BenchRow core(String workload, int senders) {
        return remote("core-" + senders, workload, new RemoteLoad(Protocol.CORE, senders, 1, true))
                .besideBareJdbc(Traffic.to(UNPAGED_QUEUE, senders));
    }

    private static BenchRow remote(String name, String workload, RemoteLoad load) {
        return rate(name, workload, workloads -> workloads.remote(load));
    }

    /** Returns this row as it is reported in another environment. */
    BenchRow in(Environment environment) {
        return new BenchRow(
                name + environment.rowSuffix(), workload + environment.workloadSuffix(), kind, measurement, bareJdbc);
    }

    /** Ranks the samples of this row. Higher is better. */
    double score(Sample sample) {
        return kind == Kind.LATENCY ? -sample.measured().p50Micros() : sample.perSecond();
    }

    private static Stream<BenchRow> variants() {
        return Stream.of(
                publish(1, PUBLISH_QUEUE),
                publish(4, PUBLISH_QUEUE),
                publish(16, PUBLISH_QUEUE),
                publish(64, PUBLISH_QUEUE),
                batch(1, PUBLISH_QUEUE),
                batch(4, PUBLISH_QUEUE),
                backlog("backlog-15", "Backlog, 15 sessions", STANDARD),
                backlog("backlog-45", "Backlog, 45 sessions", Traffic.to(BenchBean.WIDE)),
                withReplayLog("publish-16", publish(16, PUBLISH_QUEUE).measurement),
                withReplayLog("publish-64", publish(64, PUBLISH_QUEUE).measurement),
                withReplayLog("batch-1", batch(1, PUBLISH_QUEUE).measurement),
                withReplayLog("mdb-15", workloads -> workloads.deliver(STANDARD)),
                unpaired(
                        "mdb-15-history",
                        "With a message history",
                        workloads -> workloads.deliverWithMessageHistory(STANDARD)),
                unpaired(
                        "mdb-15-limited",
                        "With a delivery limit",
                        workloads -> workloads.deliverLimited(BenchBean.STANDARD)),
                unpaired(
                        "mdb-45-limited",
                        "With a delivery limit",
                        workloads -> workloads.deliverLimited(BenchBean.WIDE)),
                unpaired(
                        "mdb-15-dups-ok",
                        "Dups-ok bean",
                        workloads -> workloads.deliver(Traffic.to(BenchBean.DUPS_OK))),
                unpaired(
                        "replay-dups-ok", "Replay to a Dups-ok bean", workloads -> workloads.replay(BenchBean.DUPS_OK)),
                unpaired(
                        "replay-transacted",
                        "Replay to a transacted bean",
                        workloads -> workloads.replay(BenchBean.STANDARD)));
    }

    private static Stream<BenchRow> upperBounds() {
        return Stream.concat(
                Stream.of(1, 16, 64, 100, 256)
                        .map(size -> unpaired(
                                "database-" + size,
                                "Upper bound: JDBC inserts",
                                workloads -> workloads.database(size))),
                Stream.of(
                        unpaired(
                                "servlet-16",
                                "Upper bound: a servlet that does nothing, behind the same login",
                                workloads -> workloads.postToIdleServlet(16)),
                        brokerless("15", BenchBean.STANDARD),
                        brokerless("45", BenchBean.WIDE),
                        brokerless("15-xa", BenchBean.XA),
                        brokerless("15-insert", BenchBean.SHARED)));
    }

    private static BenchRow publish(int senders, String queue) {
        return sendRow(
                "publish",
                "Single sends",
                senders == 1 ? Kind.RATE_AND_LATENCY : Kind.RATE,
                Traffic.to(queue, senders));
    }

    private static BenchRow batch(int senders, String queue) {
        return sendRow(
                "batch",
                "100 sends per transaction",
                Kind.RATE,
                Traffic.to(queue, senders).inTransactions());
    }

    private static BenchRow sendRow(String name, String workload, Kind kind, Traffic traffic) {
        boolean pages = traffic.destination().equals(PUBLISH_QUEUE);
        String threads = traffic.senders() == 1 ? "1 thread" : traffic.senders() + " threads";
        return new BenchRow(
                name + "-" + traffic.senders() + (pages ? "" : "-unpaged"),
                workload + ", " + threads + (pages ? "; Artemis pages" : ""),
                kind,
                workloads -> workloads.send(traffic));
    }

    private static BenchRow withReplayLog(String name, Measurement measurement) {
        return unpaired(name + "-log", "With a replay log", workloads -> workloads.withReplayLog(measurement));
    }

    private static BenchRow brokerless(String suffix, BenchBean bean) {
        return unpaired(
                "machinery-" + suffix,
                "Upper bound: the bean without a broker",
                workloads -> workloads.brokerless(bean));
    }

    private static BenchRow rate(String name, String workload, Measurement measurement) {
        return new BenchRow(name, workload, Kind.RATE, measurement);
    }

    static BenchRow backlog(String name, String workload, Traffic traffic) {
        return new BenchRow(name, workload, Kind.BACKLOG, workloads -> workloads.drain(traffic));
    }

    private static BenchRow unpaired(String name, String workload, Measurement measurement) {
        return new BenchRow(name, workload, Kind.UNPAIRED, measurement);
    }
}
