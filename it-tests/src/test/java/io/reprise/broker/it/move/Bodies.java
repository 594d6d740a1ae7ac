package io.reprise.broker.it.move;

import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.Message;
import jakarta.jms.ObjectMessage;
import jakarta.jms.Session;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import java.io.Serializable;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/** Derives a message's type and content from its number. Every 97th message is one of Artemis's large messages. */
final class Bodies {
    static final int OVERSIZED = 6_000_000;

    private record Order(String text) implements Serializable {}

    private Bodies() {}

    static Message create(Session session, int number) throws JMSException {
        String text = text(number);
        switch (number % 6) {
            case 0:
                return session.createTextMessage(text);
            case 1:
                return session.createObjectMessage(new Order(text));
            case 2:
                BytesMessage bytes = session.createBytesMessage();
                bytes.writeBytes(text.getBytes(StandardCharsets.UTF_8));
                return bytes;
            case 3:
                MapMessage map = session.createMapMessage();
                map.setString("text", text);
                map.setLong("number", number);
                return map;
            case 4:
                StreamMessage stream = session.createStreamMessage();
                stream.writeString(text);
                stream.writeInt(number);
                return stream;
            default:
                return session.createMessage();
        }
    }

    static boolean isIntact(Message message, int number) throws JMSException {
        String text = text(number);
        return switch (number % 6) {
            case 0 -> message instanceof TextMessage body && text.equals(body.getText());
            case 1 -> message instanceof ObjectMessage body && new Order(text).equals(body.getObject());
            case 2 ->
                message instanceof BytesMessage
                        && text.equals(new String(message.getBody(byte[].class), StandardCharsets.UTF_8));
            case 3 ->
                message instanceof MapMessage body
                        && text.equals(body.getString("text"))
                        && Long.valueOf(number).equals(body.getObject("number"));
            case 4 ->
                message instanceof StreamMessage body && text.equals(body.readString()) && body.readInt() == number;
            default ->
                Stream.of(
                                TextMessage.class,
                                ObjectMessage.class,
                                BytesMessage.class,
                                MapMessage.class,
                                StreamMessage.class)
                        .noneMatch(type -> type.isInstance(message));
        };
    }

    /** Message 194 has bytes that Reprise stores in chunks. */
    private static String text(int number) {
        if (number == OVERSIZED) {
            return "€".repeat(4_000_000) + "\uD83D";
        }
        return ("größe " + number).repeat(number == 194 ? 200_000 : number % 97 == 0 && number < 1_200 ? 12_000 : 3);
    }
}
