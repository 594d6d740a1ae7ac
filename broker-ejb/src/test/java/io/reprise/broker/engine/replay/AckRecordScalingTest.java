package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.fixture.ScalingBroker.report;
import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.ScalingBroker;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ConsumedPeriod;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.Recoveries;
import io.reprise.broker.model.replay.RecoveryOptions;
import io.reprise.broker.model.replay.RecoveryRequest;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.sql.SQLException;
import java.time.Duration;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the record of acknowledgements costs; see docs/design/BENCHMARK.md. */
@Tag("bench")
class AckRecordScalingTest {
    private static final int ACKS = Integer.getInteger("bench.acks", 1_000_000);

    @ParameterizedTest
    @EnumSource(names = {"UNTIDY", "SPARSE"})
    void aMillionAcknowledgementsAreSmallStayOffTheHeapAndAreCountedQuickly(ScalingBroker.Data data)
            throws SQLException {
        try (ScalingBroker broker = new ScalingBroker(data)) {
            ReplayLogs.enable(broker.engine().administration);
            broker.engine().createQueue("q");
            broker.publish(ACKS, 100, n -> ScalingBroker.toQueue("q", 0).build());
            ReplayRequest byTime = ReplayRequest.consumedIn(
                    ConsumedPeriod.since(broker.core().clock().instant()));
            broker.engine()
                    .broker
                    .replay()
                    .restorePoints(Caller.management(Broker.DEFAULT_VPN))
                    .create(RestorePointRequest.named("p"));

            int single = ACKS / 100;
            broker.drain("q", single, 1);
            assertThat(report("record, B per single acknowledgement", (double) storedBytes(broker) / single))
                    .isLessThan(8);
            report("record, B on the heap after 1 %", heapBytes(broker));
            broker.drain("q", ACKS - single, 100);
            assertThat(report("record, B per acknowledgement, 100 per commit", (double) storedBytes(broker) / ACKS))
                    .isLessThan(8);
            assertThat(report("record, B on the heap after all", heapBytes(broker)))
                    .isLessThan(16_384);

            broker.reopen();
            assertThat(report("dry run by time, s", dryRunSeconds(broker, byTime)))
                    .isLessThan(2);
            assertThat(report("dry run from a restore point, s", dryRunSeconds(broker, ReplayRequest.since("p"))))
                    .isLessThan(2);
        }
    }

    @Test
    void theHeapOfAnOrderedRedoDoesNotGrowWithItsLength() {
        double shorter = report("ordered redo of a tenth, B on the heap", redoHeapBytes(ACKS / 10));
        double longer = report("ordered redo of all, B on the heap", redoHeapBytes(ACKS));

        assertThat(longer - shorter).isLessThan(1 << 20);
    }

    /** Measures what a cancellation frees after the first 2,000 messages, when most of the redo is still ahead. */
    private static long redoHeapBytes(int messages) {
        try (ScalingBroker broker = new ScalingBroker(ScalingBroker.Data.UNTIDY)) {
            Caller caller = Caller.management(Broker.DEFAULT_VPN);
            ReplayLogs.enable(broker.engine().administration);
            broker.engine().createQueue("q");
            broker.publish(messages, 100, n -> ScalingBroker.toQueue("q", 0).build());
            broker.engine().broker.replay().restorePoints(caller).create(RestorePointRequest.named("p"));
            broker.drain("q", messages, 100);
            Recoveries recoveries = broker.engine().broker.replay().recoveries(caller);
            long id = recoveries
                    .begin(new RecoveryRequest("p", EndpointNames.ofQueues("q"), RecoveryOptions.DROP_SENDS))
                    .id();

            recoveries.redo(id, RecoveryOptions.DROP_SENDS);
            ConsumerSession session = broker.engine()
                    .bind(new BindRequest(EndpointKind.QUEUE, "q", "redo"))
                    .openSession();
            IntStream.range(0, 2_000)
                    .forEach(n -> broker.engine()
                            .vpn
                            .commit(WorkUnit.acknowledging(TestVpn.next(session)))
                            .orThrow());
            broker.core().reader().clear();
            long during = ScalingBroker.heapBytes();
            recoveries.cancel(id);
            return during - ScalingBroker.heapBytes();
        }
    }

    /** Waits for a checkpoint. The columns beside the content count too. */
    private static long storedBytes(ScalingBroker broker) throws SQLException {
        long recorded = broker.core().callOnCommitter(state -> state.acks().endOffset());
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> broker.query("SELECT SUM(LENGTH(content)) FROM ack_block") == recorded
                        && broker.core()
                                        .callOnCommitter(
                                                state -> state.acks().newest("").size())
                                == 1);
        return broker.query("SELECT SUM(LENGTH(content) + LENGTH(vpn) + 6 * 8) FROM ack_block");
    }

    private static long heapBytes(ScalingBroker broker) {
        return broker.core()
                .callOnCommitter(state -> state.acks().newest("").stream()
                        .mapToLong(block -> block.content().length)
                        .sum());
    }

    private static double dryRunSeconds(ScalingBroker broker, ReplayRequest request) {
        return ScalingBroker.seconds(() -> assertThat(broker.engine()
                        .replay()
                        .preview(MANAGEMENT, EndpointKind.QUEUE, "q", request)
                        .matchingMsgs())
                .isEqualTo(ACKS));
    }
}
