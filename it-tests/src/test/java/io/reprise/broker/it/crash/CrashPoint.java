package io.reprise.broker.it.crash;

import com.arjuna.ats.arjuna.coordinator.BasicAction;
import com.arjuna.ats.arjuna.coordinator.RecordList;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jboss.tm.FirstResource;

/**
 * An XA resource that halts the JVM, or blocks, during a two-phase commit. Like any other resource, it stores its prepared
 * branches durably and takes part in recovery. Narayana calls a {@code FirstResource} first, and the others in the order of
 * their enlistment.
 */
class CrashPoint implements XAResource {

    /** The point at which a transaction with three resources is interrupted. */
    enum CommitPhase {
        /** The broker's prepare has started, and the database's has not. The transaction must roll back. */
        MIDDLE_PREPARE,
        /** The database is prepared, and the broker has not voted. */
        AFTER_DATABASE_PREPARE,
        /**
         * All other resources are prepared, and the transaction manager has not decided. The transaction must roll
         * back.
         */
        LAST_PREPARE,
        /** The decision to commit is logged, and no resource has committed. The transaction must commit. */
        FIRST_COMMIT,
        /** The bean's resource has answered its commit, and the database's has not started. */
        MIDDLE_COMMIT,
        /** The database has committed, and the broker has not confirmed its commit. */
        AFTER_DATABASE_COMMIT,
        /** All other resources are committed, and the decision is still in the transaction log. */
        LAST_COMMIT;

        boolean isPrepare() {
            return compareTo(LAST_PREPARE) <= 0;
        }

        /** In a bean's transaction, the order is: the bean's resource, the database, the broker's second resource and its decision keeper. */
        int laterResources() {
            return switch (this) {
                case FIRST_COMMIT -> 4;
                case MIDDLE_PREPARE, MIDDLE_COMMIT -> 3;
                case AFTER_DATABASE_PREPARE, AFTER_DATABASE_COMMIT -> 2;
                case LAST_PREPARE, LAST_COMMIT -> 0;
            };
        }

        boolean isEnlistedAfterDatabase() {
            return this == AFTER_DATABASE_PREPARE || this == AFTER_DATABASE_COMMIT;
        }
    }

    private static final int HALT_EXIT_CODE = 137;

    /** More than any of the broker's synchronizations uses [WILDFLY.md 46]. */
    private static final int DEFERRALS = 10;

    private final CommitPhase phase;

    /** Empty unless the resource blocks until the kill. */
    private String stallName = "";

    private CrashPoint(CommitPhase phase) {
        this.phase = phase;
    }

    static CrashPoint at(CommitPhase phase) {
        return phase == CommitPhase.FIRST_COMMIT ? new First() : new CrashPoint(phase);
    }

    /** Joins the thread's transaction. A last position must wait for the resources that the broker enlists just before the commit. */
    void enlist(TransactionManager transactions, TransactionSynchronizationRegistry registry) {
        if (phase.laterResources() > 0) {
            enlistNow(transactions);
            return;
        }
        registry.registerInterposedSynchronization(new Synchronization() {
            private int deferrals;

            @Override
            public void beforeCompletion() {
                if (deferrals++ < DEFERRALS) {
                    registry.registerInterposedSynchronization(this);
                } else {
                    enlistNow(transactions);
                }
            }

            @Override
            public void afterCompletion(int status) {}
        });
    }

    void enlistNow(TransactionManager transactions) {
        try {
            if (!transactions.getTransaction().enlistResource(this)) {
                throw new IllegalStateException("The transaction has refused the crash point");
            }
        } catch (RollbackException | SystemException failure) {
            throw new IllegalStateException(failure);
        }
    }

    /** Returns an instance for recovery. It never halts, because no crash is armed during recovery. */
    static CrashPoint forRecovery() {
        return new CrashPoint(CommitPhase.MIDDLE_COMMIT);
    }

    private static final class First extends CrashPoint implements FirstResource {
        First() {
            super(CommitPhase.FIRST_COMMIT);
        }
    }

