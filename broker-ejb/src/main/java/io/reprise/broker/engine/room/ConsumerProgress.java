package io.reprise.broker.engine.room;

/**
 * How far the consumers of an endpoint have got with its messages.
 *
 * @param caughtUp whether a consumer has found nothing to receive since a message last expired there
 * @param heldMessages the messages that no consumer will receive, and that stay until they can be dead-lettered
 * @param heldBytes their size
 * @param holdsExpired whether any of them has expired
 */
public record ConsumerProgress(boolean caughtUp, long heldMessages, long heldBytes, boolean holdsExpired) {
    public static final ConsumerProgress NONE = new ConsumerProgress(false, 0, 0, false);
}
