package io.reprise.broker.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.fixture.EmbeddedFixture;
import jakarta.jms.BytesMessage;
import jakarta.jms.CompletionListener;
import jakarta.jms.IllegalStateException;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageFormatException;
import jakarta.jms.MessageFormatRuntimeException;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueConnectionFactory;
import jakarta.jms.QueueSession;
import jakarta.jms.Session;
import jakarta.jms.StreamMessage;
import jakarta.jms.TemporaryQueue;
import jakarta.jms.Topic;
import jakarta.jms.TopicConnection;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

/** Rules of Jakarta Messaging for sessions, contexts, consumers and messages. */
final class EmbeddedSessionRulesTest extends EmbeddedFixture {
    private final Topic topic = broker.createTopic("t/" + UUID.randomUUID());

    @Test
    void queueSessionBrowsesAndWaitsForTheConnectionToStart() throws Exception {
        put("a");
        try (QueueConnection stopped = ((QueueConnectionFactory) broker.connectionFactory()).createQueueConnection()) {
            QueueSession session = stopped.createQueueSession(false, Session.AUTO_ACKNOWLEDGE);
            assertThat(session.createBrowser(queue).getEnumeration().hasMoreElements())
                    .isTrue();
            FutureTask<Message> received = new FutureTask<>(session.createReceiver(queue)::receive);
            runUntilWaiting(received);

            stopped.start();

            assertThat(text(received.get())).isEqualTo("a");
        }
    }

    @Test
    void domainSessionsRefuseTheOtherDomain() throws Exception {
        Session queues = ((QueueConnection) connection).createQueueSession(false, Session.AUTO_ACKNOWLEDGE);
        Session topics = ((TopicConnection) connection).createTopicSession(false, Session.AUTO_ACKNOWLEDGE);
        List<ThrowingCallable> calls = List.of(
                () -> queues.createTopic("t"),
                queues::createTemporaryTopic,
                () -> queues.createDurableConsumer(topic, "s"),
                () -> queues.createSharedConsumer(topic, "s"),
                () -> queues.createSharedDurableConsumer(topic, "s"),
                () -> queues.unsubscribe("s"),
                () -> topics.createQueue("q"),
                topics::createTemporaryQueue,
                () -> topics.createBrowser(queue));

        assertThat(calls)
                .allSatisfy(call -> assertThatThrownBy(call)
                        .isInstanceOf(IllegalStateException.class)
                        .hasMessageContaining("Session cannot use"));
    }

    @Test
    void noLocalSkipsTheMessagesOfItsOwnConnection() throws Exception {
        try (JMSContext own = context();
                JMSContext other = context()) {
            JMSConsumer consumer = own.createConsumer(topic, "k = 1 OR k = 2", true);

            own.createProducer().setDisableMessageID(true).setProperty("k", 2).send(topic, "own");
            other.createProducer().setProperty("k", 3).send(topic, "not selected");
            other.createProducer().setDisableMessageID(true).setProperty("k", 2).send(topic, "other");

            assertThat(consumer.receiveBody(String.class, TIMEOUT_MILLIS)).isEqualTo("other");
            assertThat(consumer.getMessageSelector()).isEqualTo("k = 1 OR k = 2");
        }
    }

    @Test
    void durableNoLocalSkipsLaterConnectionsWithTheSameClientId() throws Exception {
        try (JMSContext first = context()) {
            first.setClientID("no-local");
            first.createDurableConsumer(topic, "s", null, true);
        }
        try (JMSContext later = context();
                JMSContext other = context()) {
            later.setClientID("no-local");
            later.createProducer().setDisableMessageID(true).send(topic, "own");
            other.createProducer().send(topic, "other");

            assertThat(later.createDurableConsumer(topic, "s", null, true).receiveBody(String.class, TIMEOUT_MILLIS))
                    .isEqualTo("other");
        }
    }

    @Test
    void subscriptionNamesOf128CharactersWorkWithALongClientId() throws Exception {
        try (JMSContext context = context()) {
            context.setClientID("c".repeat(100));
            JMSConsumer first = context.createDurableConsumer(topic, "s".repeat(127) + "1");
            JMSConsumer second = context.createDurableConsumer(topic, "s".repeat(127) + "2");

            context.createProducer().send(topic, "a");

            assertThat(first.receiveBody(String.class, TIMEOUT_MILLIS)).isEqualTo("a");
            assertThat(second.receiveBody(String.class, TIMEOUT_MILLIS)).isEqualTo("a");
        }
    }

