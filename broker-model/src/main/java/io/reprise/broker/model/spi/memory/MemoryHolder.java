package io.reprise.broker.model.spi.memory;

/** The owner of a {@link MemoryAccount}. Any thread calls it, and it must not block. */
public interface MemoryHolder {
    /** Drops the messages that may be lost, and returns their number. */
    int dropDirect();

    /** Whether the client is known to be the cause of the delay. If the broker may be, the time counts much less. Takes no lock. */
    boolean isClientAtFault();

    /** Gives memory back. A client is disconnected and its account closed. A cache drops about half of its content. */
    void shed(String reason);
}
