package io.reprise.broker.ra.server;

import java.lang.reflect.Constructor;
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
        recordConstructor();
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
