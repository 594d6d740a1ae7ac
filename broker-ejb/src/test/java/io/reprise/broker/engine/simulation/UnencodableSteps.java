package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.fixture.QuietHandler;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConnectionEnd;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.NetworkReceiver;
import io.reprise.broker.model.spi.consumer.NetworkReceivers;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A message that a consumer's protocol cannot encode fails alone, and the consumer gets the next one with the same credit. */
final class UnencodableSteps {
    private static final String RULE = "unencodable message";

    private UnencodableSteps() {}

    /** Adds steps among the last ones of a trace. */
    static void insert(List<Step> steps, int amongLast, RandomChoices choices) {
        for (int count = choices.pick(0, 2, 6); count > 0; count--) {
            Step step = choices.percent(85) ? new BecomesDeadLetter() : new Stays(choices.node());
            steps.add(steps.size() - 1 - choices.below(amongLast), step);
        }
    }

    private static void failToEncode(NetworkReceiver receiver, Delivery delivery) {
        receiver.encodeOrSkip(delivery, "the simulation", () -> {
            throw new UnsupportedOperationException("no such type");
        });
    }

    /** Fails a delivery of a remote consumer. The ledger expects what follows a rejection, and {@link Progress} expects the next message. */
    record BecomesDeadLetter() implements Step {
        @Override
        public void apply(World world) {
            RemoteClient.all(world)
                    .filter(link -> link.binding.open)
                    .flatMap(link -> link.unsettledDeliveries.stream())
                    .filter(open -> !open.isVoid()
                            && open.copy.sent.send().isDmqEligible()
                            && open.delivery.deadLetter().isEmpty())
                    .findFirst()
                    .ifPresent(open -> {
                        open.client.credit++;
                        failToEncode(((RemoteClient) open.client).receiver(), open.delivery);
                        world.awaitEngine();
                        open.rejected();
                    });
        }
    }

    /** A message that may not become a dead letter stays on its queue, which is one of its own. */
    record Stays(int node) implements Step {
        @Override
        public void apply(World world) {
            TestClient client = world.connect(node, false);
            try (TemporaryEndpoint queue = client.createTemporary(new TemporaryRequest.Queue())) {
                for (String text : List.of("bad", "next")) {
                    Message message = Message.to(TopicName.queueTopic(queue.name()))
                            .dmqEligible(false)
                            .text(text)
                            .build();
                    client.vpn().commit(WorkUnit.publishing(message)).orThrow();
                }
                List<String> received = receive(world, client, queue.name());
                long left = client.endpoints()
                        .endpointStatistics(EndpointKind.QUEUE, queue.name())
                        .totalMsgCount();
                Violation.check(
                        received.equals(List.of("bad", "next")) && left == 2,
                        RULE,
                        "got %s, and left %d",
                        received,
                        left);
            }
        }

        /** Gives one credit, and fails to encode the first delivery. */
        private static List<String> receive(World world, TestClient client, String queue) {
            Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
            List<Delivery> deliveries = new ArrayList<>();
            NetworkReceivers connection = client.vpn().openRemoteConnection(tasks::add);
            try (ConsumerFlow flow = client.bind(new BindRequest(EndpointKind.QUEUE, queue, "reader"))) {
                NetworkReceiver receiver = connection.attach(flow, (QuietHandler) deliveries::add);
                receiver.addCredit(1);
                runAll(world, tasks);
                deliveries.stream().findFirst().ifPresent(first -> failToEncode(receiver, first));
                runAll(world, tasks);
                List<String> texts = deliveries.stream().map(TestVpn::text).toList();
                connection.end(ConnectionEnd.CLOSED);
                return texts;
            }
        }

        private static void runAll(World world, Queue<Runnable> tasks) {
            for (world.awaitEngine(); !tasks.isEmpty(); world.awaitEngine()) {
                tasks.remove().run();
            }
        }
    }
}
