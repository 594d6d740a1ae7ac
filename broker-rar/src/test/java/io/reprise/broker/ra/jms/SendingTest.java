package io.reprise.broker.ra.jms;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.PublisherStamp;
import io.reprise.broker.model.publish.CommitOutcome;
import jakarta.jms.CompletionListener;
import jakarta.jms.DeliveryMode;
import jakarta.jms.InvalidDestinationException;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.QueueSender;
import jakarta.jms.ResourceAllocationException;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import jakarta.jms.Topic;
import jakarta.jms.TopicPublisher;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what a send stores and how it reports its outcome. */
final class SendingTest extends ClientFixture {
    private Session session;
    private MessageProducer producer;

    @BeforeEach
    void open() throws JMSException {
        session = session(Session.AUTO_ACKNOWLEDGE);
        producer = session.createProducer(orders);
    }

    private Message stored() {
        var units = vpn.committed();
        return units.get(units.size() - 1).publishes().get(0);
    }

    @Test
    void returnsWhenTheMessageIsStored() throws JMSException {
        producer.send(session.createTextMessage("a"));

        assertThat(queuedMessages()).isEqualTo("a:0");
    }

    @Test
    void nonPersistentSendAlsoReportsRejections() throws JMSException {
        producer.setDeliveryMode(DeliveryMode.NON_PERSISTENT);
        vpn.script(new CommitOutcome.Rejected(ErrorCode.QUEUE_QUOTA_EXCEEDED, "full"));

        assertThatThrownBy(() -> producer.send(session.createTextMessage("a")))
                .isInstanceOf(ResourceAllocationException.class);
        producer.send(session.createTextMessage("b"));

        assertThat(stored().deliveryMode()).isEqualTo(io.reprise.broker.model.message.DeliveryMode.NON_PERSISTENT);
    }

    @Test
    void nackIsAnExceptionWithTheReasonAndTheCode() {
        vpn.script(new CommitOutcome.Rejected(ErrorCode.MESSAGE_TOO_BIG, "queue 'orders': 11 MB, allowed 10 MB"));

        assertThatThrownBy(() -> producer.send(session.createTextMessage("a")))
                .isInstanceOf(JMSException.class)
                .hasMessage("queue 'orders': 11 MB, allowed 10 MB")
                .extracting(e -> ((JMSException) e).getErrorCode())
                .isEqualTo("message-too-big");
    }

    @Test
    void unknownOutcomeThrowsOutcomeUnknownException() {
        vpn.script(new CommitOutcome.Unknown("publish timeout after 30 s"));

        assertThatThrownBy(() -> producer.send(session.createTextMessage("a")))
                .isInstanceOf(OutcomeUnknownException.class)
                .hasMessageContaining("publish timeout");
    }

    @Test
    void jmsContextExceptionsAlsoCarryTheErrorCode() {
        try (JMSContext context = factory.createContext()) {
            assertThatThrownBy(() -> context.createProducer().send(context.createQueue("nowhere"), "a"))
                    .isInstanceOf(JMSRuntimeException.class)
                    .extracting(e -> ((JMSRuntimeException) e).getErrorCode())
                    .isEqualTo("no-such-queue");
        }
    }

    @Test
    void missingQueueIsAnInvalidDestination() throws JMSException {
        MessageProducer anonymous = session.createProducer(null);

        assertThatThrownBy(() -> anonymous.send(new RepriseQueue("nowhere"), session.createTextMessage("a")))
                .isInstanceOf(InvalidDestinationException.class);
        assertThatThrownBy(() -> session.createProducer(new RepriseTopic("")))
                .isInstanceOf(InvalidDestinationException.class);
    }

    @Test
    void messageIsWritableAgainAfterARefusedSend() throws JMSException {
        TextMessage message = session.createTextMessage("a");
        message.setStringProperty("JMS_Reprise_PublisherId", "half a stamp");
        assertThatThrownBy(() -> producer.send(message))
                .isInstanceOf(JMSException.class)
                .hasMessageContaining("JMS_Reprise_PublisherSequence");

        message.setLongProperty("JMS_Reprise_PublisherSequence", 1);
        message.setText("b");
        producer.send(message);

        assertThat(queuedMessages()).isEqualTo("b:0");
    }

