package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.fixture.ScalingBroker.report;
import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.fixture.ChildJvm;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.ScalingBroker;
import io.reprise.broker.engine.fixture.TestBroker;
import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.store.MariaDbServer;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayPreview;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.search.MessageSearch;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.testing.Seeds;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Compares passes through a replay log with the same passes through one that is ten times as long. Most commits hold one message of up to
 * 512 bytes, and one in 200 holds twenty. Runs in its own JVM, because the engine's assertions keep a record per message.
 */
@Tag("bench")
final class ReplayScalingTest {
    private static final int MESSAGES_PER_RARE_ONE = 1_000;
    private static final int RUNS = 3;
    private static final ReplayRequest WHOLE_LOG = ReplayRequest.from(new ReplayStart.Beginning());

    /** @param replayHeapBytes what a replay holds halfway, including the cache */
    private record Cost(Map<String, Double> millis, double replayHeapBytes) {}

    @Test
    @Timeout(900)
    void tenTimesTheLogTakesTenTimesAsLongAndAReplayHoldsNoMoreHeap() throws Exception {
        assertThat(ChildJvm.measure(ReplayScalingTest.class, System.getProperty("bench.logged", "10000")))
                .isZero();
    }

    public static void main(String[] arguments) {
        int messages = Integer.parseInt(arguments[0]);
        assertThat(messages)
                .as("bench.logged, half of which must fill the cache")
                .isGreaterThanOrEqualTo(10_000);
        EngineSettings settings =
                TestSettings.defaults("scaling").withCacheBytes(4 << 20).build();
        try (MariaDbServer server = MariaDbServer.startDedicated("--debug-no-sync", "--innodb-buffer-pool-size=512M");
                TestBroker broker = TestBroker.onDatabase(
                        server.url(server.newDatabase()), server.user(), server.password(), settings)) {
            GrowingLog log = new GrowingLog(broker);
            log.growTo(messages);
            log.measure("warm-up");
            Cost small = log.measure(messages + " messages");
            log.growTo(10 * messages);
            Cost large = log.measure(10 * messages + " messages");

            small.millis()
                    .forEach((pass, millis) ->
                            assertThat(large.millis().get(pass)).as(pass).isLessThan(15 * millis));
            // Either sample may include a batch that the feeder is reading.
            assertThat(large.replayHeapBytes() - small.replayHeapBytes()).isLessThan(2 << 20);
        }
    }

    private static final class GrowingLog {
        private final TestBroker broker;
        private final Random random = new Random(Seeds.seed());
        private int messages;

        GrowingLog(TestBroker broker) {
            this.broker = broker;
            ReplayLogs.enable(broker.administration);
            // The subjects' history must be full at both sizes.
            broker.administration.changeVpn(VpnSettings.DEFAULTS.with(VpnAttributes.MAX_CACHE_BYTES, 100_000L), -1);
        }

        void growTo(int total) {
            while (messages < total) {
                WorkUnit unit = new WorkUnit();
                for (int end = Math.min(total, messages + (random.nextInt(200) == 0 ? 20 : 1)); messages < end; ) {
                    String topic = ++messages % MESSAGES_PER_RARE_ONE == 0 ? "t/rare" : "t/" + random.nextInt(50);
                    unit.publish(Message.to(TopicName.of(topic))
                            .bytes(new byte[random.nextInt(513)])
                            .build());
                }
                broker.vpn.commit(unit).orThrow();
            }
        }

        Cost measure(String label) {
            broker.createQueue("rare", "t/rare");
            broker.createQueue("all", "t/>");
            Map<String, Double> millis = new LinkedHashMap<>();
            millis.put("sparse replay", medianMillis(() -> replay("rare", messages / MESSAGES_PER_RARE_ONE, () -> {})));
            millis.put("dense replay", medianMillis(() -> replay("all", messages, () -> {})));
            millis.put("dry run", medianMillis(this::dryRun));
            millis.put("search", medianMillis(this::search));
            millis.forEach((pass, value) -> report(label + ", " + pass + ", ms", value));

            broker.core().reader().clear();
            double idle = report(label + ", idle heap with the log's index, B", (double) ScalingBroker.heapBytes());
            AtomicLong halfway = new AtomicLong();
            replay("all", messages, () -> halfway.set(ScalingBroker.heapBytes()));
            List.of("rare", "all").forEach(queue -> broker.administration.deleteEndpoint(EndpointKind.QUEUE, queue));
            return new Cost(
                    millis, report(label + ", further heap of a dense replay, B", halfway.doubleValue() - idle));
        }

        private double medianMillis(Runnable pass) {
            DoubleSupplier cold = () -> {
                broker.core().reader().clear();
                return 1_000 * ScalingBroker.seconds(pass);
            };
            return DoubleStream.generate(cold).limit(RUNS).sorted().toArray()[RUNS / 2];
        }

        private void replay(String queue, int expected, Runnable halfway) {
            broker.replay().start(MANAGEMENT, EndpointKind.QUEUE, queue, WHOLE_LOG);
            try (ConsumerFlow flow = broker.bind(new BindRequest(EndpointKind.QUEUE, queue, "scaling"))) {
                ConsumerSession session = flow.openSession();
                WorkUnit acks = new WorkUnit();
                for (int received = 1; received <= expected; received++) {
                    acks.acknowledge(TestVpn.next(session));
                    if (received % 500 == 0 || received == expected) {
                        broker.vpn.commit(acks).orThrow();
                        acks = new WorkUnit();
                    }
                    if (received == expected / 2) {
                        halfway.run();
                    }
                }
            }
        }

        private void dryRun() {
            ReplayPreview preview = broker.replay().preview(MANAGEMENT, EndpointKind.QUEUE, "rare", WHOLE_LOG);
            assertThat(preview.matchingMsgs()).isEqualTo(messages / MESSAGES_PER_RARE_ONE);
        }

        private void search() {
            MessageSearch search = new MessageSearch("JMSType = 'none'", 0, 1, Duration.ofHours(1));
            assertThat(broker.administration
                            .replayLog()
                            .search(search, false)
                            .progress()
                            .lastMsgId())
                    .isEqualTo(messages);
        }
    }
}
