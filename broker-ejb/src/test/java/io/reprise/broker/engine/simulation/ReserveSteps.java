package io.reprise.broker.engine.simulation;

import static io.reprise.broker.engine.fixture.Consumers.takeNow;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static io.reprise.broker.model.endpoint.EndpointKind.TOPIC_ENDPOINT;

import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.room.VpnUsage;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;

/** The steps of a neighbour trace that may use the VPN's reserve, except for its last tenth. */
final class ReserveSteps {
    private static final int RESERVE_BYTES = 100_000;
    private static final int LAST_TENTH_FROM_BYTES = 990_000;

    private ReserveSteps() {}

    private static VpnUsage usage(World world) {
        world.awaitEngine();
        return world.deployment.core().room().usage();
    }

    /** A consumer forwards its backlog, and adds a little to each message. */
    record PassOn(String source, String target) implements Step {
        private static final int ADDED_BYTES = 10;

        @Override
        public void apply(World world) {
            TestClient client = TestClient.of(world.deployment.owner());
            try (ConsumerFlow flow = client.bind(new BindRequest(QUEUE, source, "forwarder"))) {
                ConsumerSession session = flow.openSession();
                // The mark of a presented delivery may get an entry of its own, which would make the heap in use depend
                // on timing.
                for (Delivery next = takeNow(session); next != null; next = takeNow(session)) {
                    Message result = Message.to(TopicName.of(target))
                            .bytes(new byte[next.message().body().length + ADDED_BYTES])
                            .property("JMSXGroupID", "k")
                            .build();
                    if (client.vpn().commit(WorkUnit.acknowledging(next).publish(result))
                            instanceof Rejected rejected) {
                        Violation.check(mayRefuse(rejected, usage(world)), "backlog not passed on", "%s", rejected);
                        client.vpn().commit(WorkUnit.acknowledging(next)).orThrow(); // or it would hold up its group
                        return;
                    }
                }
            }
        }

        private static boolean mayRefuse(Rejected rejected, VpnUsage usage) {
            return rejected.code() == ErrorCode.QUEUE_QUOTA_EXCEEDED
                    || usage.memory().isFullerThan(200)
                    || usage.sizeBytes() + ADDED_BYTES > LAST_TENTH_FROM_BYTES;
        }
    }

    /** Sends to a new durable subscription without a consumer, as long as it must not be skipped, and then deletes it. */
    record FillSubscription() implements Step {
        private static final String NAME = "offline";
        private static final int MESSAGE_BYTES = 3_000;

        @Override
        public void apply(World world) {
            AdministrationSpi administration = world.administration();
            administration.createEndpoint(
                    TOPIC_ENDPOINT, NAME, EndpointSettings.clientCreated(TOPIC_ENDPOINT), TestVpn.filters(NAME));
            TestClient client = world.connect(0, false);
            Message message = TestVpn.message(NAME, "x".repeat(MESSAGE_BYTES - NAME.length()));
            long room =
                    Math.min(RESERVE_BYTES, LAST_TENTH_FROM_BYTES - usage(world).sizeBytes());
            int confirmed = 0;
            while (confirmed < room / MESSAGE_BYTES
                    && client.vpn().commit(WorkUnit.publishing(message)) instanceof Stored) {
                confirmed++;
            }
            world.awaitEngine();
            long stored =
                    administration.endpointStatistics(TOPIC_ENDPOINT, NAME).spooledMsgCount();
            Violation.check(stored == confirmed, "subscription skipped", "it has %d of %d messages", stored, confirmed);
            administration.deleteEndpoint(TOPIC_ENDPOINT, NAME, -1);
        }
    }
}
