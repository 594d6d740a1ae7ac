package io.reprise.broker.ra.server;

import io.reprise.broker.model.logging.SafeLogger;
import java.util.concurrent.Callable;

/**
 * Looks records up in Narayana's object store, by reflection because the server does not export Narayana to deployments. The management
 * model's {@code probe} would disturb an operator [WILDFLY.md 51]. Thread-safe.
 */
public record NarayanaLog(Callable<ClassLoader> narayana) {
    public static final NarayanaLog OF_SERVER = new NarayanaLog(() -> ServerServices.classLoader("org.jboss.jts"));

    private static final System.Logger LOG = SafeLogger.of(NarayanaLog.class);
    private static final String PACKAGE = "com.arjuna.ats.arjuna.";
    private static final String RECORD_TYPE = "/StateManager/BasicAction/TwoPhaseCoordinator/AtomicAction";

    /** {@code StateStatus.OS_UNKNOWN} */
    private static final Integer ABSENT = -1;

    /** If the log cannot be read, the record is assumed to exist. */
    public boolean contains(String record) {
        try {
            ClassLoader classes = narayana.call();
            Class<?> uid = classes.loadClass(PACKAGE + "common.Uid");
            Object store = classes.loadClass(PACKAGE + "objectstore.StoreManager")
                    .getMethod("getRecoveryStore")
                    .invoke(null);
            return !ABSENT.equals(classes.loadClass(PACKAGE + "objectstore.RecoveryStore")
                    .getMethod("currentState", uid, String.class)
                    .invoke(store, uid.getConstructor(String.class).newInstance(record), RECORD_TYPE));
        } catch (Exception e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot read the transaction log", e);
            return true;
        }
    }
}
