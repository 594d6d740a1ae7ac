package io.reprise.broker.model.spi.memory;

/** The owner of a {@link MemoryAccount}. Any thread calls it, and it must not block. */
public interface MemoryHolder {
    /** Drops the buffered best-effort messages, and returns their number. */
    int dropDirect();

    /** Returns whether the client is known to cause the delay. Such a client is disconnected much sooner. Takes no lock. */
    boolean isClientAtFault();

    /** Frees memory. A client is disconnected and its account closed. A cache drops about half of its content. */
    void shed(String reason);
}
