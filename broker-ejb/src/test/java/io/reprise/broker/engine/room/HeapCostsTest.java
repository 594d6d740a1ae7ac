package io.reprise.broker.engine.room;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.ChildJvm;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.ScalingBroker;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.testing.Seeds;
import java.lang.ref.Reference;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Compares the counted heap with the real one. Runs in its own JVM, because the engine's assertions keep a record per message. */
@Tag("bench")
final class HeapCostsTest {
    private static final int MESSAGES = 60_000;

    private enum Shape {
        EMPTY,
        BATCHED,
        SINGLE,
        GROUPED,
        PARTITIONED,
        PARTITIONED_TENFOLD,
        LAST_VALUE,
        DUPLICATE_ID,
        DELAYED,
        DEAD,
        HELD,
        SNAPSHOT,
        LONG_SNAPSHOT,
        SUBJECT;

        int messages() {
            return switch (this) {
                case EMPTY -> 1_000;
                case PARTITIONED_TENFOLD -> 10 * MESSAGES;
                default -> MESSAGES;
            };
        }
    }

    private record Heap(long countedBytes, long realBytes) {}

    @Test
    @Timeout(600)
    void theCountIsCloseToTheRealHeap() throws Exception {
        assertThat(ChildJvm.measure(HeapCostsTest.class, "")).isZero();
    }

    /** A heap of 32 GB or more has no compressed pointers, and neither has ZGC. */
    @Test
    @Timeout(600)
    void theCountIsCloseWithoutCompressedPointers() throws Exception {
        assertThat(ChildJvm.measure(HeapCostsTest.class, "", "-XX:-UseCompressedOops", "-Xmx512m"))
                .isZero();
    }

    public static void main(String[] arguments) {
        long emptyBytes = measure(Shape.EMPTY).realBytes();
        SoftAssertions.assertSoftly(softly -> {
            for (Shape shape : EnumSet.complementOf(EnumSet.of(Shape.EMPTY))) {
                Heap heap = measure(shape);
                double real = ScalingBroker.report(
                        shape + ", real B each", (double) (heap.realBytes() - emptyBytes) / shape.messages());
                double counted = ScalingBroker.report(
                        shape + ", counted B each", (double) heap.countedBytes() / shape.messages());
                softly.assertThat(counted).as("%s", shape).isBetween(0.9 * real, 2 * real + 10);
            }
        });
    }

    /** The store is in memory too, so the engine's heap is what its end frees. */
    private static Heap measure(Shape shape) {
        List<InMemoryVpnStore> store = new ArrayList<>();
        List<WeakReference<VpnUsage>> engine = new ArrayList<>();
        Heap running = run(shape, store, engine);
        await("the end of the engine's threads").until(() -> {
            System.gc();
            return engine.get(0).refersTo(null);
        });
        long freedBytes = running.realBytes() - ScalingBroker.heapBytes();
        Reference.reachabilityFence(store);
        return new Heap(running.countedBytes(), freedBytes);
    }

    private static Heap run(Shape shape, List<InMemoryVpnStore> store, List<WeakReference<VpnUsage>> engine) {
        RoomFixture vpn = new RoomFixture(
                TestVpn.start(settings -> settings.withCacheBytes(200_000).withBacklogMemoryBytes(1L << 30))) {};
        try (TestVpn broker = vpn.broker) {
            store.add(broker.rows());
            engine.add(new WeakReference<>(vpn.usage()));
            ReplayLogs.enable(broker);
            broker.administration.changeVpn(VpnSettings.DEFAULTS.with(VpnAttributes.MAX_SNAPSHOTS, 0L), -1);
            vpn.change(
                    RoomFixture.STALLED,
                    shape == Shape.PARTITIONED || shape == Shape.PARTITIONED_TENFOLD
                            ? Map.of("accessType", "non-exclusive", "partitionCount", 1_000)
                            : Map.of("lastValueKey", "sku"));
            vpn.change(RoomFixture.DMQ, Map.of("ingressEnabled", shape != Shape.HELD));
            Random random = new Random(Seeds.seed());
            int perCommit = shape == Shape.SINGLE ? 1 : 50;
            for (int sent = 0; sent < shape.messages(); sent += perCommit) {
                broker.clock.advance(Duration.ofMillis(random.nextInt(20)));
                List<Message> messages = Stream.generate(() ->
                                message(shape, random, broker.clock.millis()).build())
                        .limit(perCommit)
                        .toList();
                broker.vpn.commit(new WorkUnit().withPublishes(messages)).orThrow();
            }
            vpn.expire();
            broker.checkpointWholeLog();
            return new Heap(vpn.usage().memory().usedBytes(), ScalingBroker.heapBytes());
        } finally {
            // The store has the clock, whose pending timers would keep the engine.
            vpn.broker.clock.advance(Duration.ofDays(2));
        }
    }

    private static MessageBuilder message(Shape shape, Random random, long nowMillis) {
        String key = Long.toHexString(random.nextLong());
        MessageBuilder queued = ScalingBroker.toQueue(RoomFixture.STALLED, random.nextInt(300));
        return switch (shape) {
            case EMPTY, BATCHED, SINGLE -> queued;
            case GROUPED, PARTITIONED, PARTITIONED_TENFOLD -> queued.property("JMSXGroupID", key);
            case LAST_VALUE -> queued.property("sku", key);
            case DUPLICATE_ID -> queued.property("_AMQ_DUPL_ID", key);
            case DELAYED -> queued.deliveryTimeMillis(nowMillis + random.nextInt(86_400_000));
            case DEAD, HELD -> queued.dmqEligible(true).ttlMillis(RoomFixture.TTL.toMillis());
            case SNAPSHOT -> RoomFixture.message("eu/" + key, 100).retained(true);
            case LONG_SNAPSHOT ->
                RoomFixture.message("eu/" + key.repeat(12), 200).retained(true);
            case SUBJECT -> RoomFixture.message("eu/" + key, 100);
        };
    }
}
