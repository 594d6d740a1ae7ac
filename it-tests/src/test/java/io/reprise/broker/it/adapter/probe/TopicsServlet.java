package io.reprise.broker.it.adapter.probe;

import jakarta.jms.Destination;
import jakarta.jms.JMSConsumer;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.JMSProducer;
import jakarta.jms.JMSRuntimeException;
import jakarta.jms.Message;
import jakarta.jms.TextMessage;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServletRequest;

/** {@code GET /topics?do=…} runs a scenario with topics or temporary destinations, and returns its result. */
@WebServlet("/topics")
public class TopicsServlet extends CommandServlet {
    private static final long serialVersionUID = 1L;

    @Override
    String run(String action, HttpServletRequest request) throws Exception {
        return switch (action) {
            case "publish" -> publish(request);
            case "publish-jta" -> publishInTransaction(request);
            case "live" -> receiveLive(request);
            case "ask-queue" -> requestReply(true);
            case "ask-topic" -> requestReply(false);
            case "left" -> abandonTemporaryQueue();
            case "shared" -> consumeShared();
            default -> throw new IllegalArgumentException(action);
        };
    }

    @Override
    String describeFailure(Exception e) {
        return e instanceof JMSRuntimeException rejection ? rejection.getErrorCode() : super.describeFailure(e);
    }

    private String publish(HttpServletRequest request) {
        try (JMSContext context = factory.createContext()) {
            JMSProducer producer = context.createProducer();
            if (request.getParameter("retained") != null) {
                producer.setProperty("JMS_Reprise_Retained", true);
            }
            if (request.getParameter("direct") != null) {
                producer.setProperty("JMS_Reprise_DeliveryMode", "DIRECT");
            }
            producer.send(context.createTopic(request.getParameter("topic")), request.getParameter("text"));
            return "sent";
        }
    }

    private String publishInTransaction(HttpServletRequest request) throws Exception {
        transaction.begin();
        try {
            return publish(request);
        } finally {
            transaction.rollback();
        }
    }

    /** Returns the type and text of the first message that a live consumer receives. */
    private String receiveLive(HttpServletRequest request) throws JMSException {
        try (JMSContext context = factory.createContext()) {
            JMSConsumer consumer = context.createConsumer(context.createTopic(request.getParameter("topic")));
            Message message = consumer.receive(TIMEOUT_MILLIS);
            return message == null
                    ? "nothing"
                    : message.getStringProperty("JMS_Reprise_MessageType") + " " + ((TextMessage) message).getText();
        }
    }

    private String requestReply(boolean useQueue) throws JMSException {
        try (JMSContext context = factory.createContext()) {
            Destination replies = useQueue ? context.createTemporaryQueue() : context.createTemporaryTopic();
            JMSConsumer consumer = context.createConsumer(replies);
            context.createProducer().setJMSReplyTo(replies).send(context.createQueue("it.echo"), "ping");
            Message reply = consumer.receive(TIMEOUT_MILLIS);
            return reply == null
                    ? "nothing"
                    : ((TextMessage) reply).getText()
                            + (reply.getJMSDestination().equals(replies) ? " here" : " there");
        }
    }

    /**
     * Creates a temporary queue, returns the connection to the pool without deleting the queue, and returns the queue's
     * name.
     */
    private String abandonTemporaryQueue() throws JMSException {
        try (JMSContext context = factory.createContext()) {
            return context.createTemporaryQueue().getQueueName();
        }
    }

    private String consumeShared() {
        try (JMSContext firstContext = factory.createContext();
                JMSContext secondContext = factory.createContext()) {
            JMSConsumer first = firstContext.createSharedConsumer(firstContext.createTopic("it/shared"), "s");
            JMSConsumer second = secondContext.createSharedConsumer(secondContext.createTopic("it/shared"), "s");
            firstContext.createProducer().send(firstContext.createTopic("it/shared"), "a");
            firstContext.createProducer().send(firstContext.createTopic("it/shared"), "b");
            String firstBody = first.receiveBody(String.class, TIMEOUT_MILLIS);
            String secondBody = second.receiveBody(String.class, TIMEOUT_MILLIS);
            return firstBody.compareTo(secondBody) < 0 ? firstBody + secondBody : secondBody + firstBody;
        }
    }
}
