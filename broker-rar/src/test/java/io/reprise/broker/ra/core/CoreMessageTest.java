package io.reprise.broker.ra.core;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.model.testing.Waits.SOON_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.LargeMessages;
import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import io.reprise.broker.model.spi.memory.MemoryUse;
import jakarta.jms.BytesMessage;
import jakarta.jms.DeliveryMode;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.ObjectMessage;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests message types, headers and large messages, between core clients and with clients inside the server. */
final class CoreMessageTest extends CoreFixture {
    private static final List<Object> VALUES =
            List.of(true, (byte) 1, (short) 2, 'c', 3, 4L, 5f, 6d, "é€", "x".repeat(5000));

    private JMSContext context(boolean remote) {
        return remote ? context() : local();
    }

    @ParameterizedTest
    @CsvSource({"true,true", "true,false", "false,true"})
    void keepsEveryBodyType(boolean remoteSender, boolean remoteReceiver) throws JMSException {
        JMSContext sender = context(remoteSender);
        MapMessage map = sender.createMapMessage();
        StreamMessage stream = sender.createStreamMessage();
        for (Object value : VALUES) {
            map.setObject("key" + VALUES.indexOf(value), value);
            stream.writeObject(value);
        }
        map.setBytes("bytes", new byte[] {7});
        map.setString("null", null);
        stream.writeString(null);
        stream.writeBytes(new byte[] {8});
        BytesMessage bytes = sender.createBytesMessage();
        bytes.writeLong(9);
        List<Message> sent = List.of(
                map,
                stream,
                bytes,
                sender.createObjectMessage(10),
                sender.createTextMessage("𝄞"),
                sender.createTextMessage(""),
                sender.createTextMessage(),
                sender.createObjectMessage(),
                sender.createMapMessage(),
                sender.createMessage());
        sent.forEach(message -> sender.createProducer().send(sender.createQueue("orders"), message));

        JMSContext receiver = context(remoteReceiver);
        JMSConsumer consumer = receiver.createConsumer(receiver.createQueue("orders"));
        MapMessage receivedMap = (MapMessage) consumer.receive(WAIT_MILLIS);
        StreamMessage receivedStream = (StreamMessage) consumer.receive(WAIT_MILLIS);
        for (Object value : VALUES) {
            assertThat(receivedMap.getObject("key" + VALUES.indexOf(value))).isEqualTo(value);
            assertThat(receivedStream.readObject()).isEqualTo(value);
        }
        assertThat(receivedMap.getBytes("bytes")).containsExactly(7);
        assertThat(receivedMap.itemExists("null")).isTrue();
        assertThat(receivedStream.readObject()).isNull();
        assertThat(receivedStream.readObject()).isEqualTo(new byte[] {8});
        assertThat(((BytesMessage) consumer.receive(WAIT_MILLIS)).readLong()).isEqualTo(9);
        assertThat(((ObjectMessage) consumer.receive(WAIT_MILLIS)).getObject()).isEqualTo(10);
        assertThat(text(consumer)).isEqualTo("𝄞");
        assertThat(((TextMessage) consumer.receive(WAIT_MILLIS)).getText()).isEmpty();
        assertThat(((TextMessage) consumer.receive(WAIT_MILLIS)).getText()).isNull();
        assertThat(((ObjectMessage) consumer.receive(WAIT_MILLIS)).getObject()).isNull();
        assertThat(((MapMessage) consumer.receive(WAIT_MILLIS)).getMapNames().hasMoreElements())
                .isFalse();
        assertThat(consumer.receive(WAIT_MILLIS).getClass().getSimpleName()).doesNotContain("Bytes", "Text");
    }

    @Test
    void keepsHeadersAndProperties() throws JMSException {
        JMSContext context = context();
        Message sent = context.createMessage();
        sent.setJMSCorrelationIDAsBytes(new byte[] {1, 2});
        sent.setJMSType("order");
        sent.setJMSReplyTo(context.createTopic("replies"));
        sent.setStringProperty("JMSXGroupID", "g");
        sent.setIntProperty("JMSXGroupSeq", 2);
        sent.setStringProperty("nothing", null);
        sent.setShortProperty("size", (short) 3);
        context.createProducer()
                .setPriority(7)
                .setTimeToLive(600_000)
                .setDeliveryDelay(1)
                .setDeliveryMode(DeliveryMode.NON_PERSISTENT)
                .send(orders, sent);

        Message received = context.createConsumer(
                        orders,
                        "JMSPriority = 7 AND JMSDeliveryMode = 'NON_PERSISTENT' AND JMSXGroupID = 'g' AND JMSType = 'order'"
                                + " AND JMSMessageID = '" + sent.getJMSMessageID() + "'")
                .receive(WAIT_MILLIS);

        assertThat(headers(received)).isEqualTo(headers(sent));
        assertThat(received.getJMSCorrelationIDAsBytes()).containsExactly(1, 2);
        assertThat(received.getJMSRedelivered()).isFalse();
    }

    private static List<Object> headers(Message message) throws JMSException {
        Map<String, Object> properties = new TreeMap<>();
        for (Enumeration<?> names = message.getPropertyNames(); names.hasMoreElements(); ) {
            String name = (String) names.nextElement();
            if (!name.startsWith("JMS_Reprise") && !name.equals("JMSXDeliveryCount")) {
                properties.put(name, message.getObjectProperty(name));
            }
        }
        return List.of(
                properties,
                message.getJMSMessageID(),
                message.getJMSTimestamp(),
                message.getJMSExpiration(),
                message.getJMSDeliveryTime(),
                message.getJMSDestination(),
                message.getJMSReplyTo().toString(),
                message.getJMSType(),
                message.getJMSPriority(),
                message.getJMSDeliveryMode());
    }

