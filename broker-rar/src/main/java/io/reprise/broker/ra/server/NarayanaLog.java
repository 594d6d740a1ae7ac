package io.reprise.broker.ra.server;

import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.management.ServerHooks;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * Looks records up in Narayana's object store, by reflection because the server does not export Narayana to deployments. The management
 * model's {@code probe} would disturb an operator [WILDFLY.md 51]. Thread-safe.
 */
public record NarayanaLog(Callable<ClassLoader> narayana) {
    public static final NarayanaLog OF_SERVER = new NarayanaLog(() -> ServerServices.classLoader("org.jboss.jts"));

    private static final System.Logger LOG = SafeLogger.of(NarayanaLog.class);
    private static final String PACKAGE = "com.arjuna.ats.arjuna.";
    private static final String LOG_STORE = "/subsystem=transactions/log-store=log-store";
    private static final String END_OF_LIST = "0:0:0:0:0";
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
        return !ABSENT.equals(
                store().call("currentState", uid(record), RECORD_TYPE).value());
    }

    /** Like {@link #contains}, but false also for a file that was deleted by hand, which the store still has in its cache. */
    public boolean canOpen(String record) throws Exception {
        return lookUp(record)
                && store().call("read_committed", uid(record), RECORD_TYPE).value() != null;
    }

    /** Returns the ids of the records whose transactions are left to recovery. It can miss one that is just being rewritten. */
    public List<String> leftToRecovery() throws Exception {
        List<String> records = new ArrayList<>();
        for (String record : idsOf(RECORD_TYPE)) {
            if (!isRunning(record) && lookUp(record)) {
                records.add(record);
            }
        }
        return records;
    }

    List<String> idsOf(String type) throws Exception {
        Object uids = load("state.InputObjectState").type().getConstructor().newInstance();
        if (!store().call("allObjUids", type, uids).isTrue()) {
            throw new IOException("Cannot list the transaction log");
        }
        ServerClass reader = uidReader();
        List<String> ids = new ArrayList<>();
        while (true) {
            String id = reader.call("unpackFrom", uids).text();
            if (id.equals(END_OF_LIST)) {
                return ids;
            }
            ids.add(id);
        }
    }

    /** Returns empty if the record is gone, damaged or just being rewritten. */
    public Optional<LoggedTransaction> read(String record) {
        try {
            ServerObject state = store().call("read_committed", uid(record), RECORD_TYPE);
            return Optional.of(
                    LoggedTransaction.decode(record, state.call("buffer").as(byte[].class)));
        } catch (Exception e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot read the transaction record " + record, e);
            return Optional.empty();
        }
    }

    public void delete(String record) throws Exception {
        store().call("remove_committed", uid(record), RECORD_TYPE);
    }

    /** Returns how an operator deletes a record. */
    public static String deleteCommand(String record) {
        return "jboss-cli.sh --connect --commands='" + LOG_STORE + ":probe," + LOG_STORE + "/transactions="
                + record.replace(":", "\\:") + ":delete'";
    }

    /** Returns whether a thread of this server has yet to complete the transaction, which need not have a record. */
    public boolean isRunning(String record) throws Exception {
        return load("coordinator.ActionManager")
                        .call("manager")
                        .call("get", uid(record))
                        .value()
                != null;
    }

    ServerObject store() throws Exception {
        return load("objectstore.StoreManager").call("getRecoveryStore");
    }

    Object uid(String record) throws Exception {
        return load("common.Uid").type().getConstructor(String.class).newInstance(record);
    }

    public String nodeIdentifier() throws Exception {
        return load("coordinator.TxControl").call("getXANodeName").text();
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

    /** Does not touch the store, which may be a database that is down. */
    public boolean isSupported() {
        return ServerHooks.failureOf(this::probeClasses).isEmpty();
    }

    private void probeClasses() throws Exception {
        isRunning(END_OF_LIST);
        nodeIdentifier();
        uidReader().requireMethods("unpackFrom");
        load("objectstore.RecoveryStore")
                .requireMethods("allObjUids", "read_committed", "write_committed", "remove_committed");
        new NarayanaRecovery(narayana).probe();
    }

    private ServerClass uidReader() throws Exception {
        return new ServerClass(narayana.call().loadClass("com.arjuna.ats.internal.arjuna.common.UidHelper"));
    }

    void probe() throws Exception {
        lookUp("0:0:0:0:1");
        probeClasses();
        leftToRecovery();
        recoveryPeriod();
        preparesAsynchronously();
    }

    ServerClass load(String name) throws Exception {
        return new ServerClass(narayana.call().loadClass(PACKAGE + name));
    }
}
