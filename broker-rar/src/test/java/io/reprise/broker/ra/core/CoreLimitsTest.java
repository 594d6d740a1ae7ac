package io.reprise.broker.ra.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.access.Credentials;
import io.reprise.broker.model.spi.wire.CloseReason;
import io.reprise.broker.model.spi.wire.Protocol;
import io.reprise.broker.model.topic.TopicName;
import jakarta.jms.InvalidDestinationRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Topic;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.activemq.artemis.core.protocol.core.impl.PacketImpl;
import org.apache.activemq.artemis.jms.client.ActiveMQConnectionFactory;
import org.apache.activemq.artemis.jms.client.ActiveMQTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what applications do on Artemis without meeting a limit. */
final class CoreLimitsTest extends CoreFixture {

    @Test
    void textIsLimitedByItsCharacters() {
        JMSContext context = context();

        context.createProducer().send(orders, "x".repeat(6_000_000));

        assertThat(text(context.createConsumer(orders)).length()).isEqualTo(6_000_000);
    }

    @Test
    void aPublishToAQueuesAddressIsRefused() {
        assertThatThrownBy(() -> context().createProducer().send(new ActiveMQTopic("jms.queue.orders"), "a"))
                .isInstanceOf(InvalidDestinationRuntimeException.class)
                .hasMessageContaining("is a queue");
    }

    @Test
    void aSubscriberWithArtemisWildcardGetsEveryTopicBelowIt() {
        JMSContext context = context();
        context.setClientID("id");
        Topic all = new ActiveMQTopic("jms.topic.s.#");
        context.createDurableConsumer(all, "all").close();

        for (String name : List.of("s.a", "sx", "t.a", "s.a.b")) {
            context.createProducer().send(new ActiveMQTopic("jms.topic." + name), name);
        }

        JMSConsumer resumed = context.createDurableConsumer(all, "all");
        assertThat(List.of(text(resumed), text(resumed))).containsExactly("s.a", "s.a.b");
        assertThatThrownBy(() -> context.createConsumer(new ActiveMQTopic("jms.topic.*.a")))
                .hasMessageContaining("wildcard before the last word");
    }

    @Test
    @Tag("slow")
    void aConnectionMayCacheAConsumerPerRequestWithinTheBufferBudget() {
        set("bufferSize", 1);
        JMSContext context = context();

        for (int request = 0; request < 300; request++) {
            context.createProducer().setJMSCorrelationID("r" + request).send(orders, "reply");
            assertThat(text(context.createConsumer(orders, "JMSCorrelationID = 'r" + request + "'")))
                    .isEqualTo("reply");
        }

        assertThatThrownBy(() -> IntStream.range(0, 100).forEach(i -> context.createConsumer(orders)))
                .isInstanceOf(JMSRuntimeException.class);
        awaitClosed(CloseReason.LIMIT_EXCEEDED);
    }

    @Test
    void aReconnectingClientOutlastsTheLoginLimitsWhileTheBrokerIsUnavailable() throws InterruptedException {
        set("loginTimeout", 2500);
        AtomicInteger rejections = new AtomicInteger();
        ActiveMQConnectionFactory factory = factory(RECONNECT);
        factory.getServerLocator().addIncomingInterceptor((packet, connection) -> {
            rejections.addAndGet(packet.getType() == PacketImpl.EXCEPTION ? 1 : 0);
            return true;
        });
        JMSContext context = closedLater(factory.createContext());

        reconnect(context, () -> until(() -> rejections.get() > 5));

        assertThat(registry.closedCount(Protocol.CORE, CloseReason.TIMEOUT)).isZero();
    }

    @Test
    void theLoginTimeoutDoesNotEndALoginThatWaitsForTheBroker() {
        set("loginTimeout", 2500);
        int port = port();
        broker.broker().shared(Credentials.class, Credentials::new).setCheck((user, password) -> {
            // Lasts until a connection that was opened later has timed out.
            try (Socket silent = new Socket(InetAddress.getLoopbackAddress(), port)) {
                assertThat(silent.getInputStream().read()).isEqualTo(-1);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return Optional.of(ClientIdentity.inServer(user));
        });

        context().createProducer().send(orders, "a");

        assertThat(statistics("orders").spooledMsgCount()).isOne();
    }

    @Test
    void oneAcknowledgementCoversMoreMessagesThanTheDefaultLimit() {
        WorkUnit unit = new WorkUnit();
        IntStream.range(0, 10_500)
                .forEach(i -> unit.publish(
                        Message.to(TopicName.queueTopic("orders")).text("m").build()));
        broker.vpn().commit(unit).orThrow();
        JMSContext context = context("", JMSContext.CLIENT_ACKNOWLEDGE);
        JMSConsumer consumer = context.createConsumer(orders);

        for (int i = 0; i < 10_500; i++) {
            assertThat(text(consumer)).as("message %d", i).isEqualTo("m");
        }
        context.acknowledge();

        awaitDepth("orders", 0);
    }

    @Test
    void selectorsMayHaveArtemisPrefixes() {
        String selector = "hyphenated_props:convert_string_expressions:item-count = 12";
        Topic news = new ActiveMQTopic("news");
        JMSContext context = context();
        context.setClientID("id");
        context.createDurableConsumer(news, "dozens", selector, true).close();

        for (TopicName topic : List.of(TopicName.of("news"), TopicName.queueTopic("orders"))) {
            for (String count : List.of("3", "12")) {
                broker.vpn()
                        .commit(WorkUnit.publishing(Message.to(topic)
                                .property("item-count", count)
                                .text(count)
                                .build()))
                        .orThrow();
            }
        }

        assertThat(text(context.createConsumer(orders, selector))).isEqualTo("12");
        assertThat(text(context.createDurableConsumer(news, "dozens", selector, true)))
                .isEqualTo("12");
    }
}
