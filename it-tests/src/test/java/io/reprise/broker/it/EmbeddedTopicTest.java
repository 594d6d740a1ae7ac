package io.reprise.broker.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.fixture.EmbeddedFixture;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.topic.TopicFilter;
import jakarta.jms.Connection;
import jakarta.jms.DeliveryMode;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.TextMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests temporary destinations, non-durable topic consumers, direct messages and live subscribers on the real engine. A live subscriber has
 * no endpoint. It starts with a topic's snapshot (last retained message) or history (recent messages).
 */
class EmbeddedTopicTest extends EmbeddedFixture {
    private final String topic = "topics/" + UUID.randomUUID();
    private Session session;

    @BeforeEach
    void open() throws JMSException {
        session = session(Session.AUTO_ACKNOWLEDGE);
    }

    private void publish(String text, boolean retained, boolean direct) throws JMSException {
        try (MessageProducer producer = session.createProducer(session.createTopic(topic))) {
            TextMessage message = session.createTextMessage(text);
            message.setBooleanProperty("JMS_Reprise_Retained", retained);
            if (direct) {
                message.setStringProperty("JMS_Reprise_DeliveryMode", "DIRECT");
            }
            producer.send(message);
        }
    }

    private MessageConsumer liveConsumer(String options) throws JMSException {
        return session.createConsumer(session.createTopic(topic + "?" + options));
    }

    /** Returns {@code TYPE text}, followed by {@code lost} if earlier messages were discarded. */
    private static String typeAndText(Message message) throws JMSException {
        return message.getStringProperty("JMS_Reprise_MessageType") + " " + text(message)
                + (message.propertyExists("JMS_Reprise_Discarded") ? " lost" : "");
    }

    private static Message next(MessageConsumer consumer) throws JMSException {
        return Objects.requireNonNull(consumer.receive(TIMEOUT_MILLIS), "no message came");
    }

    private static List<String> temporaryEndpoints() {
        List<String> names = new ArrayList<>();
        for (EndpointKind kind : EndpointKind.values()) {
            broker.administration().endpoints(kind, "", 1_000).stream()
                    .map(EndpointView::name)
                    .filter(EndpointName::isTemporary)
                    .forEach(names::add);
        }
        return names;
    }

    @Test
    void temporaryQueueReceivesRepliesAndIsDeletedWithItsConnection() throws JMSException {
        TemporaryQueue replies = session.createTemporaryQueue();
        TextMessage request = session.createTextMessage("ping");
        request.setJMSReplyTo(replies);
        session.createProducer(queue).send(request);
        try (Connection server = broker.connectionFactory().createConnection()) {
            server.start();
            Session serverSession = server.createSession();
            Message receivedRequest = next(serverSession.createConsumer(queue));
            serverSession.createProducer(receivedRequest.getJMSReplyTo()).send(serverSession.createTextMessage("pong"));
        }

        assertThat(receive(session.createConsumer(replies))).isEqualTo("pong:1");
        connection.close();

        assertThat(temporaryEndpoints()).isEmpty();
        connect();
        Session later = session(Session.AUTO_ACKNOWLEDGE);
        assertThatThrownBy(() -> later.createProducer(later.createQueue(replies.getQueueName()))
                        .send(later.createTextMessage("late")))
                .isInstanceOf(InvalidDestinationException.class);
    }

