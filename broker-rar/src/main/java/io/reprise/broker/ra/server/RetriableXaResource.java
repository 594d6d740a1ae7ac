package io.reprise.broker.ra.server;

import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * Reports a driver's failure that has no error code as {@code XAER_RMFAIL}, so that recovery completes the branch. Narayana would otherwise
 * record a heuristic outcome, and leave the branch's rows locked [WILDFLY.md 59].
 */
record RetriableXaResource(XAResource driver, SwitchoverGuard guard) implements XAResource {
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
        try {
            return guard.prepare(xid);
        } catch (XAException e) {
            throw withCode(e);
        }
    }

    /** A one-phase commit leaves nothing prepared that recovery could complete [WILDFLY.md 49]. */
    @Override
    public void commit(Xid xid, boolean onePhase) throws XAException {
        try {
            guard.commit(xid, onePhase);
        } catch (XAException e) {
            throw onePhase ? e : withCode(e);
        }
    }

    private static XAException withCode(XAException failure) {
        if (failure.errorCode == XA_OK) {
            failure.errorCode = XAException.XAER_RMFAIL;
        }
        return failure;
    }

    @Override
    public void start(Xid xid, int flags) throws XAException {
        driver.start(xid, flags);
    }

    @Override
    public void rollback(Xid xid) throws XAException {
        guard.rollback(xid);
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