    @Test
    void ownerConsumesFromATemporaryQueueTakenFromAHeader() throws Exception {
        try (JMSContext context = context()) {
            TemporaryQueue replies = context.createTemporaryQueue();
            context.createProducer()
                    .setJMSReplyTo(replies)
                    .send(queue, "request")
                    .send(replies, "reply");

            JMSConsumer consumer = context.createConsumer(
                    context.createConsumer(queue).receive(TIMEOUT_MILLIS).getJMSReplyTo());

            assertThat(consumer.receiveBody(String.class, TIMEOUT_MILLIS)).isEqualTo("reply");
            assertThatThrownBy(replies::delete).isInstanceOf(IllegalStateException.class);
        }
    }

    @Test
    void freshlyWrittenBytesAreNotAString() throws Exception {
        BytesMessage message = connection.createSession().createBytesMessage();
        message.writeByte((byte) 7);

        assertThatThrownBy(() -> message.getBody(String.class)).isInstanceOf(MessageFormatException.class);
        assertThat(message.getBody(byte[].class)).containsExactly(7);
    }

    @Test
    void receiveBodyLeavesAMessageWithoutABodyOnTheQueue() throws Exception {
        try (JMSContext context = context()) {
            context.createProducer().send(queue, context.createTextMessage());
            JMSConsumer consumer = context.createConsumer(queue);

            assertThatThrownBy(() -> consumer.receiveBody(String.class, TIMEOUT_MILLIS))
                    .isInstanceOf(MessageFormatRuntimeException.class);

            assertThat(describe(consumer.receive(TIMEOUT_MILLIS))).isEqualTo("null:1");
        }
    }

    @Test
    void rollbackDoesNotRestartAStoppedConnection() throws Exception {
        put("a");
        Session session = session(Session.SESSION_TRANSACTED);
        MessageConsumer consumer = session.createConsumer(queue);
        connection.stop();

        session.rollback();

        assertThat(consumer.receiveNoWait()).isNull();
    }

    @Test
    void commitWaitsForCompletionListeners() throws Exception {
        Semaphore mayReturn = new Semaphore(0);
        try (JMSContext context = broker.connectionFactory().createContext(Session.SESSION_TRANSACTED)) {
            CompletionListener slow = new CompletionListener() {
                @Override
                public void onCompletion(Message message) {
                    mayReturn.acquireUninterruptibly();
                }

                @Override
                public void onException(Message message, Exception failure) {}
            };
            context.createProducer().setAsync(slow).send(queue, "a");
            FutureTask<Boolean> commit = new FutureTask<>(context::commit, true);
            runUntilWaiting(commit);
            put("b");

            mayReturn.release();
            commit.get();
        }
        assertThat(drainRemaining()).isEqualTo("b:1 a:1");
    }

    @Test
    void closingAContextTwiceLeavesItsSiblingOpen() throws Exception {
        JMSContext first = context();
        try (JMSContext sibling = first.createContext(Session.AUTO_ACKNOWLEDGE)) {
            first.close();
            first.close();

            sibling.createProducer().send(queue, "a");
            assertThatThrownBy(first::createProducer).isInstanceOf(IllegalStateRuntimeException.class);
        }
        assertThat(drainRemaining()).isEqualTo("a:1");
    }

    @Test
    void foreignStreamMessageKeepsItsNullItems() throws Exception {
        Session session = connection.createSession();
        StreamMessage content = session.createStreamMessage();
        content.writeString(null);
        content.writeInt(7);
        Message foreign = (Message) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {StreamMessage.class}, (proxy, method, arguments) -> {
                    try {
                        return method.invoke(content, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });

        session.createProducer(queue).send(foreign);

        StreamMessage received = (StreamMessage) session.createConsumer(queue).receive(TIMEOUT_MILLIS);
        assertThat(received.readString()).isNull();
        assertThat(received.readInt()).isEqualTo(7);
    }

    private static JMSContext context() {
        return broker.connectionFactory().createContext();
    }

    private static void runUntilWaiting(Runnable task) {
        Thread thread = new Thread(task);
        thread.start();
        await().until(() -> thread.getState() == Thread.State.WAITING);
    }
}
