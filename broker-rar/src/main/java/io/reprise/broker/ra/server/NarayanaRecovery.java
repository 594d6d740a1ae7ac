package io.reprise.broker.ra.server;

import io.reprise.broker.model.publish.BranchId;
import java.lang.reflect.Constructor;
import java.util.List;
import java.util.concurrent.Callable;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/**
 * Reaches a prepared branch as Narayana's recovery does, on the recovery connection of its datasource [WILDFLY.md 69]. A pooled connection
 * would not do, because all of them may wait for that branch's locks. Call it only on the thread of a recovery scan.
 */
public record NarayanaRecovery(Callable<ClassLoader> narayana) {
    private static final String MODULE = "com.arjuna.ats.internal.jta.recovery.arjunacore.XARecoveryModule";
    private static final String RECORD = "com.arjuna.ats.internal.jta.resources.arjunacore.XAResourceRecord";
    private static final String TRANSACTION = "com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionImple";

    /** {@code ObjectType.ANDPERSISTENT} */
    private static final int PERSISTENT = 1;

    /**
     * Commits a branch if its database lists it, and returns whether it did.
     *
     * @throws XAException if the database did not answer, or refused
     */
    public boolean commitIfListed(Xid xid, String jndiName) throws Exception {
        ServerObject module = load(MODULE).call("getRegisteredXARecoveryModule");
        Object wanted = recordConstructor().newInstance(null, null, xid, null);
        synchronized (module.as(Object.class)) {
            // The first call may answer from an old scan. It removes the branch from there, so that the second scans
            // again.
            if (module.call("getNewXAResource", wanted).value() != null
                    && module.call("getNewXAResource", wanted).value() instanceof XAResource resource) {
                resource.commit(xid, false);
                return true;
            }
            if (!module.call("getContactedJndiNames").values().contains(jndiName)) {
                throw new XAException("XA recovery cannot reach it");
            }
            return false;
        }
    }

    void probe() throws Exception {
        load(MODULE).requireMethods("getRegisteredXARecoveryModule", "getNewXAResource", "getContactedJndiNames");
        probeDecoding();
    }

    /** A decision would be lost in silence if {@link LoggedTransaction} overlooked its keeper, so this lets Narayana encode a participant. */
    private void probeDecoding() throws Exception {
        var written = new LoggedTransaction.Participant(
                new BranchId(LoggedTransaction.XID_FORMAT, new byte[] {1, 2}, new byte[] {3}),
                "product",
                "version",
                "name");
        Object xid = load("com.arjuna.ats.jta.xa.XidImple")
                .type()
                .getConstructor(Xid.class)
                .newInstance(written.xid());
        ServerObject record = new ServerObject(recordConstructor().newInstance(null, null, xid, null));
        record.call("setProductName", written.product());
        record.call("setProductVersion", written.productVersion());
        record.call("setJndiName", written.jndiName());
        Object state = load("com.arjuna.ats.arjuna.state.OutputObjectState")
                .type()
                .getConstructor()
                .newInstance();
        record.call("save_state", state, PERSISTENT);
        byte[] bytes = new ServerObject(state).call("buffer").as(byte[].class);
        if (!LoggedTransaction.decode("", bytes).participants().equals(List.of(written))) {
            throw new IllegalStateException("The transaction log has an unknown format");
        }
    }

    private Constructor<?> recordConstructor() throws Exception {
        return load(RECORD)
                .type()
                .getConstructor(load(TRANSACTION).type(), XAResource.class, Xid.class, Object[].class);
    }

    private ServerClass load(String name) throws Exception {
        return new ServerClass(narayana.call().loadClass(name));
    }
}
