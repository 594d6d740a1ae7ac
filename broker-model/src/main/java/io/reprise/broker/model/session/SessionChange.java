package io.reprise.broker.model.session;

import org.jspecify.annotations.Nullable;

/**
 * Sets or removes one key-value record of a client's durable session, such as an MQTT session. A session exists while
 * it has records. The engine does not read their values, except to erase messages.
 *
 * @param key the record's name; empty, with no value, removes all records of the session
 * @param value null removes the record; the array must not be modified
 */
public record SessionChange(String sessionId, String key, byte @Nullable [] value) {
    public static final int MAX_ID_CHARACTERS = 256;

    /** The prefix of every {@link #expiryHoldKey}. */
    public static final String EXPIRY_HOLD = "hold/";

    public SessionChange {
        if (sessionId.isEmpty() || sessionId.length() > MAX_ID_CHARACTERS) {
            throw new IllegalArgumentException(
                    "session id of " + sessionId.length() + " characters, allowed 1-" + MAX_ID_CHARACTERS);
        }
    }

    public static SessionChange remove(String sessionId, String key) {
        return new SessionChange(sessionId, key, null);
    }

    public static SessionChange removeAll(String sessionId) {
        return remove(sessionId, "");
    }

    /** Returns the key of a record that keeps a message from expiring on a session's queue for as long as the record exists. */
    public static String expiryHoldKey(String queueName, long msgId) {
        return EXPIRY_HOLD + queueName + "/" + msgId;
    }

    /** Returns an upper bound on its encoded size. */
    public int sizeBytes() {
        return 16 + 3 * (sessionId.length() + key.length()) + (value == null ? 0 : value.length);
    }
}