    @Test
    void everyProducerIsAQueueSenderAndATopicPublisher() throws JMSException {
        Topic news = session.createTopic("news");
        MessageConsumer subscriber = session.createConsumer(news);
        MessageProducer any = session.createProducer(null);
        TopicPublisher publisher = (TopicPublisher) session.createProducer(news);

        ((QueueSender) any).send(orders, session.createTextMessage("a"));
        ((QueueSender) any).send(orders, session.createTextMessage("b"), DeliveryMode.PERSISTENT, 4, 0);
        ((TopicPublisher) any).publish(news, session.createTextMessage("c"));
        publisher.publish(session.createTextMessage("d"));

        assertThat(queuedMessages()).isEqualTo("a:0 b:0");
        assertThat(receive(subscriber) + receive(subscriber)).isEqualTo("cd");
        assertThat(publisher.getTopic()).isEqualTo(news);
        assertThat(((QueueSender) producer).getQueue()).isEqualTo(orders);
    }

    @Test
    void producerSetsPriorityTimeToLiveAndDeliveryMode() throws JMSException {
        TextMessage message = session.createTextMessage("a");
        message.setJMSPriority(1);

        producer.send(message, DeliveryMode.NON_PERSISTENT, 9, 60_000);

        assertThat(stored().priority()).isEqualTo(9);
        assertThat(stored().ttlMillis()).isEqualTo(60_000);
        assertThat(stored().deliveryMode()).isEqualTo(io.reprise.broker.model.message.DeliveryMode.NON_PERSISTENT);
        assertThat(message.getJMSPriority()).isEqualTo(9);
        assertThat(message.getJMSExpiration()).isEqualTo(message.getJMSTimestamp() + 60_000);
    }

    @Test
    void messageIdIsAssignedBeforeTheCommitAndCanBeDisabled() throws JMSException {
        TextMessage message = session.createTextMessage("a");
        producer.send(message);
        assertThat(message.getJMSMessageID()).startsWith("ID:").isEqualTo(stored().messageId());

        producer.setDisableMessageID(true);
        producer.setDisableMessageTimestamp(true);
        producer.send(message);

        assertThat(stored().messageId()).isNull();
        assertThat(stored().senderTimestampMillis()).isZero();
    }

    @Test
    void theDeliveryTimeIsTheTimeOfTheSendPlusTheDelay() throws JMSException {
        producer.setDeliveryDelay(1_000);
        TextMessage message = session.createTextMessage("a");

        producer.send(message);

        assertThat(stored().deliveryTimeMillis()).isEqualTo(message.getJMSTimestamp() + 1_000);
        assertThat(message.getJMSDeliveryTime()).isEqualTo(message.getJMSTimestamp() + 1_000);
        producer.setDeliveryDelay(0);
        producer.send(message);
        assertThat(stored().deliveryTimeMillis()).isZero();
        assertThat(message.getJMSDeliveryTime()).isEqualTo(message.getJMSTimestamp());
    }

