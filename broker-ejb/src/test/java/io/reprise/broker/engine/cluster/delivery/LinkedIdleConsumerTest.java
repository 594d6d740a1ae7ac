package io.reprise.broker.engine.cluster.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.RecordingHandler;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.consumer.Receiver;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.vpn.MessageVpn;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LinkedIdleConsumerTest {
    private final InMemoryCluster cluster = InMemoryCluster.start(2);
    private final MessageVpn linked = cluster.node(1).vpn();
    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final RecordingHandler handler = new RecordingHandler();

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    void waitingConsumerThatGetsMoreCreditDoesNotKeepPollingTheOwner() {
        cluster.node(0).administration().createEndpoint(EndpointKind.QUEUE, "q", TestVpn.queue(), TestVpn.filters("q"));
        Receiver receiver = Receiver.open(
                linked, linked.bind(new BindRequest(EndpointKind.QUEUE, "q", "test")), tasks::add, handler);
        receiver.addCredit(1);
        runTasksBetweenRoundTrips();

        receiver.addCredit(1);

        assertThat(runTasksBetweenRoundTrips()).isEqualTo(1);
        linked.commit(WorkUnit.publishing(TestVpn.message("q", "a"))).orThrow();
        InMemoryCluster.soon().pollInSameThread().until(() -> runTask() && !handler.deliveries.isEmpty());
        assertThat(handler.received()).containsExactly("a:1");
    }

    private int runTasksBetweenRoundTrips() {
        int run = 0;
        for (int trip = 0; trip < 50; trip++) {
            run += runTask() ? 1 : 0;
            linked.preparedBranches();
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