    @ParameterizedTest
    @CsvSource({
        "true,true,true",
        "true,true,false",
        "true,false,true",
        "true,false,false",
        "false,true,true",
        "false,true,false"
    })
    void aReplyReachesATemporaryDestinationWithTheRequestsId(
            boolean remoteRequester, boolean remoteResponder, boolean queue) throws JMSException {
        JMSContext requester = context(remoteRequester);
        Destination replies = queue ? requester.createTemporaryQueue() : requester.createTemporaryTopic();
        JMSConsumer replyConsumer = requester.createConsumer(replies);
        Message request = requester.createMessage();
        requester.createProducer().setJMSReplyTo(replies).send(requester.createQueue("orders"), request);

        JMSContext responder = remoteResponder ? contextOf("bob") : local();
        Message received =
                responder.createConsumer(responder.createQueue("orders")).receive(WAIT_MILLIS);
        responder
                .createProducer()
                .setJMSCorrelationID(received.getJMSMessageID())
                .send(received.getJMSReplyTo(), "reply");

        Message reply = replyConsumer.receive(WAIT_MILLIS);
        assertThat(reply.getJMSCorrelationID()).isEqualTo(request.getJMSMessageID());
        assertThat(reply.getJMSDestination().toString())
                .contains(replies.toString().replaceAll(".*(.{12})]?$", "$1"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "&compressLargeMessage=true",
                "&consumerWindowSize=0",
                "&consumerWindowSize=-1&producerWindowSize=-1"
            })
    void transfersLargeMessagesAlsoAfterARollback(String options) throws JMSException {
        byte[] random = new byte[2_500_000];
        new Random(1).nextBytes(random);
        String text = "é".repeat(300_000);
        JMSContext context = context(options, JMSContext.SESSION_TRANSACTED);
        context.createProducer().send(orders, text).send(orders, random).send(orders, "small");
        context.commit();

        JMSConsumer consumer = context.createConsumer(orders);
        assertThat(text(consumer)).isEqualTo(text);
        context.rollback();

        assertThat(text(consumer)).isEqualTo(text);
        assertThat(consumer.receiveBody(byte[].class, WAIT_MILLIS)).isEqualTo(random);
        assertThat(attempts(consumer, 1)).isEqualTo("small1");
        context.commit();
        awaitDepth("orders", 0);
        until(() -> MemoryBudget.of(broker.broker()).usedBytes(MemoryUse.INBOUND) == 0);
        until(() -> MemoryBudget.of(broker.broker()).usedBytes(MemoryUse.OUTBOUND) == 0);
    }

    @ParameterizedTest
    @ValueSource(ints = {JMSContext.AUTO_ACKNOWLEDGE, JMSContext.SESSION_TRANSACTED})
    void streamsABodyAboveTheListenersLimitAndKeepsItUntilItIsRead(int mode) throws JMSException {
        set("maxMessageSize", 200_000);
        JMSContext sender = context();
        BytesMessage sent = sender.createBytesMessage();
        sent.setObjectProperty("JMS_AMQ_InputStream", LargeMessages.body(LargeMessages.CHUNKED));
        sender.createProducer().send(orders, sent);

        JMSContext receiver = context("&consumerWindowSize=200000", mode);
        Message received = receiver.createConsumer(orders).receive(WAIT_MILLIS);
        if (mode == JMSContext.SESSION_TRANSACTED) {
            receiver.commit();
        }
        LargeMessages.Check check = new LargeMessages.Check();
        received.setObjectProperty("JMS_AMQ_SaveStream", check);

        assertThat(check.length()).isEqualTo(LargeMessages.CHUNKED);
        awaitDepth("orders", 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "&compressLargeMessage=true"})
    void refusesAnOversizeMessageAndContinues(String options) {
        set("maxMessageSize", 200_000);
        JMSContext context = context(options, JMSContext.AUTO_ACKNOWLEDGE);

        assertThatThrownBy(() -> context.createProducer().send(orders, "x".repeat(250_000)))
                .hasMessageContainingAll("message-too-big", "maxMessageSize");

        context.createProducer().send(orders, "next");
        assertThat(text(context.createConsumer(orders))).isEqualTo("next");
    }

    @Test
    void aReplayedMessageSaysSoAndItsForwardedCopyDoesNot() throws JMSException {
        ReplayLogs.enable(broker.administration());
        JMSContext context = context();
        context.createProducer().send(context.createQueue("orders"), "a");
        broker.replay()
                .start(MANAGEMENT, EndpointKind.QUEUE, "orders", ReplayRequest.from(new ReplayStart.Beginning()));
        var consumer = context.createConsumer(context.createQueue("orders"));

        Message replayed = consumer.receive(SOON_MILLIS);

        assertThat(replayed.getIntProperty("JMS_Reprise_Replay")).isOne();
        context.createProducer().send(context.createQueue("orders"), replayed);
        assertThat(consumer.receive(SOON_MILLIS).propertyExists("JMS_Reprise_Replay"))
                .isFalse();
    }

    @Test
    void aBinaryPropertyPassesBetweenRemoteAndLocalClients() throws JMSException {
        byte[] digest = {1, -2};
        var replies = createQueue("replies", Map.of());
        JMSContext remote = context();
        JMSContext local = local();

        remote.createProducer().setProperty("digest", digest).send(orders, "m");
        Object arrived = local.createConsumer(orders).receive(WAIT_MILLIS).getObjectProperty("digest");
        local.createProducer().setProperty("digest", arrived).send(replies, "m");

        assertThat(remote.createConsumer(replies).receive(WAIT_MILLIS).getObjectProperty("digest"))
                .isEqualTo(digest);
    }
}
