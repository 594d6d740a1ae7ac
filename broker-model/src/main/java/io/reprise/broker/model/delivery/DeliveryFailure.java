package io.reprise.broker.model.delivery;

import java.nio.charset.StandardCharsets;

/**
 * The exception that a consumer threw for a message. It may quote the payload, so it is as private as the payload.
 *
 * @param exceptionClass the class name, cut to 200 characters
 * @param message the exception's message, cut to 500 characters; empty if it has none
 */
public record DeliveryFailure(String exceptionClass, String message) {
    private static final int MAX_CLASS_CHARACTERS = 200;
    private static final int MAX_MESSAGE_CHARACTERS = 500;

    public DeliveryFailure {
        exceptionClass = storable(exceptionClass, MAX_CLASS_CHARACTERS);
        message = storable(message, MAX_MESSAGE_CHARACTERS);
    }

    /** Returns an upper bound on its size in the database. */
    public int maxStoredBytes() {
        return 4 + 3 * (exceptionClass.length() + message.length());
    }

    /** The round trip through UTF-8 replaces unpaired surrogates, which cannot be stored. */
    private static String storable(String text, int maxCharacters) {
        String bounded = text.length() > maxCharacters ? text.substring(0, maxCharacters - 1) + "…" : text;
        return new String(bounded.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
    }
}
