package io.reprise.broker.engine.redelivery;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.ScalingBroker;
import io.reprise.broker.engine.state.Holdings;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.OverflowPolicy;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.topic.TopicName;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import org.awaitility.Awaitility;

/** Fills four queues, and runs each operation on a whole endpoint while a sender uses another queue. Used once. */
final class WholeEndpointOperations {
    private static final long PAUSE_NANOS = 2_000_000;

    private final ScalingBroker broker;
    private final AdministrationSpi administration;
    private final int messages;
    private final EndpointSettings large;
    private final Map<String, Double> longestMillis = new LinkedHashMap<>();

    WholeEndpointOperations(ScalingBroker broker, int messages, Map<String, Object> settings) {
        this.broker = broker;
        this.administration = broker.engine().administration;
        this.messages = messages;
        this.large = EndpointSettings.standard(QUEUE)
                .with(settings)
                .with(Map.of("deadMsgQueue", "dead", "respectTtlEnabled", false));
    }

    /** Returns, for each operation, the most CPU time that the commit thread used between two of the other queue's sends. */
    Map<String, Double> measure(BiFunction<MessageBuilder, Integer, MessageBuilder> keyed) {
        fill(keyed);
        measure("delete", () -> {
            administration.deleteEndpoint(QUEUE, "c", -1);
            awaitReleased();
        });
        replay();
        measure("expire", this::expire);
        measure(
                "change the settings",
                () -> change("a", large.with(Map.of("maxRedelivery", 3, "redeliveryDelayEnabled", true))));
        measure("retry", () -> administration.messages(QUEUE, "dead").retry(""));
        measure("end the delays", () -> administration.messages(QUEUE, "b").releaseDelayed());
        measure("replay beside retried messages", () -> replayNothing("a", true));
        measure(
                "delete by selector",
                () -> assertThat(administration.messages(QUEUE, "a").delete("third = 2"))
                        .isEqualTo(messages / 3));
        measure("purge", () -> administration.messages(QUEUE, "a").delete(""));
        assertThat(holdings("a").total()).isZero();
        measure("overflow", this::overflow);
        measure("move", () -> administration.messages(QUEUE, "b").deadLetter(""));
        assertThat(holdings("dead").total()).isEqualTo(messages);
        measure("delete the log", () -> {
            administration.deleteReplayLog(ReplayLogs.NAME, -1);
            awaitReleased();
        });
        return longestMillis;
    }

    /** The messages on queue a expire at once, and are held until the dead message queue has room. */
    private void fill(BiFunction<MessageBuilder, Integer, MessageBuilder> keyed) {
        ReplayLogs.enable(administration, 5_000);
        broker.engine().createQueue("neighbour");
        broker.engine().createQueue("quotes", TestVpn.queue().with(EndpointAttributes.RESPECT_TTL_ENABLED, true));
        broker.engine().createQueue("dead", TestVpn.queue().with(EndpointAttributes.MAX_SPOOL_BYTES, 1L));
        for (String queue : List.of("a", "b", "c", "d")) {
            broker.engine()
                    .createQueue(queue, large.with(EndpointAttributes.RESPECT_TTL_ENABLED, queue.equals("a")), "t");
        }
        broker.publish(
                messages,
                200,
                i -> keyed.apply(
                                Message.to(TopicName.of("t"))
                                        .property("third", i % 3)
                                        .ttlMillis(1)
                                        .dmqEligible(true),
                                i)
                        .build());
    }

    private void replay() {
        measure("start a replay", () -> {
            broker.engine().replay().start(MANAGEMENT, QUEUE, "b", ReplayRequest.from(new ReplayStart.Beginning()));
            awaitUntil(() -> broker.core()
                    .callOnCommitter(state ->
                            Objects.requireNonNull(state.endpoint(endpoint("b").id()))
                                            .replayedMessages()
                                    > 0));
        });
        measure("cancel it", () -> {
            broker.engine().replay().cancel(MANAGEMENT, QUEUE, "b");
            broker.core().awaitLoaded(endpoint("b").id());
        });
        measure("end a replay that keeps the backlog", () -> replayNothing("d", true));
        measure("end one that replaces it", () -> replayNothing("d", false));
    }

