package io.reprise.broker.it.portable.app;

import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.Topic;
import java.util.ArrayList;
import java.util.List;

/**
 * Both sides of a conversation whose commands carry their reply destination in an ObjectMessage. A client runs in a servlet or in a
 * remote program, and {@link CommandBean} answers. A command is a list of a verb and a destination.
 *
 * @param queue a declared queue
 * @param topic a declared topic
 */
public record Commands(Session session, Queue queue, Topic topic) {
    public static final List<String> KINDS = List.of(
            "declared queue", "declared topic", "created queue", "created topic", "temporary queue", "temporary topic");

    private static final String ECHO = "echo";
    private static final long WAIT_MILLIS = 15_000;

    /** Returns, for each kind: whether a copy equals the original, the bean's reply to ours, and our reply to the bean's. */
    public List<String> converse(Queue bean) throws JMSException {
        List<String> results = new ArrayList<>();
        for (String kind : KINDS) {
            results.add(kind + " " + copyEqualsOriginal(kind) + " " + ask(bean, kind) + " " + beAsked(bean, kind));
        }
        return results;
    }

    /** Any verb but {@link #ECHO} names the kind of destination on which this side asks for an echo, and reports the result. */
    void execute(Message message) throws JMSException {
        List<?> command = message.getBody(List.class);
        Destination replyTo = (Destination) command.get(1);
        String reply = command.get(0).equals(ECHO) ? ECHO : ask(replyTo, (String) command.get(0));
        session.createProducer(replyTo).send(session.createTextMessage(reply));
    }

    private boolean copyEqualsOriginal(String kind) throws JMSException {
        Destination original = destination(kind);
        try (MessageConsumer consumer = session.createConsumer(original)) {
            send(original, ECHO, original);
            return original.equals(receive(consumer).getBody(List.class).get(1));
        }
    }

    private String ask(Destination other, String kind) throws JMSException {
        Destination replyTo = destination(kind);
        try (MessageConsumer consumer = session.createConsumer(replyTo)) {
            send(other, ECHO, replyTo);
            return receive(consumer).getBody(String.class);
        }
    }

    private String beAsked(Queue bean, String kind) throws JMSException {
        Destination inbox = session.createTemporaryQueue();
        try (MessageConsumer consumer = session.createConsumer(inbox)) {
            send(bean, kind, inbox);
            execute(receive(consumer));
            return receive(consumer).getBody(String.class);
        }
    }

    private Destination destination(String kind) throws JMSException {
        return switch (kind) {
            case "declared queue" -> queue;
            case "declared topic" -> topic;
            case "created queue" -> session.createQueue("commandReplies");
            case "created topic" -> session.createTopic("commandEvents");
            case "temporary queue" -> session.createTemporaryQueue();
            default -> session.createTemporaryTopic();
        };
    }

    private void send(Destination target, String verb, Destination replyTo) throws JMSException {
        session.createProducer(target).send(session.createObjectMessage(new ArrayList<>(List.of(verb, replyTo))));
    }

    private static Message receive(MessageConsumer consumer) throws JMSException {
        Message message = consumer.receive(WAIT_MILLIS);
        if (message == null) {
            throw new JMSException("No message arrived");
        }
        return message;
    }
}
