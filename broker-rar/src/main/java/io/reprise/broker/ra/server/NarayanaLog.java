package io.reprise.broker.ra.server;

import io.reprise.broker.model.logging.SafeLogger;
import java.time.Duration;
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
            return lookUp(record);
        } catch (Exception e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot read the transaction log", e);
            return true;
        }
    }

    private boolean lookUp(String record) throws Exception {
        Object uid = load("common.Uid").type().getConstructor(String.class).newInstance(record);
        return !ABSENT.equals(load("objectstore.StoreManager")
                .call("getRecoveryStore")
                .call("currentState", uid, RECORD_TYPE)
                .value());
    }

    /** Returns the time between two recovery scans. */
    public Duration recoveryPeriod() throws Exception {
        return Duration.ofSeconds(load("common.recoveryPropertyManager")
                .call("getRecoveryEnvironmentBean")
                .call("getPeriodicRecoveryPeriod")
                .as(Integer.class));
    }

    /** Returns whether a transaction's resources prepare at the same time, on threads of their own. */
    public boolean preparesAsynchronously() throws Exception {
        return load("coordinator.TxControl").call("getAsyncPrepare").as(Boolean.class);
    }

    void probe() throws Exception {
        lookUp("0:0:0:0:1");
        recoveryPeriod();
        preparesAsynchronously();
    }

    private ServerClass load(String name) throws Exception {
        return new ServerClass(narayana.call().loadClass(PACKAGE + name));
    }
}
