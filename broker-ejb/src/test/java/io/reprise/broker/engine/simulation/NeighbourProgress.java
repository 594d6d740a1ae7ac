package io.reprise.broker.engine.simulation;

import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;

import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import java.util.List;

/**
 * Checks that a small queue whose consumer keeps up goes on working, whatever another queue holds or does. After each step, the queue must accept two
 * messages, dead-letter the first when it is rejected, and deliver the second.
 */
final class NeighbourProgress implements Invariant {
    static final String QUEUE_NAME = "small";

    private static final String RULE = "small queue stopped";

    /** Larger than the gap that a flood leaves in a quota. */
    private static final String POISON = "x".repeat(5_000);

    @Override
    public void observe(World world) {
        if (world.monitor().endpoint(QUEUE, QUEUE_NAME).isEmpty()) {
            return;
        }
        TestClient client = world.connect(0, false);
        long lastMsgId = 0;
        for (String text : List.of(POISON, "good")) {
            CommitOutcome outcome = client.vpn().commit(WorkUnit.publishing(TestVpn.message(QUEUE_NAME, text)));
            Violation.check(outcome instanceof CommitOutcome.Stored, RULE, "%s", outcome);
            lastMsgId = outcome.orThrow().firstMsgId();
        }
        try (ConsumerFlow flow = client.bind(new BindRequest(QUEUE, QUEUE_NAME, "small"))) {
            ConsumerSession session = flow.openSession();
            client.vpn().reject(TestVpn.next(session)).await().orThrow();
            EndpointMessages dead = world.monitor().messages(QUEUE, Ledger.DEAD);
            List<MessageView> deadLetters = dead.after(lastMsgId, 10);
            Violation.check(deadLetters.size() == 1, RULE, "the rejection left the dead letters %s", deadLetters);
            dead.deleteOne(deadLetters.get(0).msgId());
            Delivery next = TestVpn.next(session);
            Violation.check(TestVpn.text(next).equals("good"), RULE, "the rejected message came again");
            client.vpn().commit(WorkUnit.acknowledging(next)).orThrow();
        }
    }
}
