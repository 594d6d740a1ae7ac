package io.reprise.broker.ra.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.spi.wire.Protocol;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.InvalidSelectorRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.StreamMessage;
import jakarta.jms.Topic;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.apache.activemq.artemis.core.protocol.core.CoreRemotingConnection;
import org.apache.activemq.artemis.core.protocol.core.Packet;
import org.apache.activemq.artemis.core.protocol.core.impl.PacketImpl;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.NullResponseMessage;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.SessionCloseMessage;
import org.apache.activemq.artemis.jms.client.ActiveMQQueue;
import org.apache.activemq.artemis.jms.client.ActiveMQTopic;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what applications do with several features at once: keys, dead letters, closed consumers and outages. */
final class CoreApplicationTest extends CoreFixture {
    private final Topic news = new ActiveMQTopic("news");

    @ParameterizedTest
    @ValueSource(ints = {JMSContext.SESSION_TRANSACTED, JMSContext.CLIENT_ACKNOWLEDGE})
    void aSessionSettlesTheMessagesOfItsClosedConsumers(int mode) throws JMSException {
        JMSContext context = context("", mode);
        Destination temporary = context.createTemporaryQueue();
        for (Destination destination : List.of(news, temporary, orders)) {
            try (JMSConsumer consumer = context.createConsumer(destination)) {
                context().createProducer().send(destination, "a").send(destination, "b");
                assertThat(text(consumer)).isEqualTo("a");
            }
        }
        (mode == JMSContext.SESSION_TRANSACTED ? (Runnable) context::rollback : (Runnable) context::recover).run();
        for (Destination destination : List.of(temporary, orders)) {
            try (JMSConsumer consumer = context.createConsumer(destination)) {
                assertThat(attempts(consumer, 1)).isEqualTo("a2");
            }
        }
        try (JMSConsumer consumer = context.createConsumer(news)) {
            context().createProducer().send(news, "c");
            text(consumer);
        }

        (mode == JMSContext.SESSION_TRANSACTED ? (Runnable) context::commit : (Runnable) context::acknowledge).run();

        assertThat(attempts(context.createConsumer(orders), 1)).isEqualTo("b1");
        assertThat(attempts(context.createConsumer(temporary), 1)).isEqualTo("b1");
    }

    @Test
    void appliesDuplicateIdsLastValuesAndGroups() throws JMSException {
        Queue prices = createQueue("prices", Map.of("lastValueKey", "_AMQ_LVQ_NAME"));
        JMSContext context = context();
        context.createProducer()
                .setProperty("_AMQ_LVQ_NAME", "x")
                .send(prices, "old")
                .send(prices, "new");
        context.createProducer()
                .setProperty("JMSXGroupID", "g")
                .setProperty("_AMQ_DUPL_ID", "1")
                .send(orders, "a")
                .send(orders, "duplicate")
                .setProperty("_AMQ_DUPL_ID", "2")
                .send(orders, "b");

        assertThat(text(context.createConsumer(prices))).isEqualTo("new");
        JMSContext first = context("&consumerWindowSize=0", JMSContext.SESSION_TRANSACTED);
        assertThat(text(first.createConsumer(orders))).isEqualTo("a");
        JMSConsumer second = context.createConsumer(orders);
        assertThat(second.receiveNoWait()).isNull();
        first.commit();
        assertThat(text(second)).isEqualTo("b");
    }

    @Test
    void anExpiredMessageIsADeadLetterThatCanBeSentBack() throws JMSException {
        JMSContext context = context();
        Queue failed = createQueue("failed", Map.of());
        Queue offers = createQueue("offers", Map.of("deadMsgQueue", "failed"));
        context().createProducer().setTimeToLive(1).send(offers, "late");

        Message dead = context.createConsumer(failed, "_AMQ_ORIG_QUEUE = 'jms.queue.offers'")
                .receive(WAIT_MILLIS);
        context.createProducer().send(new ActiveMQQueue(dead.getStringProperty("_AMQ_ORIG_ADDRESS")), dead);

        assertThat(attempts(context.createConsumer(offers), 1)).isEqualTo("late1");
    }

