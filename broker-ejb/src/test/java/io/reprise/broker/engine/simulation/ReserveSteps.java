package io.reprise.broker.engine.simulation;

import static io.reprise.broker.engine.fixture.Consumers.takeNow;
import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static io.reprise.broker.model.endpoint.EndpointKind.TOPIC_ENDPOINT;

import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.room.VpnUsage;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.session.EndedQueue;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import java.util.Map;

/** The steps of a neighbour trace that may use the VPN's reserve, except for its last tenth. */
final class ReserveSteps {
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

    /**
     * Overfills a new durable subscription and then an MQTT session's queue, and deletes each. Neither may miss a confirmed message unnoticed,
     * and the session must end instead of failing a send.
     */
    record FillSubscription() implements Step {
        private static final String TOPIC = "offline";
        private static final String SESSION =
                EndpointName.ofMqttSession("offline").text();
        private static final int SENDS = 6;

        @Override
        public void apply(World world) {
            fill(world, TOPIC_ENDPOINT, TOPIC);
            fill(world, QUEUE, SESSION);
            TestClient.of(world.deployment.owner())
                    .vpn()
                    .commit(new WorkUnit().change(EndedQueue.clear(SESSION)))
                    .orThrow();
        }

        private static void fill(World world, EndpointKind kind, String name) {
            AdministrationSpi administration = world.administration();
            EndpointSettings settings = EndpointSettings.clientCreated(kind).with(Map.of("maxMsgSpoolBytes", 10_000));
            administration.createEndpoint(kind, name, settings, TestVpn.filters(TOPIC));
            VpnSpi vpn = world.connect(0, false).vpn();
            Message message = TestVpn.message(TOPIC, "x".repeat(3_000));
            int confirmed = 0;
            while (confirmed < SENDS) {
                CommitOutcome outcome = vpn.commit(WorkUnit.publishing(message));
                Violation.check(
                        !(name.equals(SESSION)
                                && outcome instanceof Rejected rejected
                                && rejected.code() == ErrorCode.QUEUE_QUOTA_EXCEEDED),
                        "publisher stopped",
                        "the full queue %s caused %s",
                        name,
                        outcome);
                if (!(outcome instanceof Stored)) {
                    break;
                }
                confirmed++;
            }
            world.awaitEngine();
            long stored = administration.endpointStatistics(kind, name).spooledMsgCount();
            boolean ended = EndedQueue.reason(world.deployment.core().sessionRecords(), name)
                    .isPresent();
            Violation.check(
                    ended ? name.equals(SESSION) && stored < confirmed : stored == confirmed,
                    "subscription skipped",
                    "%s has %d of %d messages; ended=%s",
                    name,
                    stored,
                    confirmed,
                    ended);
            administration.deleteEndpoint(kind, name, -1);
        }
    }
}
