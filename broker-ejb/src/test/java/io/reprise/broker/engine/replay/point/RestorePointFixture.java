package io.reprise.broker.engine.replay.point;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;

import io.reprise.broker.engine.fixture.ReceiverFixture;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.RestorePoint;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.replay.RestorePoints;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Replay;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;

/** A broker with a replay log, whose clock stands still, so that only positions can separate acknowledgements. */
public abstract class RestorePointFixture extends ReceiverFixture {
    protected static final String VPN = Broker.DEFAULT_VPN;

    @BeforeEach
    protected void enableTheLog() {
        ReplayLogs.enable(broker.administration());
    }

    protected RestorePoints points() {
        return broker.broker().replay().restorePoints(Caller.management(VPN));
    }

    protected RestorePoint create(String name) {
        return points().create(RestorePointRequest.named(name));
    }

    protected void acknowledge(Delivery delivery) {
        broker.vpn().commit(WorkUnit.acknowledging(delivery)).orThrow();
    }

    /** Publishes the messages to {@code q}, and consumes them. */
    protected void process(String... texts) {
        publish("q", texts);
        consume(texts.length);
    }

    protected List<String> consume(long count) {
        List<String> texts = new ArrayList<>();
        try (ConsumerFlow flow = bind("q")) {
            ConsumerSession session = flow.openSession();
            while (texts.size() < count) {
                Delivery delivery = TestVpn.next(session);
                texts.add(TestVpn.text(delivery));
                acknowledge(delivery);
            }
        }
        return texts;
    }

    protected Replay replays() {
        return broker.replay();
    }

    protected void start(String point) {
        replays().start(MANAGEMENT, EndpointKind.QUEUE, "q", ReplayRequest.since(point));
    }

    protected List<String> replay(String point) {
        return replay(ReplayRequest.since(point));
    }

    /** Runs a replay to its end, which it reaches only if it delivers as many messages as its dry run counts. */
    protected List<String> replay(ReplayRequest request) {
        long count =
                replays().preview(MANAGEMENT, EndpointKind.QUEUE, "q", request).matchingMsgs();
        replays().start(MANAGEMENT, EndpointKind.QUEUE, "q", request);
        return finish(count);
    }

    protected List<String> finish(long count) {
        List<String> texts = consume(count);
        soon().until(() -> replays().status(MANAGEMENT, EndpointKind.QUEUE, "q").state() == ReplayState.COMPLETE);
        return texts;
    }

    protected ConsumerSession openSession() {
        return broker.broker()
                .redelivery()
                .bindFlow(Caller.management(VPN), new BindRequest(EndpointKind.QUEUE, "q", "bean"))
                .openSession();
    }
}
