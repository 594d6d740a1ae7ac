package io.reprise.broker.model.spi.transfer;

import static io.reprise.broker.model.forwarding.Forwarded.Kind.CHANGE;
import static io.reprise.broker.model.forwarding.Forwarded.Kind.QUERY;

import io.reprise.broker.model.forwarding.Forwarded;
import io.reprise.broker.model.publish.CommitTicket;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;

/** A VPN's part in a move from or to another broker. Its methods block, and also work in a disabled VPN. Thread-safe. */
public interface Transfers {
    /** The most messages in one call. */
    int MAX_BATCH = 500;

    /** The owner of an {@linkplain #adoptSubscription adopted} subscription until its first subscriber connects. */
    String NO_OWNER_YET = "#unclaimed";

    /**
     * Lists the durable endpoints, except for staging queues. In a disabled VPN, this first ends the clients' flows. They would last until the
     * next periodic check, and could take a message that a move back has copied.
     */
    @Forwarded(QUERY)
    List<EndpointBacklog> backlogs();

    /** Creates a durable subscription unless it exists. Its first subscriber becomes its owner, and decides whether it is shared. */
    @Forwarded(CHANGE)
    void adoptSubscription(String name, TopicFilter topic, String selector);

    /**
     * Keeps the text of a subscriber that has just connected, until the subscription's topic or selector changes. Does nothing if they
     * differ from the given ones already.
     */
    @Forwarded(CHANGE)
    void noteSubscriber(String name, TopicFilter topic, String selector, SubscriberText text);

    /**
     * Adds all the messages to the end of one endpoint, or none. They were routed before, so they pass no selector, divert or duplicate
     * detection, and reach neither live subscribers nor the replay log. A full endpoint refuses them, whatever its overflow policy.
     *
     * @param messages their large bodies must have been uploaded, because a link carries only a reference
     * @param ticket finds the outcome after any failure
     */
    @Forwarded(CHANGE)
    void add(EndpointKey endpoint, List<ImportedMessage> messages, CommitTicket ticket);

    /**
     * Throws {@code NOT_ALLOWED}, with their names, if consumers in other processes are bound to durable endpoints. They go on processing the
     * messages that they have after their flows have ended, and a move back would copy those too.
     */
    @Forwarded(QUERY)
    void requireNoRemoteConsumer();

    /** Disables the VPN and suspends its expiry for a move back, unless {@link #requireNoRemoteConsumer} throws. */
    @Forwarded(CHANGE)
    void disable();

    /**
     * Keeps consumers, background tasks and administrators from taking messages that are about to be copied. That lasts until they are
     * {@linkplain #remove removed}, until the next call or {@link #cancelReservation}, or until the VPN is enabled or opened again.
     *
     * @return how many of the first messages are reserved; the next one is gone or in use
     */
    @Forwarded(CHANGE)
    int reserve(EndpointKey endpoint, List<Long> msgIds);

    @Forwarded(CHANGE)
    void cancelReservation();

    /**
     * Removes those of the messages that are still there. Throws {@code BACK_PRESSURE} while one is in flight.
     *
     * @param origin that of the ids. If the VPN's differs, as after a restore, they may denote other messages, and nothing is removed
     */
    @Forwarded(CHANGE)
    void remove(EndpointKey endpoint, long origin, List<Long> msgIds);

    /** Keeps newly published messages on a staging queue, so that those from {@link #add} come first. The endpoint need not exist yet. */
    @Forwarded(CHANGE)
    void hold(EndpointKey endpoint);

    /** Moves the next staged messages to their endpoint, and ends the hold after the last. Returns false if it could do neither. */
    @Forwarded(CHANGE)
    boolean release(EndpointKey endpoint);
}
