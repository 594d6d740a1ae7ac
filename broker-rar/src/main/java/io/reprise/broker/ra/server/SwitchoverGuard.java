package io.reprise.broker.ra.server;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.XAConnection;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/**
 * Completes the XA branches of one of the application's MariaDB connections, also if its server becomes read-only [WILDFLY.md 65]. Such a
 * server refuses to commit or roll back, but still prepares a branch, which the new primary would never get. Used by one transaction at a time.
 */
public final class SwitchoverGuard {
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(200);
    private static final String ROLLED_BACK_STATES = "XA1";

    private final XAConnection connection;
    private final XAResource driver;
    private final Duration primaryTimeout;
    private volatile @Nullable Xid lastPrepared;
    private volatile boolean closed;

    /** Whether the server is read-only, and that does not hinder this connection: it only reads, or its user is exempt. */
    private volatile boolean unhindered;

    /** Whether the server has a binary log, without which it has no replica. Null until the first prepare. */
    private volatile @Nullable Boolean mayHaveReplica;

    private interface Question {
        boolean askOn(Connection session) throws SQLException;
    }

    private interface Completion {
        void runOn(XAResource resource) throws XAException;
    }

    /** @param primaryTimeout how long a prepared branch waits for the new primary, before it is left to recovery */
    public SwitchoverGuard(XAConnection connection, XAResource driver, Duration primaryTimeout) {
        this.connection = connection;
        this.driver = driver;
        this.primaryTimeout = primaryTimeout;
    }

    /** The first check keeps the old primary's binary log unchanged. Only the second proves that the replica gets the branch. */
    public int prepare(Xid xid) throws XAException {
        if (!mayHaveReplica()) {
            return prepareUnchecked(xid);
        }
        if (prepareIfWritable(xid)) {
            lastPrepared = xid;
            unhindered = false;
            if (ask(ReadOnlyServer::isReachedBy)) {
                throw abort(xid);
            }
            return XAResource.XA_OK;
        }
        if (!unhindered && wouldRefuseCommit(xid)) {
            throw abort(xid);
        }
        unhindered = true;
        return prepareUnchecked(xid);
    }

    /** MariaDB's driver may be connected to MySQL or an older MariaDB, which need a statement of their own for the check. */
    private boolean prepareIfWritable(Xid xid) throws XAException {
        if (ask(ReadOnlyServer::canCheckAndPrepareAtOnce)) {
            return ask(session -> ReadOnlyServer.prepareIfWritable(session, xid));
        }
        boolean writable = !ask(ReadOnlyServer::isReachedBy);
        if (writable) {
            driver.prepare(xid);
        }
        return writable;
    }

    private int prepareUnchecked(Xid xid) throws XAException {
        int vote = driver.prepare(xid);
        lastPrepared = xid;
        return vote;
    }

    public void commit(Xid xid, boolean onePhase) throws XAException {
        if (tryHere(resource -> resource.commit(xid, onePhase))) {
            return;
        }
        if (onePhase) {
            throw failure(XAException.XA_RBROLLBACK, ReadOnlyServer.refusal());
        }
        completeOnPrimary(resource -> resource.commit(xid, false));
    }

    public void rollback(Xid xid) throws XAException {
        Completion rollback = resource -> resource.rollback(xid);
        if (!closed && !tryHere(rollback) && xid.equals(lastPrepared)) {
            completeOnPrimary(rollback);
        }
    }

    private XAException abort(Xid xid) {
        try {
            rollback(xid);
            return failure(XAException.XA_RBROLLBACK, ReadOnlyServer.refusal());
        } catch (XAException e) {
            XAException unfinished = failure(XAException.XAER_RMFAIL, ReadOnlyServer.refusal());
            unfinished.addSuppressed(e);
            return unfinished;
        }
    }

    /** The second phase cannot succeed before the first, but MariaDB checks {@code read_only} before the branch's state. */
    private boolean wouldRefuseCommit(Xid xid) {
        try {
            return !tryHere(resource -> resource.commit(xid, false));
        } catch (XAException notPrepared) {
            return false;
        }
    }

    /**
     * Returns false if the server is read-only. The connection is then closed, which rolls back a branch that is not prepared, and lets
     * replication complete one that is.
     */
    private boolean tryHere(Completion completion) throws XAException {
        try {
            completion.runOn(driver);
            return true;
        } catch (XAException e) {
            if (!ReadOnlyServer.isRefusal(e.getCause())) {
                throw e;
            }
        }
        closed = true;
        try {
            connection.close();
            return false;
        } catch (SQLException e) {
            throw failure(XAException.XAER_RMFAIL, e);
        }
    }

    /** Recovery would do the same, but the branch's rows would stay locked until its next run. */
    private void completeOnPrimary(Completion completion) throws XAException {
        long deadlineNanos = System.nanoTime() + primaryTimeout.toNanos();
        while (true) {
            try {
                Thread.sleep(RETRY_INTERVAL.toMillis());
                completeOnNewConnection(completion);
                return;
            } catch (SQLException noPrimary) {
                if (System.nanoTime() - deadlineNanos >= 0) {
                    throw failure(XAException.XAER_RMFAIL, noPrimary);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw failure(XAException.XAER_RMFAIL, e);
            }
        }
    }

    private void completeOnNewConnection(Completion completion) throws SQLException, XAException {
        XAConnection other = connectAgain();
        try {
            if (ReadOnlyServer.isReachedBy(other.getConnection())) {
                throw ReadOnlyServer.refusal();
            }
            completion.runOn(other.getXAResource());
        } finally {
            other.close();
        }
    }

    /** Bypasses the pool, all of whose connections may belong to waiting branches. */
    private XAConnection connectAgain() throws SQLException {
        Connection former = connection.getConnection();
        try {
            return new MariaDbDriver(former.getClass().getClassLoader()).connectLike(former);
        } catch (ReflectiveOperationException e) {
            throw new SQLException("Cannot connect to the new primary", e);
        }
    }

    private boolean mayHaveReplica() throws XAException {
        if (mayHaveReplica == null) {
            mayHaveReplica = ask(ReadOnlyServer::hasBinaryLog);
        }
        return mayHaveReplica;
    }

    private boolean ask(Question question) throws XAException {
        try {
            return question.askOn(connection.getConnection());
        } catch (SQLException e) {
            boolean rolledBack = String.valueOf(e.getSQLState()).startsWith(ROLLED_BACK_STATES);
            throw failure(rolledBack ? XAException.XA_RBROLLBACK : XAException.XAER_RMFAIL, e);
        }
    }

    private static XAException failure(int code, Exception cause) {
        XAException failure = new XAException(code);
        failure.initCause(cause);
        return failure;
    }
}