    @Test
    void nonDurableConsumerGetsARolledBackMessageAgain() throws JMSException {
        Session transacted = session(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = transacted.createConsumer(transacted.createTopic(topic));
        publish("a", false, false);
        assertThat(receive(consumer)).isEqualTo("a:1");

        transacted.rollback();

        assertThat(receive(consumer)).isEqualTo("a:2");
        transacted.commit();
        consumer.close();
        assertThat(temporaryEndpoints()).isEmpty();
    }

    @Test
    void sharedNonDurableConsumersGetEachMessageOnce() throws JMSException {
        MessageConsumer firstConsumer = session.createSharedConsumer(session.createTopic(topic), "s");
        MessageConsumer secondConsumer =
                session(Session.AUTO_ACKNOWLEDGE).createSharedConsumer(session.createTopic(topic), "s");

        publish("a", false, false);
        publish("b", false, false);

        assertThat(List.of(text(next(firstConsumer)), text(next(secondConsumer))))
                .containsExactlyInAnyOrder("a", "b");
    }

    @Test
    void restartDeletesTemporaryEndpoints() throws JMSException {
        session.createTemporaryQueue();
        session.createConsumer(session.createTopic(topic));
        assertThat(temporaryEndpoints()).hasSize(2);

        restart();

        assertThat(temporaryEndpoints()).isEmpty();
        connection.close();
        connect();
    }

    @Test
    void liveConsumerGetsTheSnapshotThenUpdates() throws JMSException {
        publish("140", false, false);
        publish("141", true, false);
        publish("144", false, false);
        MessageConsumer consumer = liveConsumer("topicDelivery=direct");

        Message snapshot = next(consumer);
        publish("142", true, false);
        Message update = next(consumer);

        assertThat(typeAndText(snapshot)).isEqualTo("SNAPSHOT 141");
        assertThat(snapshot.getLongProperty("JMS_Reprise_Seq")).isEqualTo(2);
        assertThat(snapshot.getLongProperty("JMS_Reprise_HeadSeq")).isEqualTo(3);
        assertThat(typeAndText(update)).isEqualTo("UPDATE 142");
        assertThat(update.getLongProperty("JMS_Reprise_Seq")).isEqualTo(4);
        assertThat(update.getLongProperty("JMS_Reprise_Epoch"))
                .isEqualTo(snapshot.getLongProperty("JMS_Reprise_Epoch"));
    }

    @Test
    void historyComesInsteadOfTheSnapshotOldestFirst() throws JMSException {
        publish("a", true, false);
        publish("b", false, false);
        publish("c", false, false);

        MessageConsumer consumer = liveConsumer("history=2");

        assertThat(typeAndText(next(consumer))).isEqualTo("HISTORICAL b");
        assertThat(typeAndText(next(consumer))).isEqualTo("HISTORICAL c");
        publish("d", false, false);
        assertThat(typeAndText(next(consumer))).isEqualTo("UPDATE d");
    }

    @Test
    void resumingFromAPositionRecoversExactlyTheMissedMessages() throws JMSException {
        MessageConsumer first = liveConsumer("snapshot=false");
        publish("a", false, false);
        Message lastReceived = next(first);
        first.close();
        publish("b", true, false);
        publish("c", false, false);

        MessageConsumer again = liveConsumer("epoch=" + lastReceived.getLongProperty("JMS_Reprise_Epoch") + "&seq="
                + lastReceived.getLongProperty("JMS_Reprise_Seq"));

        assertThat(typeAndText(next(again))).isEqualTo("RECOVERED b");
        assertThat(typeAndText(next(again))).isEqualTo("RECOVERED c");
        publish("d", false, false);
        Message update = next(again);
        assertThat(typeAndText(update)).isEqualTo("UPDATE d");
        assertThat(update.getStringProperty("JMS_Reprise_Recovery")).isEqualTo("DATA_SYNC");
    }

    @Test
    void resumingFromARestartedSequenceGetsTheSnapshot() throws JMSException {
        publish("a", true, false);
        MessageConsumer consumer = liveConsumer("epoch=1&seq=1");

        assertThat(typeAndText(next(consumer))).isEqualTo("SNAPSHOT a");
        publish("b", false, false);
        assertThat(next(consumer).getStringProperty("JMS_Reprise_Recovery")).isEqualTo("DATA_RESYNC");
    }

    /** A direct message is promoted for a queue, and a guaranteed message is demoted for a live subscriber. */
    @Test
    void deliveryModeIsPromotedForQueuesAndDemotedForLiveConsumers() throws JMSException {
        broker.administration().addSubscription(EndpointKind.QUEUE, queue.getQueueName(), TopicFilter.of(topic));
        MessageConsumer live = liveConsumer("snapshot=false");
        MessageConsumer queueConsumer = session.createConsumer(queue);
        MessageProducer producer = session.createProducer(session.createTopic(topic));

        publish("direct", false, true);
        assertMode(next(queueConsumer), "NON_PERSISTENT", DeliveryMode.NON_PERSISTENT);
        Message direct = next(live);
        assertMode(direct, "DIRECT", DeliveryMode.NON_PERSISTENT);
        assertThat(direct.getStringProperty("JMS_Reprise_QoS")).isEqualTo("STANDARD");

        producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
        producer.send(session.createTextMessage("non-persistent"));
        assertMode(next(queueConsumer), "NON_PERSISTENT", DeliveryMode.NON_PERSISTENT);
        assertMode(next(live), "DIRECT", DeliveryMode.NON_PERSISTENT);

        producer.setDeliveryMode(DeliveryMode.PERSISTENT);
        producer.send(session.createTextMessage("persistent"));
        assertMode(next(queueConsumer), "PERSISTENT", DeliveryMode.PERSISTENT);
        Message demoted = next(live);
        assertMode(demoted, "DIRECT", DeliveryMode.NON_PERSISTENT);
        assertThat(demoted.getStringProperty("JMS_Reprise_QoS")).isEqualTo("GUARANTEED");
    }

    private static void assertMode(Message message, String mode, int header) throws JMSException {
        assertThat(message.getStringProperty("JMS_Reprise_DeliveryMode"))
                .as(text(message))
                .isEqualTo(mode);
        assertThat(message.getJMSDeliveryMode()).as(text(message)).isEqualTo(header);
    }

    @Test
    void directSendInATransactionFailsWithoutAbortingIt() throws JMSException {
        Session transacted = session(Session.SESSION_TRANSACTED);
        MessageProducer producer = transacted.createProducer(queue);
        TextMessage direct = transacted.createTextMessage("no");
        direct.setStringProperty("JMS_Reprise_DeliveryMode", "DIRECT");
        producer.send(transacted.createTextMessage("yes"));

        assertThatThrownBy(() -> producer.send(direct))
                .isInstanceOf(JMSException.class)
                .extracting(e -> ((JMSException) e).getErrorCode())
                .isEqualTo("direct-in-transaction");
        transacted.commit();

        assertThat(drainRemaining()).isEqualTo("yes:1");
    }

    @Test
    void directAndGuaranteedMessagesOfOneProducerStayInOrder() throws JMSException {
        MessageConsumer live = liveConsumer("snapshot=false");
        for (int i = 0; i < 50; i++) {
            publish("m" + i, false, i % 2 == 1);
        }

        for (int i = 0; i < 50; i++) {
            assertThat(text(next(live))).isEqualTo("m" + i);
        }
    }

    @Test
    void selectorFiltersLiveMessages() throws JMSException {
        MessageConsumer consumer = session.createConsumer(
                session.createTopic(topic + "?topicDelivery=direct"), "JMS_Reprise_Retained = true");
        publish("a", false, false);
        publish("b", true, false);

        assertThat(typeAndText(next(consumer))).isEqualTo("UPDATE b");
    }

    @Test
    void messageListenerReceivesLiveMessages() throws Exception {
        CompletableFuture<String> received = new CompletableFuture<>();
        liveConsumer("topicDelivery=direct").setMessageListener(message -> {
            try {
                received.complete(typeAndText(message));
            } catch (JMSException e) {
                received.completeExceptionally(e);
            }
        });

        publish("a", false, true);

        assertThat(received.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS)).isEqualTo("UPDATE a");
    }

