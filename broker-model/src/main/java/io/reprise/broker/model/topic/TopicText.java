package io.reprise.broker.model.topic;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;

/** The validation rules shared by topics and filter patterns. */
final class TopicText {
    static final char SEPARATOR = '/';
    static final int MAX_BYTES = 250;
    static final int MAX_LEVELS = 128;

    private TopicText() {}

    /** Throws if the text is not a valid topic. {@code label} names the value in the error message. */
    static void requireValid(String label, String text) {
        if (text.isEmpty() || text.length() > MAX_BYTES) {
            throw invalidTopic(label, text, text.length() + " characters", "1–" + MAX_BYTES + " bytes of UTF-8");
        }
        int bytes = utf8Length(label, text, 0);
        if (bytes > MAX_BYTES) {
            throw invalidTopic(label, text, bytes + " bytes of UTF-8", "1–" + MAX_BYTES);
        }
        int levels = countLevels(text);
        if (levels > MAX_LEVELS) {
            throw invalidTopic(label, text, levels + " levels", "at most " + MAX_LEVELS);
        }
    }

    private static int countLevels(String text) {
        int levels = 1;
        for (int slash = text.indexOf(SEPARATOR); slash >= 0; slash = text.indexOf(SEPARATOR, slash + 1)) {
            levels++;
        }
        return levels;
    }

    /** Returns the UTF-8 length of the text from {@code start} on. Throws for NUL or an unpaired surrogate. */
    static int utf8Length(String label, String text, int start) {
        int bytes = 0;
        for (int i = start; i < text.length(); i++) {
            bytes += utf8Bytes(label, text, i);
        }
        return bytes;
    }

    /** Returns the UTF-8 length of the char at {@code i}. Each half of a surrogate pair counts as two bytes. */
    private static int utf8Bytes(String label, String text, int i) {
        char c = text.charAt(i);
        if (c == 0) {
            throw invalidTopic(label, text.replace('\0', '?'), "NUL at index " + i, "no NUL");
        }
        if (c < 0x80) {
            return 1;
        }
        if (Character.isSurrogate(c) && !isPairedSurrogate(text, i)) {
            throw invalidTopic(label, text, "unpaired surrogate at index " + i, "text that UTF-8 can encode");
        }
        return c < 0x800 || Character.isSurrogate(c) ? 2 : 3;
    }

    private static boolean isPairedSurrogate(String text, int i) {
        return Character.isHighSurrogate(text.charAt(i))
                ? i + 1 < text.length() && Character.isLowSurrogate(text.charAt(i + 1))
                : i > 0 && Character.isHighSurrogate(text.charAt(i - 1));
    }

    static BrokerException invalidTopic(String label, String text, String actual, String allowed) {
        return BrokerException.refused(ErrorCode.INVALID_TOPIC, label + " '" + text + "'", actual, allowed);
    }
}
