package io.reprise.broker.engine.simulation;

import static io.reprise.broker.engine.fixture.Consumers.takeNow;

import io.reprise.broker.engine.fixture.Consumers;
import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.SteadySender;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Sends non-persistent messages to a queue of its own while the disk is slow, and reads on the same node at once. Every kind of reader
 * must see them all [LOG.md L5].
 */
record SendThenRead(int node, int messages, Reader reader) implements Step {
    private static final Duration SLOW_DISK = Duration.ofMillis(2);

    /** Beside a faster disk, any hiccup of the steady sender would end a loop of polls. */
    private static final Duration SLOWER_DISK = Duration.ofMillis(20);

    private static final int STEADY_SENDS = 2_000;

    private static final int QUEUES_IN_A_ROUND = 12;

    private static final int MAX_WORKER_WAITS = 100;
    private static final int MAX_SENT_BACK = 100;

    enum Reader {
        POLL,
        SHORT_RECEIVE,
        POLL_BESIDE_SENDER,
        BATCHES_BESIDE_SENDER,
        ROUNDS_BESIDE_SENDER,
        WORKER_BESIDE_SENDER,
        POLL_AND_SEND_BACK,
        POLL_AND_HAND_BACK,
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
            boolean mustEnd =
                    reader.name().endsWith("BESIDE_SENDER") || reader.name().endsWith("BACK");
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
            case WORKER_BESIDE_SENDER -> pollBetweenSteps(client, queue, message);
            case POLL_AND_SEND_BACK -> pollAndSendBack(client, queue, Runnable::run);
            case POLL_AND_HAND_BACK -> pollAndSendBack(client, queue, task -> new Thread(task).start());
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

    /** A worker must not wait for every single send of another thread, and must then still see several sends in a row. It acknowledges each message. */
    private long pollBetweenSteps(TestClient client, String queue, Message message) {
        try (ConsumerFlow flow = client.bind(new BindRequest(EndpointKind.QUEUE, queue, "reader"));
                ConsumerSession session = flow.openSession()) {
            long seen = count(() -> takeNow(session));
            int waits = 0;
            do {
                Violation.check(waits++ < MAX_WORKER_WAITS, "work between polls", "each poll waited for its send");
                sendOnOtherThread(client, message, 1);
            } while (takeNow(session) != null);
            InMemoryCluster.soon().until(() -> takeNow(session) != null);

            sendOnOtherThread(client, message, 2);
            Delivery first = takeNow(session);
            if (first != null) {
                client.vpn().commit(WorkUnit.acknowledging(first)).orThrow();
            }
            return seen - (first == null || takeNow(session) == null ? 1 : 0);
        }
    }

    /** The loop gets its own messages, and keeps sending a changed one back on the given thread. It must end. */
    private long pollAndSendBack(TestClient client, String queue, Executor sender) {
        try (ConsumerFlow flow = client.bind(new BindRequest(EndpointKind.QUEUE, queue, "reader"));
                ConsumerSession session = flow.openSession()) {
            int rounds = 0;
            while (takeNow(session) != null) {
                Violation.check(++rounds < MAX_SENT_BACK, "end of a loop of polls", "it got what it sent back");
                if (rounds >= messages) {
                    Message changed = messageTo(queue).withBody(new byte[rounds]);
                    CompletableFuture.runAsync(
                                    () -> client.vpn()
                                            .commit(WorkUnit.sending(changed))
                                            .orThrow(),
                                    sender)
                            .join();
                }
            }
            return Math.min(rounds, messages);
        }
    }

    private static void sendOnOtherThread(TestClient client, Message message, int times) {
        CompletableFuture.runAsync(() -> IntStream.range(0, times)
                        .forEach(i ->
                                client.vpn().commit(WorkUnit.sending(message)).orThrow()))
                .join();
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
