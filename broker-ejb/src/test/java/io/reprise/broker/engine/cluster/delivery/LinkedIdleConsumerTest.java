package io.reprise.broker.engine.cluster.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.Consumers;
import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.RecordingHandler;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.CreditReceiver;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LinkedIdleConsumerTest {
    private final InMemoryCluster cluster = InMemoryCluster.start(2);
    private final TestClient linked = cluster.node(1);
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final RecordingHandler handler = new RecordingHandler();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void waitingConsumerThatGetsMoreCreditDoesNotKeepPollingTheOwner() {
        cluster.node(0).administration().createEndpoint(EndpointKind.QUEUE, "q", TestVpn.queue(), TestVpn.filters("q"));
        CreditReceiver receiver = Consumers.openReceiver(
                linked.vpn(), linked.bind(new BindRequest(EndpointKind.QUEUE, "q", "test")), tasks::add, handler);
        receiver.addCredit(1);
        runTasksBetweenRoundTrips();

        receiver.addCredit(1);

        assertThat(runTasksBetweenRoundTrips()).isEqualTo(1);
        linked.vpn().commit(WorkUnit.publishing(TestVpn.message("q", "a"))).orThrow();
        InMemoryCluster.soon().pollInSameThread().until(() -> runTask() && !handler.deliveries.isEmpty());
        assertThat(handler.received()).containsExactly("a:1");
    }

    private int runTasksBetweenRoundTrips() {
        int run = 0;
        for (int trip = 0; trip < 50; trip++) {
            run += runTask() ? 1 : 0;
            linked.vpn().preparedBranches();
        }
        return run;
    }

    private boolean runTask() {
        Runnable task = tasks.poll();
        if (task != null) {
            task.run();
        }
        return task != null;
    }
}