    /** Tests the transition to live messages: a snapshot, then every later sequence number exactly once. */
    @Test
    void subscribingUnderLoadCausesNoGapsOrDuplicates() throws Exception {
        AtomicBoolean running = new AtomicBoolean(true);
        publish("0", true, false);
        CompletableFuture<Void> publishing = CompletableFuture.runAsync(() -> publishWhile(running));
        try {
            for (int round = 0; round < 20; round++) {
                try (MessageConsumer consumer = liveConsumer("topicDelivery=direct")) {
                    Message snapshot = next(consumer);
                    assertThat(snapshot.getStringProperty("JMS_Reprise_MessageType"))
                            .isEqualTo("SNAPSHOT");
                    long seq = snapshot.getLongProperty("JMS_Reprise_Seq");
                    for (int i = 0; i < 20; i++) {
                        Message update = next(consumer);
                        assertThat(update.getLongProperty("JMS_Reprise_Seq")).isEqualTo(++seq);
                        assertThat(update.getStringProperty("JMS_Reprise_MessageType"))
                                .isEqualTo("UPDATE");
                    }
                }
            }
        } finally {
            running.set(false);
            publishing.get(TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void publishWhile(AtomicBoolean running) {
        try (Connection ownConnection = broker.connectionFactory().createConnection();
                Session ownSession = ownConnection.createSession()) {
            MessageProducer producer = ownSession.createProducer(ownSession.createTopic(topic));
            for (int i = 1; running.get(); i++) {
                TextMessage message = ownSession.createTextMessage("" + i);
                message.setBooleanProperty("JMS_Reprise_Retained", true);
                producer.send(message);
            }
        } catch (JMSException e) {
            throw new IllegalStateException(e);
        }
    }
}
