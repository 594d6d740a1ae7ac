package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.MessageVpn;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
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

    enum Reader {
        POLL,
        SHORT_RECEIVE,
        POLL_BESIDE_SENDER,
        BATCHES_BESIDE_SENDER,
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
        MessageVpn vpn = world.connect(node, false);
        try (TemporaryEndpoint queue = vpn.createTemporary(new TemporaryRequest.Queue())) {
            Message message = Message.to(TopicName.queueTopic(queue.name()))
                    .deliveryMode(DeliveryMode.NON_PERSISTENT)
                    .text("")
                    .build();
            boolean isBesideSender = reader == Reader.POLL_BESIDE_SENDER || reader == Reader.BATCHES_BESIDE_SENDER;
            world.deployment.store().slowAppends(isBesideSender ? SLOWER_DISK : SLOW_DISK);
            for (int i = 0; i < messages; i++) {
                vpn.commit(WorkUnit.sending(message)).orThrow();
            }
            long seen = read(vpn, queue.name(), message);
            world.deployment.store().slowAppends(Duration.ZERO);
            Violation.check(
                    seen == messages, "visibility of sends", "%s saw %d of %d messages", reader, seen, messages);
        }
    }

    private long read(MessageVpn vpn, String queue, Message message) {
        return switch (reader) {
            case POLL -> receive(vpn, queue, Duration.ZERO);
            case SHORT_RECEIVE -> receive(vpn, queue, Duration.ofNanos(1));
            case POLL_BESIDE_SENDER -> pollBesideSender(vpn, queue, message, false);
            case BATCHES_BESIDE_SENDER -> pollBesideSender(vpn, queue, message, true);
            case BROWSER -> count(vpn.browse(EndpointKind.QUEUE, queue, "")::next);
            case STATISTICS ->
                vpn.endpoints().endpointStatistics(EndpointKind.QUEUE, queue).totalMsgCount();
            case PURGE -> vpn.endpoints().purge(EndpointKind.QUEUE, queue);
        };
    }

    private static long receive(MessageVpn vpn, String queue, Duration timeout) {
        try (Flow flow = vpn.bind(new BindRequest(EndpointKind.QUEUE, queue, "reader"));
                DeliverySession session = flow.openSession()) {
            return count(() -> session.take(timeout));
        }
    }

    /**
     * Another thread goes on sending. The loop must get every message whose send returned before it began, and end before that thread gives up.
     *
     * @param inBatches whether the loop goes on after a null, until a whole batch is empty
     */
    private long pollBesideSender(MessageVpn vpn, String queue, Message message, boolean inBatches) {
        AtomicInteger returned = new AtomicInteger(messages);
        AtomicBoolean done = new AtomicBoolean();
        CompletableFuture<Boolean> wasStopped = CompletableFuture.supplyAsync(() -> {
            while (!done.get() && returned.get() < STEADY_SENDS) {
                vpn.commit(WorkUnit.sending(message)).orThrow();
                returned.incrementAndGet();
                LockSupport.parkNanos(SLOW_DISK.toNanos());
            }
            return done.get();
        });
        long received = 0;
        int beforeLoop;
        try (Flow flow = vpn.bind(new BindRequest(EndpointKind.QUEUE, queue, "reader"));
                DeliverySession session = flow.openSession()) {
            beforeLoop = returned.get();
            long batch;
            do {
                batch = count(() -> session.take(Duration.ZERO));
                received += batch;
            } while (inBatches && batch > 0);
        } finally {
            done.set(true);
        }
        Violation.check(wasStopped.join(), "end of a loop of polls", "it went on for %d messages", received);
        return messages - Math.max(0, beforeLoop - received);
    }

    private static long count(Supplier<?> next) {
        return Stream.generate(next).takeWhile(Objects::nonNull).count();
    }
}
