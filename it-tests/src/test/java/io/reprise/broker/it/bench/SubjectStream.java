package io.reprise.broker.it.bench;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * One stream of server-sent events on one subject (see docs/live-http.md). It detects lost and duplicate messages by
 * two numbers: the subject's {@code seq}, which only guaranteed messages increase, and the publisher's own message
 * number. Not thread-safe.
 */
final class SubjectStream {
    private static final String EVENT = "event: ";
    private static final String DATA = "data: ";

    private final ChunkedLines lines = new ChunkedLines();
    private final String name;
    private final StreamMetrics metrics;
    private String event = "";
    private String data = "";
    private boolean hasPosition;
    private long lastSeq;
    private long lastNumber;

    SubjectStream(String name, StreamMetrics metrics) {
        this.name = name;
        this.metrics = metrics;
    }

    /** Returns a message's content: its number within the subject, and its publish time. */
    static String content(long number, long nanos) {
        return number + " " + nanos;
    }

    /**
     * Processes bytes read from the socket.
     *
     * @throws IOException if the response is not a stream, or the stream has ended
     */
    void accept(ByteBuffer bytes) throws IOException {
        lines.accept(bytes, this::onLine);
    }

    /** Records the end of the stream as a fault. */
    void ended(String reason) {
        metrics.fault(name + " ended: " + reason);
    }

    private void onLine(String line) {
        if (line.startsWith(EVENT)) {
            event = line.substring(EVENT.length());
        } else if (line.startsWith(DATA)) {
            data = line.substring(DATA.length());
        } else if (line.isEmpty() && !event.isEmpty()) {
            onEvent();
            event = "";
        }
    }

    private void onEvent() {
        switch (event) {
            case "SNAPSHOT" -> rememberPosition();
            case "LIVE" -> metrics.becameLive();
            case "UPDATE" -> onUpdate();
            default -> metrics.fault(name + " said " + event);
        }
    }

    private void rememberPosition() {
        lastSeq = leadingNumber(field("\"seq\":"));
        lastNumber = leadingNumber(field("\"content\":\""));
        hasPosition = true;
    }

    private void onUpdate() {
        String content = field("\"content\":\"");
        long nanos = leadingNumber(content.substring(content.indexOf(' ') + 1));
        metrics.received(System.nanoTime() - nanos);
        long seq = leadingNumber(field("\"seq\":"));
        long number = leadingNumber(content);
        long expectedSeq = data.contains("\"qos\":\"GUARANTEED\"") ? lastSeq + 1 : lastSeq;
        if (hasPosition && seq != expectedSeq) {
            metrics.fault(name + " got seq " + seq + " after " + lastSeq);
        }
        if (number != lastNumber + 1) {
            metrics.fault(name + " got message " + number + " after " + lastNumber);
        }
        rememberPosition();
    }

    private String field(String key) {
        int from = data.indexOf(key);
        if (from < 0) {
            throw new IllegalStateException(name + " got no " + key + " in " + data);
        }
        return data.substring(from + key.length());
    }

    /** Parses the number at the start of the text. */
    private static long leadingNumber(String text) {
        int end = 0;
        while (end < text.length() && Character.isDigit(text.charAt(end))) {
            end++;
        }
        return Long.parseLong(text, 0, end, 10);
    }
}
