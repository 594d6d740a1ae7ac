package io.reprise.broker.model.message;

import org.jspecify.annotations.Nullable;

/**
 * The publisher id and sequence number by which the broker detects a resent message.
 *
 * @param publisherId 1–100 characters
 * @param sequence non-negative; increases by one with each new message of the publisher
 * @param username the user that the publisher id belongs to; null for the user that commits the message. It is not
 *     stored with the message
 */
public record PublisherStamp(
        String publisherId, long sequence, @Nullable String username) {
    /** Creates a stamp that belongs to the user that commits the message. */
    public PublisherStamp(String publisherId, long sequence) {
        this(publisherId, sequence, null);
    }

    public PublisherStamp {
        if (publisherId.isEmpty() || publisherId.length() > 100) {
            throw new IllegalArgumentException("publisherId of " + publisherId.length() + " characters, allowed 1-100");
        }
        if (sequence < 0) {
            throw new IllegalArgumentException("publisherSequence " + sequence + ", allowed 0 or more");
        }
    }
}
