package io.reprise.broker.engine.room;

import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;
import static io.reprise.broker.model.endpoint.EndpointKind.TOPIC_ENDPOINT;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.AlarmView;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import io.reprise.broker.model.publish.CommitOutcome.Stored;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;

/** A VPN with the queue {@code invoices}, whose consumer is down, and {@code alerts}, whose consumer keeps up. Each subscribes to its name. */
abstract class RoomFixture {
    static final String STALLED = "invoices";
    static final String SMALL = "alerts";
    static final String OFFLINE = "events";
    static final String DMQ = EndpointName.DEAD_MESSAGE_QUEUE.text();
    static final Duration TTL = Duration.ofMinutes(1);

    TestVpn broker;

    RoomFixture(TestVpn broker) {
        this.broker = broker;
        createStalled(STALLED);
        broker.createQueue(SMALL, SMALL);
    }

    @AfterEach
    void close() {
        broker.close();
    }

    final void createStalled(String queue) {
        broker.createQueue(queue, EndpointSettings.standard(QUEUE), queue);
    }

    /** Creates a durable subscription to its own name. */
    void subscribeOffline() {
        broker.createTopicEndpoint(OFFLINE, EndpointSettings.clientCreated(TOPIC_ENDPOINT), OFFLINE);
    }

    long storedOffline() {
        broker.awaitIdle();
        return broker.administration.endpointStatistics(TOPIC_ENDPOINT, OFFLINE).spooledMsgCount();
    }

    void change(String queue, Map<String, ?> attributes) {
        EndpointView view = broker.administration.endpoint(QUEUE, queue).orElseThrow();
        broker.administration.changeEndpoint(QUEUE, queue, view.settings().with(attributes), -1);
    }

    void reserveATenthOf(long megabytes) {
        broker.administration.changeVpn(
                VpnSettings.DEFAULTS.with(Map.of("maxMsgSpoolUsage", megabytes, "spoolReservePercent", 10)), -1);
    }

    static WorkUnit ordersWithIds(int count) {
        return new WorkUnit()
                .withPublishes(Stream.generate(() -> TestVpn.message("orders/eu/" + UUID.randomUUID(), "new"))
                        .limit(count)
                        .toList());
    }

    static MessageBuilder message(String topic, int sizeBytes) {
        return Message.to(TopicName.of(topic)).dmqEligible(true).bytes(new byte[sizeBytes - topic.length()]);
    }

    /** Sends numbered messages until one is refused, and returns the refusal. */
    Rejected fill(IntFunction<MessageBuilder> messages) {
        for (int i = 0; i < 20_000; i++) {
            if (broker.publish(messages.apply(i).build()) instanceof Rejected rejected) {
                return rejected;
            }
        }
        throw new AssertionError("No send was refused");
    }

    /** Sends in batches, until all are sent or one is refused. Returns how many were stored. */
    long send(int count, int perCommit, MessageBuilder message) {
        List<Message> batch = Collections.nCopies(perCommit, message.build());
        int sent = 0;
        while (sent < count && broker.vpn.commit(new WorkUnit().withPublishes(batch)) instanceof Stored) {
            sent += perCommit;
        }
        return sent;
    }

    /** Lets a time to live pass, and runs the background tasks until no more messages are dead-lettered. */
    void expire() {
        broker.clock.advance(TTL.plusSeconds(1));
        long before;
        do {
            before = broker.spooled(DMQ);
            broker.backgroundTasks.runAll();
            broker.awaitIdle();
        } while (broker.spooled(DMQ) != before);
    }

    /** The small queue must take two messages, and get past the first when its consumer rejects it. */
    void assertSmallQueueWorks() {
        String poison = "poison".repeat(200);
        broker.publish(SMALL, poison).orThrow();
        broker.publish(SMALL, "good").orThrow();
        try (ConsumerFlow flow = broker.bind(SMALL)) {
            ConsumerSession session = flow.openSession();
            long deadLetters = broker.spooled(DMQ);
            broker.vpn.reject(TestVpn.next(session)).await().orThrow();
            assertThat(broker.spooled(DMQ)).isEqualTo(deadLetters + 1);
            assertThat(broker.drain(session)).containsExactly("good");
        }
    }

    long purge(String queue) {
        return broker.administration.messages(QUEUE, queue).delete("");
    }

    /** Returns the alarm's detail, or an empty text. */
    String alarm(AlarmCode code) {
        broker.awaitCommitter();
        return broker.checkAlarms().stream()
                .filter(alarm -> alarm.code() == code)
                .map(AlarmView::detail)
                .collect(Collectors.joining());
    }

    VpnUsage usage() {
        broker.awaitCommitter();
        return broker.core().room().usage();
    }
}
