package io.reprise.broker.it.bench;

import io.reprise.broker.it.bench.BenchRow.Kind;
import java.util.stream.Stream;

/** The rows of an application that tunes nothing, and of the options that let its beans run ahead. */
final class DefaultRows {
    private static final int LOW_RATE_PER_SECOND = 20;

    private DefaultRows() {}

    static Stream<BenchRow> all() {
        return Stream.concat(beans(), senders());
    }

    private static Stream<BenchRow> beans() {
        return Stream.of(
                backlog("default-backlog", "transacted bean", BenchBean.DEFAULT),
                BenchRow.backlog(
                        "default-backlog-non-persistent",
                        "Backlog of non-persistent messages, transacted bean",
                        Traffic.to(BenchBean.DEFAULT).nonPersistent()),
                backlog("default-backlog-xa", "transacted bean that inserts a row through XA", BenchBean.DEFAULT_XA),
                backlog("dups-ok", "Dups-ok bean", BenchBean.DEFAULT_DUPS_OK),
                backlog("dups-ok-single", "Dups-ok bean, 1 session", BenchBean.DUPS_OK_SINGLE),
                backlog("default-backlog-no-tx", "bean without a transaction", BenchBean.DEFAULT_NO_TX),
                backlog(
                        "ahead-no-tx",
                        "bean without a transaction; opt-in unconfirmed messages",
                        BenchBean.AHEAD_PARALLEL),
                backlog("default-single", "transacted bean, 1 session", BenchBean.SINGLE),
                backlog("default-single-no-tx", "bean without a transaction, 1 session", BenchBean.SINGLE_NO_TX),
                backlog("ahead-single", "transacted bean, 1 session; opt-in unconfirmed messages", BenchBean.AHEAD),
                backlog(
                        "ahead-single-no-tx",
                        "bean without a transaction, 1 session; opt-in unconfirmed messages",
                        BenchBean.AHEAD_NO_TX),
                new BenchRow(
                        "default-pipeline",
                        "Pipeline of three transacted beans",
                        Kind.RATE,
                        workloads -> workloads.deliverThroughPipeline(BenchBean.FIRST_STAGE)),
                new BenchRow(
                        "default-latency",
                        "Send to bean at " + LOW_RATE_PER_SECOND + "/s",
                        Kind.LATENCY,
                        workloads -> workloads.latencyAt(
                                LOW_RATE_PER_SECOND, Traffic.to(BenchBean.DEFAULT_LATENCY.queue(), 1))));
    }

    private static BenchRow backlog(String name, String workload, BenchBean bean) {
        return BenchRow.backlog(name, "Backlog, " + workload, Traffic.to(bean));
    }

    private static Stream<BenchRow> senders() {
        Traffic oneSender = Traffic.to(BenchRow.UNPAGED_QUEUE, 1);
        return Stream.of(
                new BenchRow(
                        "default-send-non-persistent",
                        "Non-persistent sends, a JMSContext each, 1 thread",
                        Kind.RATE,
                        workloads -> workloads.sendWithContexts(oneSender.nonPersistent())),
                new BenchRow(
                        "default-send-xa",
                        "A transaction inserts a row and sends, 1 thread",
                        Kind.LATENCY,
                        workloads -> workloads.insertAndSend(oneSender)),
                new BenchRow(
                        "default-request",
                        "Request and reply on a new temporary queue, 1 thread",
                        Kind.LATENCY,
                        workloads -> workloads.request(Traffic.to(BenchBean.REPLY.queue(), 1))));
    }
}
