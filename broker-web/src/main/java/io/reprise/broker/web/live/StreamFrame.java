package io.reprise.broker.web.live;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message or status for a live subscriber (a topic subscriber without a queue). Subscribers share it, so each form of its text is encoded
 * once. Thread-safe; nobody may change the bytes.
 */
final class StreamFrame {
    /** The status that only advances the position. */
    static final String ALIVE = "ALIVE";

    static final String DELETED = "DELETED";

    private final String name;
    private final @Nullable String position;
    private final Map<String, Object> data;

    private volatile byte @Nullable [] event;
    private volatile @Nullable SocketText socketText;

    private record SocketText(String subscription, byte[] bytes) {}

    StreamFrame(String name, @Nullable String position, Map<String, Object> data) {
        this.name = name;
        this.position = position;
        this.data = data;
    }

    static StreamFrame status(String name, @Nullable String position) {
        return new StreamFrame(name, position, Map.of());
    }

    /** Returns an {@link #ALIVE} status whose server-sent event has no name and no data. */
    static StreamFrame idle(String position) {
        StreamFrame frame = status(ALIVE, position);
        frame.event = EventText.heartbeatAt(position);
        return frame;
    }

    /** Returns the message's type, or the status. */
    String name() {
        return name;
    }

    /** Returns the position up to which the stream is complete after this frame; null if unknown. */
    @Nullable
    String position() {
        return position;
    }

    /** Returns the message's fields; empty for a status. */
    Map<String, Object> data() {
        return data;
    }

    byte[] asEvent() {
        byte[] text = event;
        if (text == null) {
            text = EventText.of(this);
            event = text;
        }
        return text;
    }

    /** A WebSocket's frame names its subscription, so only subscribers with the same filter share it. */
    byte[] asSocketFrame(String subscription) {
        SocketText text = socketText;
        if (text == null || !text.subscription().equals(subscription)) {
            text = new SocketText(subscription, ServerFrames.subscriptionFrame(subscription, this));
            socketText = text;
        }
        return text.bytes();
    }
}
