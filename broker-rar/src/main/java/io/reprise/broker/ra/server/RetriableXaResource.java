package io.reprise.broker.ra.server;

import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/**
 * Reports a lost connection as {@code XAER_RMFAIL}, so that recovery completes the branch. With the drivers' own codes, Narayana would record a
 * heuristic outcome, and leave the branch's rows locked [WILDFLY.md 59]. It also lets the broker start its own prepare beside the database's.
 *
 * @param guard null for PostgreSQL
 */
public record RetriableXaResource(
        XAResource driver, @Nullable SwitchoverGuard guard, DatabaseBranches broker) implements XAResource {
    @Override
    public void end(Xid xid, int flags) throws XAException {
        try {
            driver.end(xid, flags);
        } catch (XAException e) {
            throw withCode(e);
        }
    }

    @Override
    public int prepare(Xid xid) throws XAException {
        broker.preparing(xid);
        try {
            return guard == null ? driver.prepare(xid) : guard.prepare(xid);
        } catch (XAException e) {
            throw withCode(e);
        }
    }

    /** Without an error code, Narayana would report an interrupted one-phase commit as a success [WILDFLY.md 49]. */
    @Override
    public void commit(Xid xid, boolean onePhase) throws XAException {
        try {
            if (guard == null) {
                driver.commit(xid, onePhase);
            } else {
                guard.commit(xid, onePhase);
            }
        } catch (XAException e) {
            XAException failure = onePhase || broker.protects(xid) ? withCode(e) : e;
            if (onePhase && failure.errorCode == XAException.XAER_RMFAIL) {
                broker.onePhaseCommitWasCut(xid);
            }
            throw failure;
        }
    }

    private static XAException withCode(XAException failure) {
        if (failure.errorCode == XA_OK
                || LostConnection.stateOf(failure.getCause()).isPresent()) {
            failure.errorCode = XAException.XAER_RMFAIL;
        }
        return failure;
    }

    @Override
    public void start(Xid xid, int flags) throws XAException {
        driver.start(xid, flags);
    }

    /** Recovery rolls back any branch that has no record, so a failed rollback needs none. */
    @Override
    public void rollback(Xid xid) throws XAException {
        try {
            if (guard == null) {
                driver.rollback(xid);
            } else {
                guard.rollback(xid);
            }
        } catch (XAException e) {
            if (e.errorCode == XAException.XAER_RMERR) {
                e.errorCode = XAException.XAER_RMFAIL;
            }
            throw e;
        }
    }

    @Override
    public void forget(Xid xid) throws XAException {
        driver.forget(xid);
    }

    @Override
    public Xid[] recover(int flags) throws XAException {
        return driver.recover(flags);
    }

    @Override
    public boolean isSameRM(XAResource other) throws XAException {
        return driver.isSameRM(other instanceof RetriableXaResource wrapper ? wrapper.driver : other);
    }

    @Override
    public int getTransactionTimeout() throws XAException {
        return driver.getTransactionTimeout();
    }

    @Override
    public boolean setTransactionTimeout(int seconds) throws XAException {
        return driver.setTransactionTimeout(seconds);
    }
}
