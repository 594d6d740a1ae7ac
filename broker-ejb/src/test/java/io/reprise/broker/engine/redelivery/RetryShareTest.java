package io.reprise.broker.engine.redelivery;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.deliver.remote.EngineConnection;
import io.reprise.broker.engine.fixture.ScriptedBean;
import io.reprise.broker.engine.fixture.SteadyState;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Failing messages have the text {@code bad}. Each delivery takes a whole redelivery delay, so every failed message is due again. */
class RetryShareTest {
    private static final Duration DELAY = Duration.ofSeconds(1);

    private TestVpn broker = TestVpn.start();
    private int published;

    @AfterEach
    void close() {
        broker.close();
    }

    @ParameterizedTest
    @CsvSource({
        "plain, '', 30",
        "plain, '', 300",
        "exclusive, '', 30",
        "grouped, '', 30",
        "partitioned, '', 30",
        "plain, JMSPriority = 4, 30",
        "grouped, JMSPriority = 4, 30",
        "plain, JMSCorrelationID = 'c', 30"
    })
    void untriedMessagesGetThreeOfFourDeliveries(String type, String selector, int failing) {
        createQueue(type, Map.of());
        ConsumerSession session = bind(selector).openSession();
        publish("bad", failing);
        publish("good", 10);

        assertThat(work(session, 1 + 4 * (failing + 9) / 3)).isEqualTo("u" + "ruuu".repeat((failing + 9) / 3));
        assertThat(broker.spooled("q")).isEqualTo(failing);
        assertThat(work(session, 8)).isEqualTo("r".repeat(8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "grouped", "partitioned"})
    void retriesThatBecameDueBeforeARestartStillShare(String type) {
        createQueue(type, Map.of());
        failAtOnce(20);
        publish("good", 6);

        broker = broker.restarted();

        assertThat(work(broker.consume("q"), 10)).isEqualTo("ruuuruuurr");
    }

    @Test
    void aClientThatBindsForEachMessageSharesToo() {
        createQueue("plain", Map.of());
        failAtOnce(20);
        publish("good", 6);

        StringBuilder seen = new StringBuilder();
        for (int i = 0; i < 8; i++) {
            try (ConsumerFlow flow = bind("")) {
                seen.append(work(flow.openSession(), 1));
            }
        }

        assertThat(seen).hasToString("ruuuruuu");
    }

    @Test
    void messagesThatARemoteClientTookAheadAndReturnedDoNotUseUpTheShare() {
        createQueue("plain", Map.of());
        failAtOnce(20);
        publish("good", 9);
        ConsumerSession remote = new EngineConnection().openSession(broker.bind("q"));

        StringBuilder processed = new StringBuilder();
        for (int i = 0; i < 8; i++) {
            List<Delivery> buffer = Stream.generate(() -> requireNonNull(remote.take(Duration.ZERO)))
                    .limit(4)
                    .toList();
            processed.append(buffer.get(0).redelivered() ? 'r' : 'u');
            broker.acknowledge(buffer.get(0));
            buffer.subList(1, 4).forEach(unseen -> remote.apply(unseen, DeliveryAction.RELEASE));
            broker.awaitCommitter();
        }

        assertThat(processed).hasToString("ruuuruuu");
    }

    @Test
    void anotherSelectorsDeliveriesDoNotChangeTheShare() {
        createQueue("plain", Map.of());
        failAtOnce(20);
        publish("good", 6);
        IntStream.range(0, 24).forEach(i -> publish("good", "other", 1));
        ConsumerSession slow = bind("JMSPriority = 4").openSession();
        ConsumerSession fast = bind("JMSPriority = 1").openSession();

        StringBuilder seen = new StringBuilder();
        for (int i = 0; i < 8; i++) {
            seen.append(work(slow, 1));
            work(fast, 3);
        }

        assertThat(seen).hasToString("ruuuruuu");
    }

    @ParameterizedTest
    @CsvSource({"plain, ''", "partitioned, ''", "plain, JMSPriority > 0"})
    void prioritiesComeFirst(String type, String selector) {
        createQueue(type, Map.of("respectMsgPriorityEnabled", true));
        failAtOnce(5);
        publish("good", "low", 1);
        IntStream.range(0, 5).forEach(i -> publish("good", "high", 9));

        assertThat(work(bind(selector).openSession(), 10)).isEqualTo("uuuuurrrrr");
    }

    @ParameterizedTest
    @CsvSource({"grouped, false", "grouped, true", "partitioned, false", "partitioned, true"})
    void aRetryThatYieldsKeepsTheOrderOfItsKey(String type, boolean restart) {
        createQueue(type, Map.of());
        failAtOnce(2);
        publish("behind the second", "k1", 4);
        publish("good", 1);
        broker = restart ? broker.restarted() : broker;

        assertThat(broker.drain(broker.consume("q"))).containsExactly("bad", "good", "bad", "behind the second");
    }

    @ParameterizedTest
    @CsvSource({"1, bad bad good", "2, bad good bad"})
    void anOrderedQueueSharesOnlyAmongSeveralSessions(int sessions, String order) {
        createQueue("exclusive", Map.of("redeliveryDelayOrderEnabled", true));
        failAtOnce(2);
        publish("good", 1);
        List<ConsumerSession> open =
                Stream.generate(bind("")::openSession).limit(sessions).toList();

        assertThat(String.join(" ", broker.drain(open.get(0)))).isEqualTo(order);
    }

    @Test
    void withoutADelayAFailedMessageReturnsToItsPosition() {
        createQueue("plain", Map.of("redeliveryDelayEnabled", false));
        failAtOnce(3);
        publish("good", 1);

        assertThat(broker.drain(broker.consume("q"))).containsExactly("bad", "bad", "bad", "good");
    }

    @Test
    void messagesThatAStuckSessionHasPrefetchedGetTheirShare() {
        createQueue("plain", Map.of());
        failAtOnce(5);
        publish("good", 4);
        ConsumerSession stuck = broker.consume("q");
        assertThat(work(stuck, 2)).isEqualTo("ru");

        assertThat(work(broker.consume("q"), 5)).isEqualTo("uurur");
    }

    @ParameterizedTest
    @ValueSource(ints = {1_000, 10_000})
    void inTheSteadyStateNewMessagesPassAFailingBacklogOfAnySize(int failing) {
        try (SteadyState steady = SteadyState.small(broker)) {
            steady.addFailingBacklog("q", failing);
            steady.send(510);
        }
        broker.clock.advance(DELAY);

        assertThat(work(broker.consume("q"), 680)).isEqualTo("ruuu".repeat(170));
    }

    private void createQueue(String type, Map<String, ?> changes) {
        broker.createQueue(
                "q",
                ScriptedBean.queue(type)
                        .with(Map.of(
                                "maxRedelivery",
                                0,
                                "redeliveryDelayEnabled",
                                true,
                                "redeliveryDelayOrderEnabled",
                                false,
                                "redeliveryDelayMaxInterval",
                                DELAY.toMillis()))
                        .with(changes),
                "t");
    }

    private ConsumerFlow bind(String selector) {
        return broker.bind(
                new BindRequest(EndpointKind.QUEUE, "q", "c", selector, Prefetch.INHERIT, RedeliveryOverride.NONE));
    }

    private void publish(String text, int count) {
        IntStream.range(0, count).forEach(i -> publish(text, "k" + published++, Message.DEFAULT_PRIORITY));
    }

    private void publish(String text, String key, int priority) {
        broker.publish(Message.to(TopicName.of("t"))
                        .text(text)
                        .correlationId("c")
                        .priority(priority)
                        .property("JMSXGroupID", key)
                        .build())
                .orThrow();
    }

    private void failAtOnce(int count) {
        publish("bad", count);
        try (ConsumerFlow flow = bind("");
                ConsumerSession session = flow.openSession()) {
            IntStream.range(0, count).forEach(i -> TestVpn.next(session));
        }
        broker.awaitCommitter();
        broker.clock.advance(DELAY);
    }

    /** Returns a {@code u} for each untried message, and an {@code r} for each retry. */
    private String work(ConsumerSession session, int deliveries) {
        StringBuilder seen = new StringBuilder();
        for (int i = 0; i < deliveries; i++) {
            Delivery delivery = TestVpn.next(session);
            seen.append(delivery.redelivered() ? 'r' : 'u');
            if (TestVpn.text(delivery).equals("bad")) {
                session.apply(delivery, DeliveryAction.FAIL);
            } else {
                broker.acknowledge(delivery);
            }
            broker.awaitCommitter();
            broker.clock.advance(DELAY);
        }
        return seen.toString();
    }
}
