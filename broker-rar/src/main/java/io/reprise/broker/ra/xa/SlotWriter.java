package io.reprise.broker.ra.xa;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.spi.SlotLease;
import jakarta.transaction.Synchronization;
import java.util.function.BooleanSupplier;

/** An application's datasource, through which a branch commits in the application's own database transaction [LOG.md L34]. Thread-safe. */
public interface SlotWriter {
    /**
     * Registers an interposed synchronization with the calling thread's transaction. Returns false if it has none that can commit, or
     * is to commit without the datasource.
     */
    boolean register(Synchronization synchronization);

    /** Throws a {@code BrokerException} if the datasource has not been tested, or is required and unusable. May wait for the test. */
    void requireCommitAllowed();

    /** Returns whether the calling thread's transaction can commit, and has a connection of this datasource. */
    boolean isEnlisted();

    /** Returns whether JTA reports an interrupted commit of this datasource as a failure. Call it only if {@link #isEnlisted}. */
    boolean reportsInterruptedCommit();

    /**
     * Returns a test, for after the end of the calling thread's transaction, of whether a fault interrupted its commit and the slot alone
     * decides it [WILDFLY.md 49]. With a third resource, recovery decides. Call it only if {@link #isEnlisted}.
     */
    BooleanSupplier commitInterruption();

    /** Reports that the broker has refused a lease, which may mean that no transaction can be shared any longer. */
    void leaseRefused(BrokerException refusal);

    /** Updates the slot in the database transaction in which the calling thread's work began, or throws a {@code BrokerException}. */
    void write(SlotLease lease);
}
