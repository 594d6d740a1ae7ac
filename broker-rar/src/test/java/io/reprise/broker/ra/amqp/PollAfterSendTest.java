package io.reprise.broker.ra.amqp;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.SteadySender;
import io.reprise.broker.model.vpn.Broker;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A poll gets the non-persistent messages whose sends have returned, in the server and over AMQP. */
class PollAfterSendTest extends AmqpFixture {
    @BeforeEach
    void slowDownTheDisk() {
        broker.store(Broker.DEFAULT_VPN).slowAppends(Duration.ofMillis(20));
    }

    @ParameterizedTest(name = "remote sender {0}, remote consumer {1}, time-out {2}")
    @CsvSource({
        "false, false, 0",
        "false, false, 1",
        "false, true, 0",
        "false, true, 1",
        "true, true, 0",
        "true, true, 1"
    })
    void receivesAll(boolean remoteSender, boolean remoteConsumer, long timeoutMillis) {
        JMSContext context = remoteConsumer ? context() : local();
        JMSConsumer consumer = context.createConsumer(context.createQueue("orders"));
        JMSContext sender = remoteSender == remoteConsumer ? context : local();

        sendThree(sender, sender.createQueue("orders"));

        assertThat(poll(() -> timeoutMillis == 0 ? consumer.receiveNoWait() : consumer.receive(timeoutMillis)))
                .isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(strings = {"news", "news?topicDelivery=direct"})
    void aSubscriberReceivesAll(String address) {
        JMSContext context = local();
        JMSConsumer consumer = context.createConsumer(context.createTopic(address));

        sendThree(context, context.createTopic("news"));

        assertThat(poll(consumer::receiveNoWait)).isEqualTo(3);
    }

    /** Its sends return before the broker has answered them. */
    @ParameterizedTest
    @ValueSource(strings = {"news", "news?topicDelivery=direct"})
    void aRemoteClientGetsItsOwnMessage(String address) {
        for (int i = 0; i < 8; i++) {
            try (JMSContext context = context()) {
                JMSConsumer consumer = context.createConsumer(context.createTopic(address));

                context.createProducer()
                        .setDeliveryMode(DeliveryMode.NON_PERSISTENT)
                        .send(context.createTopic("news"), "m");

                assertThat(consumer.receiveNoWait()).as("poll %d", i).isNotNull();
            }
        }
    }

    /** The sender has the same connection, sends about four messages during each commit, and gives up after 2,000. */
    @ParameterizedTest
    @CsvSource({"news, false", "news?topicDelivery=direct, false", "news, true", "news?topicDelivery=direct, true"})
    void aLoopOfPollsEndsBesideASteadySender(String address, boolean remote) {
        JMSContext sender = remote ? context() : local();
        JMSContext context = sender.createContext(JMSContext.SESSION_TRANSACTED);
        JMSConsumer consumer = context.createConsumer(context.createTopic(address));
        SteadySender steady = new SteadySender(
                Duration.ofMillis(5),
                2_000,
                index -> sender.createProducer()
                        .setDeliveryMode(DeliveryMode.NON_PERSISTENT)
                        .send(sender.createTopic("news"), "m"));

        steady.outlast(() -> {
            assertThat(consumer.receive()).isNotNull();
            poll(consumer::receiveNoWait);
        });

        context.close();
    }

    private static void sendThree(JMSContext context, Destination destination) {
        context.createProducer()
                .setDeliveryMode(DeliveryMode.NON_PERSISTENT)
                .send(destination, "1")
                .send(destination, "2")
                .send(destination, "3");
    }

    private static long poll(Supplier<?> receive) {
        return Stream.generate(receive).takeWhile(Objects::nonNull).count();
    }
}
