package io.reprise.broker.ra.artemis;

import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The stored messages of one Artemis server. A change is on disk when its method returns. Failures are {@code IllegalStateException}s. Any
 * thread may read, but only one at a time may make changes.
 */
public interface ArtemisStore {
    /** Lists the queues and durable subscriptions of applications. */
    List<ArtemisQueue> queues();

    /** Creates a durable queue, which is a subscription unless it has its address's name. It replaces an empty queue of that name. */
    void create(String name, String address, String filter);

    /** Whether the dead or expired messages of {@code origin} go to the address. */
    boolean takesDeadLetters(String address, String origin);

    /** Returns the next messages in delivery order, without delivering them. Scheduled ones come last. */
    List<ArtemisMessage> peek(String queue, int max, Set<Long> skippedIds);

    /** Visits the messages that are compressed or exceed a size, including paged and scheduled ones. Returns whether it saw all. */
    boolean visitLarge(String queue, long minBytes, BooleanSupplier mayGoOn, Consumer<ArtemisMessage> visitor);

    /** Removes the messages, also from the expiry queue if they have just expired. Returns how many of them it found. */
    int remove(String queue, List<Long> ids);

    /** Adds all the messages to this queue alone and replaces the {@link #note}, or does neither. */
    void append(String queue, List<ArtemisMessage> messages, byte[] note);

    /** Returns the bytes that the adapter keeps in Artemis's journal; at first none. */
    byte[] note();

    void writeNote(byte[] note);
}
