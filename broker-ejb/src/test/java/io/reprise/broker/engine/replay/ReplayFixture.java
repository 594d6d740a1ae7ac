package io.reprise.broker.engine.replay;

import static io.reprise.broker.engine.vpn.TestVpn.next;
import static io.reprise.broker.engine.vpn.TestVpn.text;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.ReplayStatus;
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
        return broker.administration.replays().start(EndpointKind.QUEUE, "q", request);
    }

    void cancel() {
        broker.administration.replays().cancel(EndpointKind.QUEUE, "q");
    }

    ReplayStatus status() {
        return broker.administration.replays().status(EndpointKind.QUEUE, "q");
    }

    void await(ReplayState state) {
        Awaitility.await("the replay to be " + state)
                .atMost(TestVpn.SOON)
                .pollInterval(Duration.ofMillis(1))
                .until(() -> status().state() == state);
    }

    /** Receives and acknowledges {@code count} messages one at a time, and returns their texts. */
    List<String> take(DeliverySession session, int count) {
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
        try (Flow flow = broker.bind("q")) {
            DeliverySession session = flow.openSession();
            Awaitility.await().pollInterval(Duration.ofMillis(1)).until(() -> {
                texts.addAll(broker.drain(session));
                return status().state() == ReplayState.COMPLETE;
            });
            texts.addAll(broker.drain(session));
        }
        return texts;
    }
}
