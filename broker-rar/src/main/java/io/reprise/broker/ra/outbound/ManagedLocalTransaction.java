package io.reprise.broker.ra.outbound;

import io.reprise.broker.ra.xa.LocalXid;
import io.reprise.broker.ra.xa.VpnXaResource;
import jakarta.resource.spi.LocalTransaction;
import jakarta.resource.spi.LocalTransactionException;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import org.jspecify.annotations.Nullable;

/** A local transaction that the container runs [JCA 2.1 §7.7], as an XA branch that commits in one phase. */
final class ManagedLocalTransaction implements LocalTransaction {
    private final VpnXaResource resource;
    private @Nullable LocalXid xid;

    ManagedLocalTransaction(VpnXaResource resource) {
        this.resource = resource;
    }

    @Override
    public synchronized void begin() throws LocalTransactionException {
        if (xid != null) {
            throw new LocalTransactionException("a local transaction is running");
        }
        LocalXid newXid = LocalXid.next();
        run(() -> resource.start(newXid, XAResource.TMNOFLAGS));
        xid = newXid;
    }

    @Override
    public void commit() throws LocalTransactionException {
        LocalXid endedXid = end();
        run(() -> {
            resource.end(endedXid, XAResource.TMSUCCESS);
            resource.commit(endedXid, true);
        });
    }

    @Override
    public void rollback() throws LocalTransactionException {
        LocalXid endedXid = end();
        run(() -> {
            resource.end(endedXid, XAResource.TMFAIL);
            resource.rollback(endedXid);
        });
    }

    private synchronized LocalXid end() throws LocalTransactionException {
        LocalXid endedXid = xid;
        if (endedXid == null) {
            throw new LocalTransactionException("no local transaction is running");
        }
        xid = null;
        return endedXid;
    }

    private static void run(Step step) throws LocalTransactionException {
        try {
            step.run();
        } catch (XAException e) {
            throw new LocalTransactionException(e.getMessage(), e);
        }
    }

    private interface Step {
        void run() throws XAException;
    }
}