    private void replayNothing(String queue, boolean keepBacklog) {
        broker.engine()
                .replay()
                .start(
                        MANAGEMENT,
                        QUEUE,
                        queue,
                        new ReplayRequest(
                                new ReplayStart.FromTime(Instant.now()), new ReplayEnd.WholeLog(), 0, "", keepBacklog));
        awaitUntil(
                () -> broker.engine().replay().status(MANAGEMENT, QUEUE, queue).state() == ReplayState.COMPLETE);
        broker.core().awaitLoaded(endpoint(queue).id());
        awaitReleased();
        assertThat(holdings(queue).total()).isEqualTo(keepBacklog ? messages : 0);
    }

    private void expire() {
        change("dead", TestVpn.queue().with(EndpointAttributes.MAX_SPOOL_BYTES, 2_000_000_000L));
        awaitAtMost("a", messages - 1);
        broker.publish(
                1, 1, i -> ScalingBroker.toQueue("quotes", 1).ttlMillis(1_000).build());
        double seconds = ScalingBroker.seconds(() -> awaitAtMost("quotes", 0));
        assertThat(ScalingBroker.report(messages + ", another queue's message with a TTL of 1 s stays, s", seconds))
                .isLessThan(5);
        awaitAtMost("a", 0);
    }

    private void overflow() {
        long halfBytes = holdings("b").sizeBytes() / 2;
        change(
                "b",
                large.with(EndpointAttributes.OVERFLOW_POLICY, OverflowPolicy.DISCARD_OLD)
                        .with(EndpointAttributes.MAX_SPOOL_BYTES, halfBytes));
        awaitUntil(() -> holdings("b").sizeBytes() <= halfBytes);
    }

    private void change(String queue, EndpointSettings settings) {
        administration.changeEndpoint(QUEUE, queue, settings, -1);
    }

    private EndpointConfig endpoint(String queue) {
        return broker.core().endpoint(QUEUE, queue);
    }

    private Holdings holdings(String queue) {
        return broker.core().holdings(endpoint(queue));
    }

    private void awaitAtMost(String queue, long count) {
        awaitUntil(() -> holdings(queue).total() <= count);
    }

    /** The reclaimer releases a dropped backlog and its keys after the operation has returned. */
    private void awaitReleased() {
        awaitUntil(() -> !broker.core().callOnCommitter(state -> state.releaseDropped(0)));
    }

    private void awaitUntil(Callable<Boolean> condition) {
        Awaitility.await().atMost(Duration.ofSeconds(20).plusMillis(messages)).until(condition);
    }

    private void measure(String name, Runnable operation) {
        long committerId =
                broker.core().callOnCommitter(state -> Thread.currentThread().getId());
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long startNanos = System.nanoTime();
        long longestNanos = 0;
        double slowestSeconds = 0;
        long beforeNanos = threads.getThreadCpuTime(committerId);
        CompletableFuture<Void> running = CompletableFuture.runAsync(operation);
        do {
            LockSupport.parkNanos(PAUSE_NANOS);
            slowestSeconds = Math.max(
                    slowestSeconds,
                    ScalingBroker.seconds(() -> broker.publish(
                            1, 1, i -> ScalingBroker.toQueue("neighbour", 1).build())));
            long afterNanos = threads.getThreadCpuTime(committerId);
            longestNanos = Math.max(longestNanos, afterNanos - beforeNanos);
            beforeNanos = afterNanos;
        } while (!running.isDone());
        running.join();
        String label = "%d, %s in %.1f s, slowest send %.0f ms, CPU ms"
                .formatted(messages, name, (System.nanoTime() - startNanos) / 1e9, 1e3 * slowestSeconds);
        longestMillis.put(name, ScalingBroker.report(label, longestNanos / 1e6));
    }
}