    @Test
    void overflowingDeliveryDelayIsCappedAtTheMaximumTime() throws JMSException {
        producer.setDeliveryDelay(Long.MAX_VALUE);

        producer.send(session.createTextMessage("a"));

        assertThat(stored().deliveryTimeMillis()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void publisherIdAndSequenceAreStoredOutsideTheProperties() throws JMSException {
        producer.send(withPublisherStamp(session.createTextMessage("a")));

        assertThat(stored().publisher()).isEqualTo(new PublisherStamp("gauge-7", 42));
        assertThat(stored().properties()).isEmpty();
    }

    @Test
    void publisherIdWithoutASequenceIsRejected() throws JMSException {
        TextMessage message = session.createTextMessage("a");
        message.setStringProperty("JMS_Reprise_PublisherId", "gauge-7");

        assertThatThrownBy(() -> producer.send(message))
                .isInstanceOf(JMSException.class)
                .hasMessageContaining("JMS_Reprise_PublisherSequence");
    }

    @Test
    void unknownOrMistypedReprisePropertyIsRejected() throws JMSException {
        TextMessage message = session.createTextMessage("a");

        assertThatThrownBy(() -> message.setStringProperty("JMS_Reprise_Retain", "yes"))
                .isInstanceOf(JMSException.class)
                .hasMessageContaining("JMS_Reprise_Retain");
        assertThatThrownBy(() -> message.setStringProperty("JMS_Reprise_Retained", "yes"))
                .isInstanceOf(JMSException.class)
                .hasMessageContaining("Boolean");
    }

    @Test
    void onlyAnExplicitFalseMakesAMessageNotEligibleForADeadMessageQueue() throws JMSException {
        TextMessage message = session.createTextMessage("a");
        producer.send(message);
        assertThat(stored().dmqEligible()).isTrue();

        message.setBooleanProperty("JMS_TIBCO_PRESERVE_UNDELIVERED", false);
        producer.send(message);

        assertThat(stored().dmqEligible()).isFalse();
    }

    @Test
    void laterChangesOfTheMessageDoNotReachTheStoredOne() throws JMSException {
        var message = session.createBytesMessage();
        message.writeBytes(new byte[] {1, 2, 3});
        message.setStringProperty("p", "before");
        producer.send(message);
        Message first = stored();

        message.clearBody();
        message.writeBytes(new byte[] {9});
        message.setStringProperty("p", "after");

        assertThat(first.body()).containsExactly(1, 2, 3);
        assertThat(first.properties()).containsEntry("p", "before");
    }

    @Test
    void forwardedMessageDoesNotRepeatItsPublisherIdAndSequence() throws JMSException {
        TextMessage message = session.createTextMessage("a");
        message.setStringProperty("JMS_Reprise_PublisherId", "gauge-7");
        message.setLongProperty("JMS_Reprise_PublisherSequence", 42);
        message.setBooleanProperty("JMS_Reprise_Retained", true);
        producer.send(message);
        var received = session.createConsumer(orders).receive(TIMEOUT_MILLIS);
        assertThat(received.getStringProperty("JMS_Reprise_PublisherId")).isEqualTo("gauge-7");

        producer.send(received);

        assertThat(stored().publisher()).isNull();
        assertThat(stored().retained()).isTrue();
    }

    @Test
    void completionsComeInOrderWhenStored() throws Exception {
        BlockingQueue<String> completions = new LinkedBlockingQueue<>();
        vpn.hold();
        for (String text : new String[] {"a", "b", "c"}) {
            producer.send(session.createTextMessage(text), listener(completions));
        }
        assertThat(completions).isEmpty();

        vpn.settleAll();

        assertThat(completions.poll(TIMEOUT_MILLIS, MILLISECONDS)).isEqualTo("done a");
        assertThat(completions.poll(TIMEOUT_MILLIS, MILLISECONDS)).isEqualTo("done b");
        assertThat(completions.poll(TIMEOUT_MILLIS, MILLISECONDS)).isEqualTo("done c");
    }

    @Test
    void rejectedAsynchronousSendCallsOnException() throws Exception {
        BlockingQueue<String> completions = new LinkedBlockingQueue<>();
        vpn.script(new CommitOutcome.Rejected(ErrorCode.INGRESS_DISABLED, "queue 'orders' takes none"));

        producer.send(session.createTextMessage("a"), listener(completions));

        assertThat(completions.poll(TIMEOUT_MILLIS, MILLISECONDS)).isEqualTo("failed a: ingress-disabled");
    }

    @Test
    void closingWaitsForCompletions() throws Exception {
        BlockingQueue<String> completions = new LinkedBlockingQueue<>();
        vpn.hold();
        producer.send(session.createTextMessage("a"), listener(completions));
        FutureTask<Void> closing = new FutureTask<>(() -> {
            session.close();
            return null;
        });
        Thread closer = new Thread(closing);

        closer.start();
        Awaitility.await("it waits, or is through")
                .until(() -> !Set.of(Thread.State.NEW, Thread.State.RUNNABLE).contains(closer.getState()));
        assertThat(closing).as("waits").isNotDone();
        vpn.settleAll();
        closing.get();

        assertThat(completions).containsExactly("done a");
    }

    private static CompletionListener listener(BlockingQueue<String> completions) {
        return new CompletionListener() {
            @Override
            public void onCompletion(jakarta.jms.Message message) {
                completions.add("done " + textOf(message));
            }

            @Override
            public void onException(jakarta.jms.Message message, Exception e) {
                completions.add("failed " + textOf(message) + ": " + ((JMSException) e).getErrorCode());
            }
        };
    }

    private static String textOf(jakarta.jms.Message message) {
        try {
            return text(message);
        } catch (JMSException e) {
            throw new AssertionError(e);
        }
    }
}
