package io.reprise.broker.ra.xa;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.SlotLease;
import jakarta.transaction.Synchronization;

/** An application's datasource, through which a branch commits in the application's own database transaction [LOG.md L34]. Thread-safe. */
public interface SlotWriter {
    /**
     * Registers an interposed synchronization with the calling thread's transaction. Returns false if it has none that can commit, or
     * the datasource cannot be used.
     */
    boolean register(Synchronization synchronization);

    /** Returns whether the calling thread's transaction can commit, and has a connection of this datasource. */
    boolean isEnlisted();

    /** Returns whether JTA reports an interrupted commit of this datasource as a failure. Call it only if {@link #isEnlisted}. */
    boolean reportsInterruptedCommit();

    /** Returns the record that the calling thread's transaction may leave. Call it only if {@link #isEnlisted}. */
    CommitRecord commitRecord();

    /** Reports that the broker has refused a lease, which may mean that no transaction can be shared any longer. */
    void leaseRefused(BrokerException refusal);

    /** Updates the slot in the calling thread's transaction, or throws a {@code BrokerException}. */
    void write(SlotLease lease);
}
