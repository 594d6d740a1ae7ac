package io.reprise.broker.it.portable.app;

import jakarta.annotation.Resource;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSDestinationDefinition;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.Queue;
import jakarta.servlet.annotation.WebServlet;
import java.io.PrintWriter;

/** Two requesters wait at once, on a shared reply queue or, for the text "temporary", on temporary queues. */
@JMSDestinationDefinition(
        name = "java:global/jms/replies",
        interfaceName = "jakarta.jms.Queue",
        destinationName = "Replies")
@JMSDestinationDefinition(
        name = "java:global/jms/requests",
        interfaceName = "jakarta.jms.Queue",
        destinationName = "Requests")
@WebServlet("/request")
public class RequestServlet extends ScenarioServlet {
    private static final long serialVersionUID = 1L;

    @Resource
    private ConnectionFactory factory;

    @Resource(lookup = "java:global/jms/requests")
    private Queue requests;

    @Resource(lookup = "java:global/jms/replies")
    private Queue replies;

    @Override
    protected void run(String text, PrintWriter out) throws JMSException {
        try (JMSContext first = factory.createContext();
                JMSContext second = factory.createContext();
                JMSConsumer firstReplies = request(first, "first " + text);
                JMSConsumer secondReplies = request(second, "second " + text)) {
            out.println(secondReplies.receiveBody(String.class, RECEIVE_TIMEOUT_MILLIS));
            out.println(firstReplies.receiveBody(String.class, RECEIVE_TIMEOUT_MILLIS));
        }
    }

    private JMSConsumer request(JMSContext context, String text) throws JMSException {
        Queue replyTo = text.endsWith("temporary") ? context.createTemporaryQueue() : replies;
        Message request = context.createTextMessage(text);
        context.createProducer().setJMSReplyTo(replyTo).send(requests, request);
        return context.createConsumer(replyTo, "JMSCorrelationID = '" + request.getJMSMessageID() + "'");
    }
}
