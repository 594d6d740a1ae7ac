package io.reprise.broker.it.access;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSSecurityException;
import jakarta.jms.JMSSecurityRuntimeException;
import jakarta.jms.TextMessage;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/**
 * Attempts an {@link AccessOperation} with Jakarta Messaging: as a servlet inside the server, or with a factory for
 * AMQP.
 */
@WebServlet("/try")
public class JmsAccessProbe extends HttpServlet {
    private static final long serialVersionUID = 1L;
    private static final long WAIT_MILLIS = 60_000;

    @Resource(lookup = "java:/jms/RepriseConnectionFactory")
    private transient ConnectionFactory serverFactory;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        try {
            AccessOperation operation = AccessOperation.valueOf(request.getParameter("way"));
            response.getWriter()
                    .print(attempt(
                            serverFactory, request.getParameter("password"), operation, request.getParameter("name")));
        } catch (JMSException e) {
            throw new ServletException(e);
        }
    }

    static String attempt(ConnectionFactory factory, String password, AccessOperation operation, String name)
            throws JMSException {
        return attempt(factory, password, operation, name, "?");
    }

    /** @param separator what starts a destination's options */
    static String attempt(
            ConnectionFactory factory, String password, AccessOperation operation, String name, String separator)
            throws JMSException {
        try (JMSContext context = factory.createContext("client", password)) {
            return switch (operation) {
                case PUBLISH -> send(context, context.createTopic(name));
                case SEND_TO_QUEUE -> send(context, context.createQueue(name));
                case CONSUME, DEAD_LETTERS -> receive(context.createConsumer(context.createQueue(name)));
                case BROWSE ->
                    ((TextMessage) context.createBrowser(context.createQueue(name))
                                    .getEnumeration()
                                    .nextElement())
                            .getText();
                case REPLAY_QUEUE ->
                    receive(context.createConsumer(
                            context.createQueue(name + separator + "replayFrom=beginning&replayId=once")));
                case SUBSCRIBE -> {
                    context.createConsumer(context.createTopic(name)).close();
                    yield AccessOperation.REACHED;
                }
                case SNAPSHOT ->
                    receive(context.createConsumer(context.createTopic(name + separator + "snapshot=true")));
                case HISTORY -> receive(context.createConsumer(context.createTopic(name + separator + "history=1")));
                case RESUME_SUBSCRIPTION ->
                    receive(context.createSharedDurableConsumer(context.createTopic(name), name));
                case REPLAY_SUBSCRIPTION ->
                    throw new IllegalArgumentException("A shared subscription cannot be replayed");
            };
        } catch (JMSSecurityRuntimeException | JMSSecurityException e) {
            return AccessOperation.DENIED;
        }
    }

    private static String send(JMSContext context, Destination destination) {
        context.createProducer().send(destination, AccessOperation.REACHED);
        return AccessOperation.REACHED;
    }

    private static String receive(JMSConsumer consumer) {
        try (consumer) {
            return consumer.receiveBody(String.class, WAIT_MILLIS);
        }
    }
}
