package io.reprise.broker.engine.redelivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.ScalingBroker;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.OverflowPolicy;
import io.reprise.broker.model.management.VpnAdministration;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.topic.TopicName;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No operation on a whole endpoint makes the commit thread work for more than 100 ms while a send to another queue waits [LOG.md L56]. */
@Tag("bench")
class NeighbourScalingTest {
    private static final int MESSAGES = Integer.getInteger("bench.backlog", 200_000);
    private static final EndpointKind QUEUE = EndpointKind.QUEUE;

    private final ScalingBroker broker = new ScalingBroker(ScalingBroker.Data.TIDY);
    private final VpnAdministration administration = broker.engine().administration;
    private final Map<String, Double> longestMillis = new LinkedHashMap<>();

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void groups() {
        operate(Map.of(), (message, i) -> message.property("JMSXGroupID", "g" + i % 5_000));
    }

    @Test
    void partitions() {
        operate(Map.of("partitionCount", 200), (message, i) -> message.property("JMSXGroupID", "g" + i % 5_000));
    }

    @Test
    void lastValuesAndDuplicateIds() {
        operate(
                Map.of("lastValueKey", "key"),
                (message, i) -> message.property("key", "k" + i).property(KeyProperties.DUPLICATE_ID, "d" + i));
    }

    @Test
    void schedules() {
        long tomorrow = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
        operate(
                Map.of(),
                (message, i) -> message.deliveryTimeMillis(tomorrow).property(KeyProperties.SCHEDULE_KEY, "s" + i));
    }

    private void operate(Map<String, Object> settings, BiFunction<MessageBuilder, Integer, MessageBuilder> keyed) {
        ReplayLogs.enable(administration, 5_000);
        broker.engine().createQueue("neighbour");
        // The messages on queue a expire at once, and are held until the dead message queue has room.
        broker.engine().createQueue("dead", TestVpn.queue().with(EndpointAttributes.MAX_SPOOL_BYTES, 1L));
        EndpointSettings large = EndpointSettings.standard(QUEUE)
                .with(settings)
                .with(Map.of("deadMsgQueue", "dead", "respectTtlEnabled", false));
        for (String queue : List.of("a", "b", "c")) {
            broker.engine()
                    .createQueue(queue, large.with(EndpointAttributes.RESPECT_TTL_ENABLED, queue.equals("a")), "t");
        }
        broker.publish(
                MESSAGES,
                200,
                i -> keyed.apply(Message.to(TopicName.of("t")).ttlMillis(1).dmqEligible(true), i)
                        .build());
        ReplayRequest all = ReplayRequest.from(new ReplayStart.Beginning());

        measure("delete", () -> administration.deleteEndpoint(QUEUE, "c", -1));
        measure("start a replay", () -> administration.replays().start(QUEUE, "b", all));
        measure("cancel it", () -> administration.replays().cancel(QUEUE, "b"));
        measure("expire", () -> {
            administration.changeEndpoint(
                    QUEUE, "dead", TestVpn.queue().with(EndpointAttributes.MAX_SPOOL_BYTES, 2_000_000_000L), -1);
            awaitAtMost("a", 0);
        });
        administration.changeEndpoint(QUEUE, "a", large, -1);
        measure("retry", () -> administration.messages(QUEUE, "dead").retry(""));
        measure("replay beside the backlog", () -> {
            administration.replays().start(QUEUE, "a", new ReplayRequest(all.from(), all.to(), 0, "", true));
            await(() -> !administration.replays().status(QUEUE, "a").state().holdsBack());
        });
        measure("purge", () -> administration.messages(QUEUE, "a").delete(""));
        long halfBytes =
                broker.core().holdings(broker.core().endpoint(QUEUE, "b")).sizeBytes() / 2;
        measure("overflow", () -> {
            administration.changeEndpoint(
                    QUEUE,
                    "b",
                    large.with(EndpointAttributes.OVERFLOW_POLICY, OverflowPolicy.DISCARD_OLD)
                            .with(EndpointAttributes.MAX_SPOOL_BYTES, halfBytes),
                    -1);
            awaitAtMost("b", MESSAGES * 6L / 10);
        });
        measure("move", () -> administration.messages(QUEUE, "b").deadLetter(""));
        measure("delete the log", () -> administration.deleteReplayLog(ReplayLogs.NAME, -1));

        assertThat(longestMillis)
                .allSatisfy(
                        (operation, millis) -> assertThat(millis).as(operation).isLessThan(100));
    }

    private void awaitAtMost(String queue, long messages) {
        await(() -> broker.core().holdings(broker.core().endpoint(QUEUE, queue)).total() <= messages);
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().atMost(Duration.ofMinutes(10)).until(condition);
    }

    private void measure(String name, Runnable operation) {
        long committerId =
                broker.core().callOnCommitter(state -> Thread.currentThread().getId());
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long longestNanos = 0;
        long beforeNanos = threads.getThreadCpuTime(committerId);
        CompletableFuture<Void> running = CompletableFuture.runAsync(operation);
        do {
            broker.publish(1, 1, i -> ScalingBroker.toQueue("neighbour", 1).build());
            long afterNanos = threads.getThreadCpuTime(committerId);
            longestNanos = Math.max(longestNanos, afterNanos - beforeNanos);
            beforeNanos = afterNanos;
        } while (!running.isDone());
        running.join();
        longestMillis.put(name, ScalingBroker.report(name + ", ms", longestNanos / 1e6));
    }
}
