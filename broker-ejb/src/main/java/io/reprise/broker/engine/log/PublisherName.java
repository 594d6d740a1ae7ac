package io.reprise.broker.engine.log;

import io.reprise.broker.model.access.ClientIdentity;

/**
 * Builds the names under which the log tracks publishers for duplicate detection. Publisher ids are scoped by user, so
 * that one user cannot cause another's messages to be dropped as duplicates (ADR 21).
 */
public final class PublisherName {
    /** The prefix of every name that is not a plain publisher id. */
    private static final String USER_PREFIX = "\0";

    /** Cannot collide with a user-scoped name, whose second character is a digit. */
    private static final String CHANNEL_PREFIX = USER_PREFIX + "x";

    private static final String SLOT_PREFIX = USER_PREFIX + "s";

    private PublisherName() {}

    /** Returns the pseudo-publisher name under which the log remembers the latest sequence of a slot that it has resolved [LOG.md L34]. */
    public static String ofSlot(long slotId) {
        return SLOT_PREFIX + Long.toHexString(slotId);
    }

    public static boolean isSlot(String name) {
        return name.startsWith(SLOT_PREFIX);
    }

    /**
     * Returns the pseudo-publisher name under which the log remembers the latest one-phase commit of a {@code CommitTicket} series (its
     * channel), so that an unknown outcome can be looked up later [LOG.md L25].
     */
    public static String ofTicketSeries(long channel) {
        return CHANNEL_PREFIX + Long.toHexString(channel);
    }

    public static boolean isTicketSeries(String name) {
        return name.startsWith(CHANNEL_PREFIX);
    }

    /**
     * Returns a name that is unique for the user and publisher id. For the user {@code default} it is the plain id,
     * which matches logs written before ids were scoped.
     *
     * @param username the publishing user, at most 189 characters
     * @param publisherId the id that the publisher chose, at most 100 characters
     * @return at most 300 characters
     */
    public static String of(String username, String publisherId) {
        if (username.equals(ClientIdentity.DEFAULT_USERNAME) && !publisherId.startsWith(USER_PREFIX)) {
            return publisherId;
        }
        return USER_PREFIX + username.length() + ":" + username + publisherId;
    }
}
