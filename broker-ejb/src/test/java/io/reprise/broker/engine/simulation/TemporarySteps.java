package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.simulation.TemporaryDestination.Kind;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Steps on temporary queues, topics and subscriptions, which are addressed by their slot. */
final class TemporarySteps {
    private static final int SLOTS = 2;
    private static final String SELECTOR = Send.NUMBER + " > 0";

    private TemporarySteps() {}

    /** Creates one, after closing the slot's previous one. */
    record Create(int slot, int node, Kind kind) implements Step {
        static Create draw(RandomChoices choices) {
            return new Create(
                    choices.below(SLOTS),
                    choices.node(),
                    choices.sometimes("shared subscriptions", 50)
                            ? Kind.SHARED_SUBSCRIPTION
                            : choices.pick(Kind.values()));
        }

        @Override
        public void apply(World world) {
            Optional.ofNullable(world.temporaries.get(slot)).ifPresent(old -> {
                old.handle().close();
                old.ended(world);
                if (old.kind().isPrivate()) {
                    sendLate(world, old);
                }
            });
            String subscribed = kind == Kind.SUBSCRIPTION ? "own" + slot : "shared";
            TemporaryEndpoint handle =
                    world.connect(node, kind.isPrivate()).createTemporary(request(TopicFilter.of(subscribed)));
            String topic = switch (kind) {
                case QUEUE -> TopicName.QUEUE_PREFIX + handle.name();
                case TOPIC -> handle.name();
                case SUBSCRIPTION, SHARED_SUBSCRIPTION -> subscribed;
            };
            List<Integer> numbers = world.temporaries.values().stream()
                    .filter(other -> other.topic().equals(topic))
                    .map(TemporaryDestination::numbers)
                    .findAny()
                    .orElseGet(ArrayList::new);
            world.temporaries.put(slot, new TemporaryDestination(slot, node, kind, handle, topic, numbers));
        }

        private TemporaryRequest request(TopicFilter topic) {
            return switch (kind) {
                case QUEUE -> new TemporaryRequest.Queue();
                case TOPIC -> new TemporaryRequest.Topic();
                case SUBSCRIPTION -> new TemporaryRequest.Subscription(topic, SELECTOR);
                case SHARED_SUBSCRIPTION -> new TemporaryRequest.SharedSubscription("shared", topic, SELECTOR);
            };
        }
    }

    /** Sends to it and reads it. Another user may always send to a queue or topic, but only its creator may read. */
    record Use(int slot, int node, int number) implements Step {
        static Use draw(RandomChoices choices) {
            return new Use(choices.below(SLOTS), choices.node(), choices.nextNumber());
        }

        @Override
        public void apply(World world) {
            TemporaryDestination temporary = world.temporaries.get(slot);
            if (temporary == null) {
                return;
            }
            TestClient creator =
                    world.connect(temporary.node(), temporary.kind().isPrivate());
            TestClient other = TestClient.of(
                    world.deployment.broker(node), Caller.client(Broker.DEFAULT_VPN, World.OTHER_IDENTITY));
            switch (temporary.kind()) {
                case QUEUE -> useQueue(temporary, creator, other);
                case TOPIC -> useTopic(temporary, creator, other);
                case SUBSCRIPTION, SHARED_SUBSCRIPTION ->
                    useSubscription(temporary, creator, world.connect(node, false));
            }
        }

        private void useQueue(TemporaryDestination queue, TestClient creator, TestClient other) {
            send(other, queue, number);
            queue.numbers().add(number);
            checkDenied(queue, () -> bind(other, queue.handle()).close());
            checkDenied(queue, () -> browse(other, queue.handle()));
            checkContent(creator, queue.handle(), queue.numbers());
        }

        private void useTopic(TemporaryDestination topic, TestClient creator, TestClient other) {
            TemporaryRequest request = new TemporaryRequest.Subscription(TopicFilter.of(topic.topic()), "");
            checkDenied(topic, () -> other.createTemporary(request).close());
            try (TemporaryEndpoint subscription = creator.createTemporary(request)) {
                send(other, topic, number);
                checkDenied(topic, () -> browse(other, subscription));
                checkContent(creator, subscription, List.of(number));
            }
        }

        private void useSubscription(TemporaryDestination subscription, TestClient creator, TestClient sender) {
            send(sender, subscription, -number);
            send(sender, subscription, number);
            subscription.numbers().add(number);
            checkContent(creator, subscription.handle(), subscription.numbers());
        }
    }

    private static void send(TestClient client, TemporaryDestination temporary, int number) {
        CommitOutcome outcome = client.vpn().commit(WorkUnit.publishing(temporary.message(number)));
        Violation.check(outcome instanceof CommitOutcome.Stored, "temporary send", "%s: %s", temporary, outcome);
    }

    /** A message for a deleted destination is refused, but does not fail a transaction. */
    private static void sendLate(World world, TemporaryDestination deleted) {
        TestClient client = TestClient.of(world.deployment.owner());
        CommitOutcome alone = client.vpn().commit(WorkUnit.publishing(deleted.message(0)));
        Violation.check(alone instanceof CommitOutcome.Rejected, "late send", "%s: %s", deleted, alone);
        CommitOutcome transacted =
                client.vpn().commit(WorkUnit.publishing(deleted.message(0)).transacted());
        Violation.check(transacted instanceof CommitOutcome.Stored, "late commit", "%s: %s", deleted, transacted);
    }

    private static void checkContent(TestClient creator, TemporaryEndpoint endpoint, List<Integer> numbers) {
        bind(creator, endpoint).close();
        List<Integer> shown = browse(creator, endpoint);
        Violation.check(shown.equals(numbers), "temporary content", "%s instead of %s", shown, numbers);
    }

    private static ConsumerFlow bind(TestClient client, TemporaryEndpoint endpoint) {
        return client.bind(new BindRequest(endpoint.kind(), endpoint.name(), "reader"));
    }

    private static List<Integer> browse(TestClient client, TemporaryEndpoint endpoint) {
        Browse browse = client.browse(endpoint.kind(), endpoint.name(), "");
        return Stream.generate(browse::next)
                .takeWhile(Objects::nonNull)
                .map(stored -> Send.numberOf(stored.message()))
                .toList();
    }

    private static void checkDenied(TemporaryDestination temporary, Runnable read) {
        try {
            read.run();
        } catch (BrokerException e) {
            Violation.check(e.code() == ErrorCode.ACCESS_DENIED, "temporary refusal", "%s", e.getMessage());
            return;
        }
        throw new Violation("temporary not private", "another user read " + temporary, null);
    }
}
