package io.reprise.broker.ra.shared;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.ra.xa.CommitRecord;
import jakarta.transaction.Transaction;

/** A transaction's record in Narayana's object store. Uses reflection, because the server does not export Narayana to deployments. */
public final class NarayanaRecord implements CommitRecord {
    private static final System.Logger LOG = SafeLogger.of(NarayanaRecord.class);

    /** An imported transaction has a subclass, and its record belongs to another coordinator. */
    private static final String LOCAL_TRANSACTION =
            "com.arjuna.ats.internal.jta.transaction.arjunacore.TransactionImple";

    private static final String STORE_PACKAGE = "com.arjuna.ats.arjuna.objectstore.";
    private static final String RECORD_TYPE = "/StateManager/BasicAction/TwoPhaseCoordinator/AtomicAction";

    /** {@code StateStatus.OS_UNKNOWN} */
    private static final Integer ABSENT = -1;

    private final Object transaction;

    /** @param transaction one in which a branch and the shared datasource are enlisted */
    public NarayanaRecord(Transaction transaction) {
        this.transaction = EnlistedResources.provided(transaction);
    }

    /** Reads the store only if a resource has failed. */
    @Override
    public boolean awaitsSlot() {
        try {
            return transaction.getClass().getName().equals(LOCAL_TRANSACTION)
                    && EnlistedResources.anyFailed(transaction)
                    && EnlistedResources.count(transaction) == 2
                    && exists();
        } catch (ReflectiveOperationException e) {
            LOG.log(System.Logger.Level.WARNING, "Cannot read the log record of " + transaction, e);
            return false;
        }
    }

    @Override
    public boolean delete() {
        try {
            callStore("remove_committed");
            return !exists();
        } catch (ReflectiveOperationException e) {
            LOG.log(System.Logger.Level.WARNING, "Cannot delete the log record of " + transaction, e);
            return false;
        }
    }

    private boolean exists() throws ReflectiveOperationException {
        return !ABSENT.equals(callStore("currentState"));
    }

    private Object callStore(String method) throws ReflectiveOperationException {
        ClassLoader narayana = transaction.getClass().getClassLoader();
        Object id = transaction.getClass().getMethod("get_uid").invoke(transaction);
        Object store = Class.forName(STORE_PACKAGE + "StoreManager", true, narayana)
                .getMethod("getRecoveryStore")
                .invoke(null);
        return Class.forName(STORE_PACKAGE + "RecoveryStore", true, narayana)
                .getMethod(method, id.getClass(), String.class)
                .invoke(store, id, RECORD_TYPE);
    }
}
