package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.text;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.ReplayStatus;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A VPN with a replay log, and a queue {@code q} on the topics {@code t/>}. */
abstract class ReplayFixture {
    TestVpn broker = TestVpn.start();

    @BeforeEach
    void enableTheLog() {
        ReplayLogs.enable(broker);
        broker.createQueue("q", "t/>");
    }

    @AfterEach
    void close() {
        broker.close();
    }

    ReplayRange start(ReplayRequest request) {
        return broker.replay().start(MANAGEMENT, EndpointKind.QUEUE, "q", request);
    }

    ReplicationGroupMsgId logged(long msgId) {
        return broker.administration.replayLog().after(msgId - 1, 1).get(0).id();
    }

    void cancel() {
        broker.replay().cancel(MANAGEMENT, EndpointKind.QUEUE, "q");
    }

    ReplayStatus status() {
        return broker.replay().status(MANAGEMENT, EndpointKind.QUEUE, "q");
    }

    void await(ReplayState state) {
        Awaitility.await("the replay to be " + state)
                .atMost(TestVpn.SOON)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> status().state() == state);
    }

    /** Receives and acknowledges {@code count} messages one at a time, and returns their texts. */
    List<String> take(ConsumerSession session, int count) {
        List<String> texts = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Delivery delivery = next(session);
            texts.add(text(delivery));
            broker.acknowledge(delivery);
        }
        return texts;
    }

    /** Consumes until the replay is complete and the queue is empty, and returns the texts. */
    List<String> drainReplay() {
        List<String> texts = new ArrayList<>();
        try (ConsumerFlow flow = broker.bind("q")) {
            ConsumerSession session = flow.openSession();
            Awaitility.await().pollInterval(Duration.ofMillis(1)).until(() -> {
                texts.addAll(broker.drain(session));
                return status().state() == ReplayState.COMPLETE;
            });
            texts.addAll(broker.drain(session));
        }
        return texts;
    }
}
