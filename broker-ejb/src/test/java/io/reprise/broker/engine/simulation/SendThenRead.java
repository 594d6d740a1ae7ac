package io.reprise.broker.engine.simulation;

import static io.reprise.broker.engine.fixture.Consumers.takeNow;

import io.reprise.broker.engine.fixture.Consumers;
import io.reprise.broker.engine.fixture.SteadySender;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Sends non-persistent messages to a queue of its own while the disk is slow, and reads on the same node at once. Every kind of reader
 * must see them all. A later receive must see its own thread's sends, and a loop must end beside a steady sender [LOG.md L5].
 */
record SendThenRead(int node, int messages, Reader reader) implements Step {
    private static final Duration SLOW_DISK = Duration.ofMillis(2);

    /** Beside a faster disk, any hiccup of the steady sender would end a loop of polls. */
    private static final Duration SLOWER_DISK = Duration.ofMillis(20);

    private static final int STEADY_SENDS = 2_000;

    private static final int QUEUES_IN_A_ROUND = 12;

    private static final int OWN_ROUNDS = 3;

    enum Reader {
        POLL,
        SHORT_RECEIVE,
        POLL_BESIDE_SENDER,
        BATCHES_BESIDE_SENDER,
        ROUNDS_BESIDE_SENDER,
        POLL_AFTER_EACH_SEND,
        SHORT_RECEIVE_AFTER_EACH_SEND,
        BROWSER,
        STATISTICS,
        PURGE
    }

    /** Adds the step among the last ones of half of the traces. */
    static void insert(List<Step> steps, int amongLast, RandomChoices choices) {
        if (choices.percent(50)) {
            steps.add(
                    steps.size() - 1 - choices.below(amongLast),
                    new SendThenRead(choices.node(), choices.pick(1, 3), choices.pick(Reader.values())));
        }
    }

    @Override
    public void apply(World world) {
        TestClient client = world.connect(node, false);
        try (TemporaryEndpoint queue = client.createTemporary(new TemporaryRequest.Queue())) {
            Message message = messageTo(queue.name());
            boolean mustEnd = reader.name().endsWith("BESIDE_SENDER");
            world.deployment.store().slowAppends(mustEnd ? SLOWER_DISK : SLOW_DISK);
            for (int i = 0; i < messages; i++) {
                client.vpn().commit(WorkUnit.sending(message)).orThrow();
            }
            long seen = read(client, queue.name(), message);
            world.deployment.store().slowAppends(Duration.ZERO);
            Violation.check(
                    seen == messages, "visibility of sends", "%s saw %d of %d messages", reader, seen, messages);
        }
    }

    private long read(TestClient client, String queue, Message message) {
        return switch (reader) {
            case POLL -> receive(client, queue, Duration.ZERO);
            case SHORT_RECEIVE -> receive(client, queue, Duration.ofNanos(1));
            case POLL_BESIDE_SENDER -> pollBesideSender(client, queue, message, false);
            case BATCHES_BESIDE_SENDER -> pollBesideSender(client, queue, message, true);
            case ROUNDS_BESIDE_SENDER -> pollInRounds(client, queue);
            case POLL_AFTER_EACH_SEND -> receiveAfterEachSend(client, queue, message, Duration.ZERO);
            case SHORT_RECEIVE_AFTER_EACH_SEND -> receiveAfterEachSend(client, queue, message, Duration.ofNanos(1));
            case BROWSER -> count(client.browse(EndpointKind.QUEUE, queue, "")::next);
            case STATISTICS ->
                client.endpoints().endpointStatistics(EndpointKind.QUEUE, queue).totalMsgCount();
            case PURGE -> client.endpoints().purge(EndpointKind.QUEUE, queue);
        };
    }

    private static long receive(TestClient client, String queue, Duration timeout) {
        try (ConsumerFlow flow = client.bind(new BindRequest(EndpointKind.QUEUE, queue, "reader"));
                ConsumerSession session = flow.openSession()) {
            return count(() -> session.take(timeout));
        }
    }

