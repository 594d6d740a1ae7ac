package io.reprise.broker.model.memory;

/** The owner of a {@link MemoryAccount}. Any thread calls it, and it must not block. */
@FunctionalInterface
public interface MemoryHolder {
    /** Drops the messages that may be lost, and returns their number. */
    default int dropDirect() {
        return 0;
    }

    /** Whether the client is known to be the cause of the delay. If the broker may be, the time counts much less. Takes no lock. */
    default boolean isClientAtFault() {
        return true;
    }

    /** Gives memory back. A client is disconnected and its account closed. A cache drops about half of its content. */
    void shed(String reason);
}
