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
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Sends non-persistent messages to a queue of its own while the disk is slow, and reads on the same node at once. Every kind of reader
 * must see them all [LOG.md L5].
 */
record SendThenRead(int node, int messages, Reader reader) implements Step {
    private static final Duration SLOW_DISK = Duration.ofMillis(2);

    enum Reader {
        POLL,
        SHORT_RECEIVE,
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
            world.deployment.store().slowAppends(SLOW_DISK);
            for (int i = 0; i < messages; i++) {
                vpn.commit(WorkUnit.sending(message)).orThrow();
            }
            long seen = read(vpn, queue.name());
            world.deployment.store().slowAppends(Duration.ZERO);
            Violation.check(
                    seen == messages, "visibility of sends", "%s saw %d of %d messages", reader, seen, messages);
        }
    }

    private long read(MessageVpn vpn, String queue) {
        return switch (reader) {
            case POLL -> receive(vpn, queue, Duration.ZERO);
            case SHORT_RECEIVE -> receive(vpn, queue, Duration.ofNanos(1));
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

    private static long count(Supplier<?> next) {
        return Stream.generate(next).takeWhile(Objects::nonNull).count();
    }
}