    /**
     * Another thread goes on sending. The loop must get every message whose send returned before it began, and end before that thread gives up.
     *
     * @param inBatches whether the loop goes on after a null, until a whole batch is empty
     */
    private long pollBesideSender(TestClient client, String queue, Message message, boolean inBatches) {
        AtomicInteger returned = new AtomicInteger(messages);
        SteadySender sender = new SteadySender(SLOW_DISK, STEADY_SENDS, index -> {
            client.vpn().commit(WorkUnit.sending(message)).orThrow();
            returned.incrementAndGet();
        });
        AtomicLong missing = new AtomicLong();
        boolean hasEnded = sender.outlasts(() -> {
            try (ConsumerFlow flow = client.bind(new BindRequest(EndpointKind.QUEUE, queue, "reader"));
                    ConsumerSession session = flow.openSession()) {
                missing.set(returned.get());
                long batch;
                do {
                    batch = count(() -> session.take(Duration.ZERO));
                    missing.addAndGet(-batch);
                } while (inBatches && batch > 0);
            }
        });
        Violation.check(hasEnded, "end of a loop of polls", "it went on for %d sends", STEADY_SENDS);
        return messages - Math.max(0, missing.get());
    }

    /**
     * Another thread sends to further queues in turn, too slowly for any one of them to keep a loop going. The rounds of polls must end, and this thread
     * must then still see its own sends.
     */
    private long pollInRounds(TestClient client, String queue) {
        List<TemporaryEndpoint> others = Stream.generate(() -> client.createTemporary(new TemporaryRequest.Queue()))
                .limit(QUEUES_IN_A_ROUND)
                .toList();
        List<ConsumerFlow> flows = Stream.concat(
                        Stream.of(queue), others.stream().map(TemporaryEndpoint::name))
                .map(name -> client.bind(new BindRequest(EndpointKind.QUEUE, name, "reader")))
                .toList();
        List<ConsumerSession> sessions =
                flows.stream().map(ConsumerFlow::openSession).toList();
        SteadySender sender = new SteadySender(
                SLOWER_DISK.dividedBy(4),
                STEADY_SENDS,
                index -> client.vpn()
                        .commit(WorkUnit.sending(
                                messageTo(others.get(index % others.size()).name())))
                        .orThrow());
        AtomicLong seen = new AtomicLong();
        boolean hasEnded = sender.outlasts(() -> {
            long round;
            do {
                round = sessions.stream()
                        .skip(1)
                        .map(Consumers::takeNow)
                        .filter(Objects::nonNull)
                        .count();
            } while (round > 0);
            client.vpn().commit(WorkUnit.sending(messageTo(queue))).orThrow();
            seen.set(count(() -> takeNow(sessions.get(0))) - 1);
        });
        flows.forEach(ConsumerFlow::close);
        others.forEach(TemporaryEndpoint::close);
        Violation.check(hasEnded, "end of a loop of polls", "it went on for %d sends", STEADY_SENDS);
        return seen.get();
    }

    /** Drains the queue, and then sends one message before each receive of the same consumer. */
    private static long receiveAfterEachSend(TestClient client, String queue, Message message, Duration timeout) {
        try (ConsumerFlow flow = client.bind(new BindRequest(EndpointKind.QUEUE, queue, "reader"));
                ConsumerSession session = flow.openSession()) {
            long seen = count(() -> session.take(timeout));
            for (int round = 0; round < OWN_ROUNDS; round++) {
                client.vpn().commit(WorkUnit.sending(message)).orThrow();
                Violation.check(session.take(timeout) != null, "visibility of own sends", "round %d got null", round);
            }
            return seen;
        }
    }

    private static Message messageTo(String queue) {
        return Message.to(TopicName.queueTopic(queue))
                .deliveryMode(DeliveryMode.NON_PERSISTENT)
                .text("")
                .build();
    }

    private static long count(Supplier<?> next) {
        return Stream.generate(next).takeWhile(Objects::nonNull).count();
    }
}
