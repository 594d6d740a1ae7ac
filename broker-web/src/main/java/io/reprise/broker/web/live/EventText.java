package io.reprise.broker.web.live;

import io.reprise.broker.web.json.JsonText;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Formats frames as server-sent events [HTML, server-sent events], with one line of JSON as the data. Stateless. */
final class EventText {
    private static final byte[] END = {'\n', '\n'};
    private static final byte[] HEARTBEAT = {':', '\n', '\n'};

    private EventText() {}

    static byte[] of(StreamFrame frame) {
        StringBuilder head = new StringBuilder("event: ").append(frame.name()).append('\n');
        if (frame.position() != null) {
            head.append("id: ").append(frame.position()).append('\n');
        }
        head.append("data: ");
        ByteArrayOutputStream event = new ByteArrayOutputStream(256);
        event.writeBytes(head.toString().getBytes(StandardCharsets.UTF_8));
        event.writeBytes(JsonText.writeObject(frame.data()));
        event.writeBytes(END);
        return event.toByteArray();
    }

    static byte[] heartbeat() {
        return HEARTBEAT;
    }

    /**
     * Without data, a browser keeps the id and dispatches no event. Jakarta REST clients do dispatch it, and their listeners recognise a
     * heartbeat by its comment.
     */
    static byte[] heartbeatAt(String position) {
        return (":\nid: " + position + "\n\n").getBytes(StandardCharsets.UTF_8);
    }
}
