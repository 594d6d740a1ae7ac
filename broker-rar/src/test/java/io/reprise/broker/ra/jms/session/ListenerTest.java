package io.reprise.broker.ra.jms.session;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.ra.jms.ClientFixture;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Session;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Message listeners in a plain JVM. */
@Tag("no-linked-rerun")
public class ListenerTest extends ClientFixture {
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();

    private String next() throws InterruptedException {
        return received.poll(TIMEOUT_MILLIS, MILLISECONDS);
    }

    private void recordMessage(Message message) {
        try {
            received.add(text(message) + ":" + message.getIntProperty("JMSXDeliveryCount"));
        } catch (JMSException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void listenerReceivesTheBacklogAndLaterMessages() throws Exception {
        put("a", "b");
        session(Session.AUTO_ACKNOWLEDGE).createConsumer(orders).setMessageListener(this::recordMessage);
        assertThat(next()).isEqualTo("a:1");
        assertThat(next()).isEqualTo("b:1");

        put("c");

        assertThat(next()).isEqualTo("c:1");
        connection.close();
        assertThat(queuedMessages()).isEmpty();
    }

    @Test
    void runtimeExceptionCausesACountedRedelivery() throws Exception {
        put("a");
        session(Session.AUTO_ACKNOWLEDGE).createConsumer(orders).setMessageListener(message -> {
            recordMessage(message);
            if (received.size() < 3) {
                throw new IllegalArgumentException("not yet");
            }
        });

        org.awaitility.Awaitility.await().until(() -> received.size() == 3);

        assertThat(received).containsExactly("a:1", "a:2", "a:3");
    }

    @Test
    void rollbackInsideTheListenerCountsOnce() throws Exception {
        put("a", "b");
        Session session = session(Session.SESSION_TRANSACTED);
        session.createConsumer(orders).setMessageListener(message -> {
            recordMessage(message);
            try {
                if (message.getIntProperty("JMSXDeliveryCount") == 1) {
                    session.rollback();
                } else {
                    session.commit();
                }
            } catch (JMSException e) {
                throw new AssertionError(e);
            }
        });

        assertThat(next()).isEqualTo("a:1");
        assertThat(next()).isEqualTo("a:2");
        assertThat(next()).isEqualTo("b:1");
        assertThat(next()).isEqualTo("b:2");
        connection.close();
        assertThat(queuedMessages()).isEmpty();
    }

    @Test
    void closeReturnsUndeliveredMessagesUncounted() throws Exception {
        put("a", "b");
        CountDownLatch inside = new CountDownLatch(1);
        CountDownLatch go = new CountDownLatch(1);
        Session session = session(Session.AUTO_ACKNOWLEDGE);
        MessageConsumer consumer = session.createConsumer(orders);
        consumer.setMessageListener(message -> {
            recordMessage(message);
            inside.countDown();
            awaitUninterruptibly(go);
        });
        inside.await();

        Thread closer = new Thread(() -> close(session));
        closer.start();
        org.awaitility.Awaitility.await().until(() -> closer.getState() == Thread.State.WAITING);
        go.countDown();
        closer.join(TIMEOUT_MILLIS);

        assertThat(closer.isAlive()).isFalse();
        assertThat(received).containsExactly("a:1");
        assertThat(queuedMessages()).isEqualTo("b:0");
    }

    @Test
    void stoppedConnectionDeliversNothing() throws Exception {
        connection.stop();
        session(Session.AUTO_ACKNOWLEDGE).createConsumer(orders).setMessageListener(this::recordMessage);
        put("a");
        assertThat(received).isEmpty();

        connection.start();

        assertThat(next()).isEqualTo("a:1");
    }

    @Test
    void exceptionListenerIsNotifiedWhenTheBrokerClosesAConsumer() throws Exception {
        BlockingQueue<JMSException> errors = new LinkedBlockingQueue<>();
        connection.setExceptionListener(errors::add);
        session(Session.AUTO_ACKNOWLEDGE).createConsumer(orders).setMessageListener(this::recordMessage);

        broker.administration("default").deleteEndpoint(EndpointKind.QUEUE, "orders");

        assertThat(errors.poll(TIMEOUT_MILLIS, MILLISECONDS)).hasMessageContaining("queue 'orders' was deleted");
    }

    @Test
    void receiveThrowsWhenTheBrokerClosesTheConsumer() throws Exception {
        MessageConsumer consumer = session(Session.AUTO_ACKNOWLEDGE).createConsumer(orders);
        BlockingQueue<Exception> errors = new LinkedBlockingQueue<>();
        Thread receiver = new Thread(() -> {
            try {
                consumer.receive();
            } catch (JMSException e) {
                errors.add(e);
            }
        });
        receiver.start();

        broker.administration("default").deleteEndpoint(EndpointKind.QUEUE, "orders");

        assertThat(errors.poll(TIMEOUT_MILLIS, MILLISECONDS)).hasMessageContaining("queue 'orders' was deleted");
    }

    @Test
    void closingTheConsumerMakesABlockedReceiveReturnNull() throws Exception {
        MessageConsumer consumer = session(Session.AUTO_ACKNOWLEDGE).createConsumer(orders);
        BlockingQueue<String> results = new LinkedBlockingQueue<>();
        Thread receiver = new Thread(() -> {
            try {
                results.add(String.valueOf(consumer.receive()));
            } catch (JMSException e) {
                results.add(e.toString());
            }
        });
        receiver.start();
        org.awaitility.Awaitility.await().until(() -> receiver.getState() == Thread.State.TIMED_WAITING);

        consumer.close();

        assertThat(results.poll(TIMEOUT_MILLIS, MILLISECONDS)).isEqualTo("null");
    }

    private static void close(Session session) {
        try {
            session.close();
        } catch (JMSException e) {
            throw new AssertionError(e);
        }
    }

    private static void awaitUninterruptibly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