    @Test
    void aBrowsedMessageOfAnotherProtocolCanBeSelectedByItsId() throws JMSException {
        JMSContext local = local();
        local.createProducer().send(local.createQueue("orders"), "a").send(local.createQueue("orders"), "b");
        JMSContext context = context();
        Enumeration<?> all = context.createBrowser(orders).getEnumeration();
        all.nextElement();
        String selector = "JMSMessageID = '" + ((Message) all.nextElement()).getJMSMessageID() + "'";

        assertThat(context.createBrowser(orders, selector).getEnumeration().hasMoreElements())
                .isTrue();
        assertThat(text(context.createConsumer(orders, selector))).isEqualTo("b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "&compressLargeMessage=true", "&consumerWindowSize=0"})
    void browsesAndForwardsLargeMessagesOfEveryType(String options) throws JMSException {
        Queue out = createQueue("out", Map.of());
        String text = "é".repeat(150_000);
        JMSContext context = context(options, JMSContext.AUTO_ACKNOWLEDGE);
        MapMessage map = context.createMapMessage();
        map.setString("text", text);
        StreamMessage stream = context.createStreamMessage();
        stream.writeString(text);
        context.createProducer()
                .send(orders, map)
                .send(orders, stream)
                .send(orders, context.createObjectMessage(text))
                .send(orders, new byte[300_000]);

        Enumeration<?> all = context.createBrowser(orders).getEnumeration();
        assertThat(Collections.list(all)).hasSize(4);
        JMSConsumer consumer = context.createConsumer(orders);
        for (int i = 0; i < 4; i++) {
            context.createProducer().send(out, consumer.receive(WAIT_MILLIS));
        }

        JMSConsumer copies = context.createConsumer(out);
        assertThat(((MapMessage) copies.receive(WAIT_MILLIS)).getString("text")).isEqualTo(text);
        assertThat(((StreamMessage) copies.receive(WAIT_MILLIS)).readString()).isEqualTo(text);
        assertThat(copies.receiveBody(String.class, WAIT_MILLIS)).isEqualTo(text);
        assertThat(copies.receiveBody(byte[].class, WAIT_MILLIS)).hasSize(300_000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "&consumerWindowSize=0"})
    void aListenerContinuesAfterARollbackAStopAndAnOutage(String options) throws Exception {
        JMSContext context = context(RECONNECT + options, JMSContext.SESSION_TRANSACTED);
        JMSContext sender = context(RECONNECT, JMSContext.AUTO_ACKNOWLEDGE);
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        context.createConsumer(orders).setMessageListener(message -> {
            try {
                if (message.getJMSRedelivered()) {
                    context.commit();
                    seen.add(message.getBody(String.class));
                } else {
                    context.rollback();
                }
            } catch (JMSException e) {
                throw new AssertionError(e);
            }
        });
        sender.createProducer().send(orders, "a");
        assertThat(seen.take()).isEqualTo("a");
        context.stop();
        put("b");
        context.start();
        assertThat(seen.take()).isEqualTo("b");

        broker.reopen("default");
        put("c");

        assertThat(seen.take()).isEqualTo("c");
    }

    @Test
    void aConsumerWhoseQueueWasDeletedDuringAnOutageDoesNotStopTheOthers() throws Exception {
        JMSContext context = context(RECONNECT, JMSContext.AUTO_ACKNOWLEDGE);
        JMSConsumer orphan = context.createConsumer(createQueue("gone", Map.of()));
        JMSConsumer consumer = context.createConsumer(orders);

        reconnect(context, () -> {
            until(() -> statistics("gone").bindCount() == 0);
            broker.administration().deleteEndpoint(EndpointKind.QUEUE, "gone");
        });

        await().untilAsserted(
                        () -> assertThatThrownBy(orphan::getMessageSelector).hasMessageContaining("closed"));
        put("a");
        assertThat(attempts(consumer, 1)).isEqualTo("a1");
    }

    @Test
    void answersTheCloseOfASessionThatWasNotRecreatedAfterAReconnection() throws Exception {
        CoreRemotingConnection connection = (CoreRemotingConnection)
                coreSession(context()).getSessionFactory().getConnection();

        Packet answer =
                connection.getChannel(999, -1).sendBlocking(new SessionCloseMessage(), PacketImpl.NULL_RESPONSE);

        assertThat(answer).isInstanceOf(NullResponseMessage.class);
    }

    @Test
    void aFailureOfAnOvertakingMessageDoesNotCountForTheOvertakenOne() throws Exception {
        Queue queue = createQueue("ranked", Map.of("respectMsgPriorityEnabled", true, "maxRedelivery", 1));
        JMSContext context = context();
        JMSConsumer consumer = context.createConsumer(queue);
        context.createProducer().setPriority(1).send(queue, "low");
        until(() -> sentMessages() == 1);
        context.createProducer().setPriority(9).send(queue, "poison");
        until(() -> sentMessages() == 2);
        context.createQueue("orders"); // A round trip, after which the client has both.
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();

        consumer.setMessageListener(message -> {
            try {
                if (message.getJMSPriority() == 9) {
                    throw new IllegalStateException("poison");
                }
                seen.add(message.getBody(String.class) + message.getIntProperty("JMSXDeliveryCount"));
            } catch (JMSException e) {
                throw new AssertionError(e);
            }
        });

        assertThat(seen.take()).isEqualTo("low1");
        awaitDepth(DEAD, 1);
    }

    private long sentMessages() {
        return registry.traffic(Protocol.CORE).sentMessages().sum();
    }

    @Test
    void aDurableSubscriptionMayHaveTheNameOfAQueue() throws Exception {
        createQueue("till.all", Map.of());
        JMSContext context = context("&clientID=till", JMSContext.AUTO_ACKNOWLEDGE);
        context.createConsumer(context.createQueue("till.all"));
        context.createDurableConsumer(news, "all").close();
        context.createProducer().send(news, "kept");

        try (JMSConsumer consumer = context.createDurableConsumer(news, "all")) {
            assertThat(text(consumer)).isEqualTo("kept");
        }
        context.createContext(JMSContext.AUTO_ACKNOWLEDGE).unsubscribe("all");
        assertThat(broker.administration().endpoints(EndpointKind.TOPIC_ENDPOINT, "", 10))
                .isEmpty();
    }

    @Test
    void aReconnectedSubscriberDoesNotConsumeFromTheQueueOfTheSameName() throws Exception {
        JMSContext context = context(RECONNECT, JMSContext.AUTO_ACKNOWLEDGE);
        JMSConsumer subscriber = context.createSharedDurableConsumer(news, "orders");
        put("order");

        reconnect(context);

        context.createProducer().send(news, "news");
        assertThat(text(subscriber)).isEqualTo("news");
    }

    @Test
    void aLiveSubscriberCommitsMoreMessagesThanTheBrokerTracks() {
        JMSContext context = context("", JMSContext.SESSION_TRANSACTED);
        JMSConsumer consumer = context.createConsumer(new ActiveMQTopic("news;snapshot=true"));
        JMSProducer producer = context().createProducer().setDeliveryMode(DeliveryMode.NON_PERSISTENT);
        for (int batch = 0; batch < 102; batch++) {
            IntStream.range(0, 100).forEach(i -> producer.send(news, "m"));
            IntStream.range(0, 100).forEach(i -> assertThat(text(consumer)).isEqualTo("m"));
        }

        assertThatCode(context::commit).doesNotThrowAnyException();
    }

    @Test
    void refusesASelectorOnAFieldThatOnlyArtemisHas() {
        assertThatThrownBy(() -> context().createConsumer(orders, "AMQSize > 0"))
                .isInstanceOf(InvalidSelectorRuntimeException.class)
                .hasMessageContaining("AMQSize");
    }

    @Test
    void aTemporaryDestinationOutlivesItsSessionAlsoWithoutPrefixes() throws JMSException {
        Connection connection = closedLater(factory("&enable1xPrefixes=false").createConnection());
        connection.start();
        Session creator = connection.createSession();
        Topic topic = creator.createTemporaryTopic();
        Queue queue = creator.createTemporaryQueue();
        creator.close();
        Session session = connection.createSession();
        MessageConsumer shared = session.createSharedConsumer(topic, "all");

        session.createProducer(topic).send(session.createMessage());
        session.createProducer(session.createQueue(queue.getQueueName())).send(session.createMessage());

        assertThat(shared.receive(WAIT_MILLIS)).isNotNull();
        assertThat(session.createConsumer(queue).receive(WAIT_MILLIS)).isNotNull();
    }

    @Test
    void aQueueCanBeLookedUpByANameThatStartsWithTheClientId() {
        createQueue("till.in", Map.of());
        JMSContext context = context("&clientID=till&enable1xPrefixes=false", JMSContext.AUTO_ACKNOWLEDGE);

        context.createProducer().send(context.createQueue("till.in"), "a");

        assertThat(text(context.createConsumer(new ActiveMQQueue("till.in")))).isEqualTo("a");
    }
}
