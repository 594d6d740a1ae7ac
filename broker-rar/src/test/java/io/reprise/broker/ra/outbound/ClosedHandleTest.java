package io.reprise.broker.ra.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.ra.environment.Login;
import jakarta.jms.Connection;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.IllegalStateRuntimeException;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.jms.QueueBrowser;
import jakarta.jms.QueueConnection;
import jakarta.jms.QueueReceiver;
import jakarta.jms.QueueSender;
import jakarta.jms.QueueSession;
import jakarta.jms.Topic;
import jakarta.jms.TopicConnection;
import jakarta.jms.TopicPublisher;
import jakarta.jms.TopicSession;
import jakarta.jms.TopicSubscriber;
import jakarta.resource.spi.ManagedConnection;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Calls every method of every pooled handle after its connection has closed. */
class ClosedHandleTest extends PoolFixture {
    @Test
    void everyMethodThrowsIllegalState() throws Exception {
        broker.vpn("default").createQueue("orders");
        ManagedConnection pooled = factory.createManagedConnection(subject, new SessionRequest("default", Login.NONE));
        ConnectionFactory connections = (ConnectionFactory)
                factory.createConnectionFactory((managed, request) -> pooled.getConnection(subject, request));
        Connection connection = connections.createConnection();
        SessionHandle session = (SessionHandle) connection.createSession();
        JMSContext context = connections.createContext();
        Queue queue = session.createQueue("orders");
        Topic topic = session.createTopic("news");
        Map<Class<?>, Object> arguments = Map.ofEntries(
                Map.entry(Destination.class, queue),
                Map.entry(Queue.class, queue),
                Map.entry(Topic.class, topic),
                Map.entry(Message.class, session.createMessage()),
                Map.entry(Class.class, String.class),
                Map.entry(String.class, "name"),
                Map.entry(boolean.class, false),
                Map.entry(int.class, 1),
                Map.entry(long.class, 1L));
        Map<Class<?>, Object> handles = Map.ofEntries(
                Map.entry(QueueConnection.class, connection),
                Map.entry(TopicConnection.class, connection),
                Map.entry(QueueSession.class, session),
                Map.entry(TopicSession.class, session),
                Map.entry(QueueSender.class, session.createSender(queue)),
                Map.entry(TopicPublisher.class, session.createPublisher(topic)),
                Map.entry(QueueReceiver.class, session.createReceiver(queue)),
                Map.entry(TopicSubscriber.class, session.createSubscriber(topic)),
                Map.entry(QueueBrowser.class, session.createBrowser(queue)),
                Map.entry(JMSContext.class, context),
                Map.entry(JMSConsumer.class, context.createConsumer(topic)));

        connection.close();
        context.close();

        Set<String> others = new TreeSet<>();
        for (Map.Entry<Class<?>, Object> handle : handles.entrySet()) {
            for (Method method : handle.getKey().getMethods()) {
                if (!throwsIllegalState(handle.getValue(), method, arguments)) {
                    others.add(method.getName());
                }
            }
        }
        pooled.destroy();
        // Session.run declares no checked exception, and the auto-start flag is a plain field, as on Artemis.
        assertThat(others).containsExactly("close", "getAutoStart", "run", "setAutoStart");
    }

    private static boolean throwsIllegalState(Object handle, Method method, Map<Class<?>, Object> arguments)
            throws IllegalAccessException {
        try {
            method.invoke(
                    handle,
                    Stream.of(method.getParameterTypes()).map(arguments::get).toArray());
            return false;
        } catch (InvocationTargetException e) {
            return e.getCause() instanceof jakarta.jms.IllegalStateException
                    || e.getCause() instanceof IllegalStateRuntimeException;
        }
    }
}
