package io.reprise.broker.ra.server;

import com.arjuna.ats.arjuna.AtomicAction;
import com.arjuna.ats.internal.jta.resources.arjunacore.XAResourceRecord;
import com.arjuna.ats.jta.xa.XidImple;
import io.reprise.broker.model.publish.BranchId;
import java.lang.reflect.Proxy;
import javax.transaction.xa.XAException;
import javax.transaction.xa.XAResource;
import javax.transaction.xa.Xid;

/** Adds branches that prepare and then fail to commit, so that Narayana leaves a record. */
public final class FailingBranches {
    private FailingBranches() {}

    public static LoggedTransaction.Participant enlist(AtomicAction transaction, String name, int errorCode) {
        return enlist(transaction, "Database", name, errorCode);
    }

    public static LoggedTransaction.Participant enlist(
            AtomicAction transaction, String product, String name, int errorCode) {
        Xid xid = new XidImple(transaction.get_uid(), true, 0);
        XAResource failing = (XAResource) Proxy.newProxyInstance(
                XAResource.class.getClassLoader(),
                new Class<?>[] {XAResource.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "prepare" -> XAResource.XA_OK;
                    case "toString" -> name;
                    default -> throw new XAException(errorCode);
                });
        XAResourceRecord record = new XAResourceRecord(null, new NamedResource(failing, name), xid, null);
        record.setProductName(product);
        record.setJndiName(name);
        transaction.add(record);
        return new LoggedTransaction.Participant(BranchId.of(xid), product, "", name);
    }
}
