package io.reprise.broker.it.portable.comparison;

import jakarta.jms.BytesMessage;
import jakarta.jms.JMSException;
import jakarta.jms.MapMessage;
import jakarta.jms.ObjectMessage;
import jakarta.jms.StreamMessage;
import jakarta.jms.TextMessage;
import java.io.Serializable;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/** The five kinds of body. */
final class BodyScenarios extends Scenarios {
    @Override
    void run() {
        observe("null text", () -> roundTrip(context.createTextMessage()).getBody(String.class));
        observe(
                "empty text",
                () -> roundTrip(context.createTextMessage(""))
                        .getBody(String.class)
                        .length());
        observe(
                "unusual characters",
                () -> roundTrip(context.createTextMessage("\0\u00e4\ud83d\ude00\ud83d"))
                        .getBody(String.class)
                        .chars()
                        .boxed()
                        .toList());
        observe(
                "text as another type",
                () -> roundTrip(context.createTextMessage("1")).getBody(byte[].class));
        observe("empty bytes", () -> roundTrip(context.createBytesMessage()).getBody(byte[].class));
        observe("empty map", () -> roundTrip(context.createMapMessage()).getBody(Map.class));
        observe("null object", () -> ((ObjectMessage) roundTrip(context.createObjectMessage())).getObject());
        observe(
                "object of the application",
                () -> roundTrip(context.createObjectMessage(new Order(7))).getBody(Order.class));
        observe("change a received text", () -> attempt(() -> ((TextMessage) sendWith(message -> {})).setText("new")));
        for (Object value : List.of('c', new byte[] {1}, 2L, List.of(3), BigDecimal.TEN)) {
            observe("map entry " + outcome(() -> value) + (value instanceof List ? " in a list" : ""), () -> {
                MapMessage map = context.createMapMessage();
                map.setObject("a-b.c", value);
                return ((MapMessage) roundTrip(map)).getObject("a-b.c");
            });
        }
        observe("null and missing map entries", this::absentEntries);
        observe("typed bytes", this::typedBytes);
        observe("stream with conversions", this::stream);
        observe("forward bytes that were partly read", () -> {
            context.createProducer().send(work, new byte[] {1, 2, 3});
            BytesMessage first = (BytesMessage) receive(work);
            first.readByte();
            return roundTrip(first).getBody(byte[].class);
        });
    }

    record Order(int number) implements Serializable {}

    private Object absentEntries() throws JMSException {
        MapMessage sent = context.createMapMessage();
        sent.setString("null", null);
        MapMessage map = (MapMessage) roundTrip(sent);
        return Arrays.asList(
                map.itemExists("null"), map.getString("x"), map.getBoolean("x"), outcome(() -> map.getInt("x")));
    }

    private Object typedBytes() throws JMSException {
        BytesMessage sent = context.createBytesMessage();
        sent.writeInt(1);
        sent.writeUTF("ab");
        BytesMessage bytes = (BytesMessage) roundTrip(sent);
        return List.of(
                bytes.getBodyLength(),
                bytes.readInt(),
                bytes.readUTF(),
                bytes.readBytes(new byte[1]),
                outcome(bytes::readByte));
    }

    private Object stream() throws JMSException {
        StreamMessage sent = context.createStreamMessage();
        sent.writeString("1");
        sent.writeInt(2);
        sent.writeObject(null);
        StreamMessage stream = (StreamMessage) roundTrip(sent);
        return Arrays.asList(stream.readLong(), stream.readString(), stream.readObject(), outcome(stream::readInt));
    }
}