    @Override
    public int prepare(Xid xid) throws XAException {
        try {
            PreparedFile.write(xid);
        } catch (IOException failure) {
            throw (XAException) new XAException(XAException.XA_RBROLLBACK).initCause(failure);
        }
        interruptIf(phase.isPrepare());
        return XA_OK;
    }

    @Override
    public void commit(Xid xid, boolean onePhase) throws XAException {
        interruptIf(!phase.isPrepare());
        forget(xid);
    }

    @Override
    public void rollback(Xid xid) throws XAException {
        forget(xid);
    }

    @Override
    public void forget(Xid xid) throws XAException {
        try {
            PreparedFile.delete(xid);
        } catch (IOException failure) {
            throw (XAException) new XAException(XAException.XAER_RMFAIL).initCause(failure);
        }
    }

    @Override
    public Xid[] recover(int flags) throws XAException {
        try {
            List<Xid> all = (flags & TMSTARTRSCAN) != 0 ? PreparedFile.all() : List.of();
            return all.toArray(Xid[]::new);
        } catch (IOException failure) {
            throw (XAException) new XAException(XAException.XAER_RMFAIL).initCause(failure);
        }
    }

    @Override
    public void start(Xid xid, int flags) {}

    @Override
    public void end(Xid xid, int flags) {}

    @Override
    public boolean isSameRM(XAResource other) {
        return other == this;
    }

    @Override
    public int getTransactionTimeout() {
        return 0;
    }

    @Override
    public boolean setTransactionTimeout(int seconds) {
        return false;
    }

    /** Returns the resource to enlist if the test has asked this node to suspend a transaction. */
    static Optional<CrashPoint> forHold() {
        return Stream.of(CommitPhase.LAST_PREPARE, CommitPhase.FIRST_COMMIT)
                .map(CrashPoint::at)
                .filter(point -> Files.exists(point.holdRequest()))
                .findFirst();
    }

    /** Returns the resource to enlist if this transaction is the first to take a request to stall. */
    static Optional<CrashPoint> forStall(boolean afterDatabase) {
        for (CommitPhase phase : CommitPhase.values()) {
            if (phase.isEnlistedAfterDatabase() == afterDatabase
                    && LoadFolder.stallRequest(phase).toFile().delete()) {
                CrashPoint point = at(phase);
                point.stallName = phase.name();
                return Optional.of(point);
            }
        }
        return Optional.empty();
    }

    /** Returns a resource that blocks in its prepare, wherever it is enlisted, and reports that under the name. */
    static CrashPoint stallingInPrepare(String name) {
        CrashPoint point = at(CommitPhase.MIDDLE_PREPARE);
        point.stallName = name;
        return point;
    }

    private void stallUntilKilled() throws IOException {
        Files.writeString(
                LoadFolder.stalled(ProcessHandle.current().pid(), stallName), String.valueOf(countLaterResources()));
        while (true) {
            LockSupport.park();
        }
    }

    /** Returns how many resources Narayana has yet to call in this phase, so that the test can check the position. */
    private int countLaterResources() {
        try {
            Field remaining = BasicAction.class.getDeclaredField(phase.isPrepare() ? "pendingList" : "preparedList");
            remaining.setAccessible(true);
            return ((RecordList) remaining.get(BasicAction.Current())).size();
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException(failure);
        }
    }

    private Path holdRequest() {
        return LoadFolder.holdRequest(System.getProperty("jboss.node.name"), phase);
    }

    /**
     * Blocks if the test has asked to suspend a transaction, until it is released. Concurrent transactions block too: this resource has no
     * name, so recovery could not finish a transaction that was killed just after this resource committed.
     */
    private void holdIfRequested() {
        if (holdRequest().toFile().renameTo(LoadFolder.held().toFile()) || phase != CommitPhase.MIDDLE_COMMIT) {
            while (Files.exists(LoadFolder.held())) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
            }
        }
    }

    private void interruptIf(boolean atCrashPhase) {
        if (!atCrashPhase) {
            return;
        }
        holdIfRequested();
        try {
            if (!stallName.isEmpty()) {
                stallUntilKilled();
            }
            if (Files.deleteIfExists(LoadFolder.armed())) {
                Runtime.getRuntime().halt(HALT_EXIT_CODE);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
