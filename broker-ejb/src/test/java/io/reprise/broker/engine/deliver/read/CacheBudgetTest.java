package io.reprise.broker.engine.deliver.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ScalingBroker;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.VpnName;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures the heap, so the messages are in a real database. */
@Tag("bench")
class CacheBudgetTest {
    private static final int VPNS = 20;
    private static final int BODY_BYTES = 21_000_000;
    private static final long BUDGET_BYTES = 76_000_000;

    /** The default of a large heap. A small cache does not take such a message. */
    private static final long CACHE_BYTES = 256 << 20;

    @AutoClose
    private final ScalingBroker broker = new ScalingBroker(ScalingBroker.Data.TIDY);

    @Test
    void aLargeWaitingMessageInEachOfManyVpnsStaysWithinTheBudget() {
        broker.configure(
                TestSettings.defaults("scaling").withMemoryBytes(BUDGET_BYTES).withCacheBytes(CACHE_BYTES));
        List<TestClient> clients =
                IntStream.range(0, VPNS).mapToObj(n -> createVpn("v" + n)).toList();
        long heapBefore = ScalingBroker.heapBytes();

        clients.forEach(client -> client.vpn()
                .commit(WorkUnit.publishing(
                        ScalingBroker.toQueue("q", BODY_BYTES).build()))
                .orThrow());
        double afterSends = ScalingBroker.report("heap after the sends, B", ScalingBroker.heapBytes() - heapBefore);
        clients.forEach(CacheBudgetTest::readAndLeave);
        double afterReads = ScalingBroker.report("heap after the reads, B", ScalingBroker.heapBytes() - heapBefore);

        assertThat(afterSends).isBetween((double) BODY_BYTES, (double) BUDGET_BYTES);
        assertThat(afterReads).isLessThan(BUDGET_BYTES);
    }

    private TestClient createVpn(String name) {
        broker.engine().broker.createVpn(VpnName.of(name), VpnSettings.DEFAULTS.with(Map.of("enabled", true)));
        TestClient client = TestClient.of(broker.engine().singletons(), Caller.management(name));
        client.endpoints()
                .createEndpoint(
                        EndpointKind.QUEUE,
                        "q",
                        TestVpn.queue().with(EndpointAttributes.MAX_MSG_SIZE, 2L * BODY_BYTES),
                        List.of());
        return client;
    }

    private static void readAndLeave(TestClient client) {
        try (ConsumerFlow flow = client.bind(new BindRequest(EndpointKind.QUEUE, "q", "reader"));
                ConsumerSession session = flow.openSession()) {
            assertThat(TestVpn.next(session).message().body().length).isEqualTo(BODY_BYTES);
        }
    }
}
