package io.reprise.broker.ra.shared;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.work.Uninterruptibly;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.shared.SlotStatements.Proof;
import io.reprise.broker.ra.shared.SlotStatements.UnusableException;
import io.reprise.broker.ra.xa.SlotWriter;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The datasource that a bean or the server's configuration names as shared. It is used only after a test has proven that it reaches the
 * broker's database. Until then an alarm is raised, the test is repeated, and transactions complete through XA. Thread-safe.
 */
public final class SharedDataSource implements SlotWriter {
    /** Names the datasource for senders, and for the beans that name none. */
    public static final String PROPERTY = "reprise.sharedDataSource";

    /** Stands for no datasource. */
    public static final String NONE = "none";

    private static final System.Logger LOG = SafeLogger.of(SharedDataSource.class);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);
    private static final Duration VPN_RETRY_INTERVAL = Duration.ofMillis(250);
    private static final Duration FIRST_TEST_WAIT = Duration.ofSeconds(10);

    /** A failover or a conflict on Galera can fail one attempt. */
    private static final int ATTEMPTS = 3;

    /** ER_NO_SUCH_USER */
    private static final int NO_SUCH_DEFINER = 1449;

    private final String jndiName;
    private final Callable<Object> lookup;
    private final String vpnName;
    private final String user;
    private final AdapterEnvironment environment;
    private final CountDownLatch tested = new CountDownLatch(1);

    /** The name of the datasource among a transaction's resources; null unless the latest test has passed. */
    private volatile @Nullable String proven;

    private volatile @Nullable DataSource lastFound;
    private @Nullable Alarms alarms;
    private boolean testing;
    private boolean stopped;

    /**
     * @param vpnName the VPN that takes part in the test, and has the alarm
     * @param user the subject of the alarm
     */
    public SharedDataSource(
            String jndiName, Callable<Object> lookup, String vpnName, String user, AdapterEnvironment environment) {
        this.jndiName = jndiName;
        this.lookup = lookup;
        this.vpnName = vpnName;
        this.user = user;
        this.environment = environment;
    }

    /** Returns the JNDI name that applies, given that of an activation property. */
    public static Optional<String> name(Optional<String> ofActivation) {
        return Optional.of(ofActivation
                        .orElseGet(() -> System.getProperty(PROPERTY, ""))
                        .strip())
                .filter(name -> !name.isEmpty() && !name.equalsIgnoreCase(NONE));
    }

    /** Tests the datasource in the background. */
    public void start() {
        environment.engine().whenAvailable(shared -> {
            synchronized (this) {
                alarms = shared.alarms();
            }
            beginTest();
        });
    }

    /** Ends the tests. Running transactions still complete. */
    public synchronized void stop() {
        stopped = true;
        clearAlarm();
        tested.countDown();
    }

    private void beginTest() {
        synchronized (this) {
            if (testing || stopped) {
                return;
            }
            testing = true;
        }
        environment.executor().execute(this::test);
    }

    private void test() {
        Duration retry = RETRY_INTERVAL;
        try {
            passed(proveRepeatedly());
            return;
        } catch (BrokerException vpnUnavailable) {
            retry = VPN_RETRY_INTERVAL;
        } catch (UnusableException | RuntimeException e) {
            failed(e instanceof RuntimeException ? e.toString() : String.valueOf(e.getMessage()));
        }
        synchronized (this) {
            testing = false;
            if (!stopped) {
                environment.executor().schedule(retry, this::beginTest);
            }
        }
    }

    private Proof proveRepeatedly() throws UnusableException {
        DataSource dataSource = lookUp();
        for (int attempt = tested.getCount() == 0 && proven == null ? ATTEMPTS : 1; ; attempt++) {
            try {
                return SlotStatements.prove(
                        dataSource, environment.engine().vpn(vpnName).vpn(), environment.transactions());
            } catch (UnusableException e) {
                if (attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private DataSource lookUp() throws UnusableException {
        Object bound;
        try {
            bound = lookup.call();
        } catch (Exception e) {
            throw new UnusableException("nothing is bound to that name", e);
        }
        if (bound instanceof DataSource dataSource) {
            lastFound = dataSource;
            return dataSource;
        }
        throw new UnusableException(
                "it is not a datasource, but a " + bound.getClass().getName(), null);
    }

    private synchronized void passed(Proof proof) {
        if (proven == null) {
            LOG.log(
                    System.Logger.Level.INFO,
                    proof.xa()
                            ? "{0}: {1} is an XA datasource, so only beans commit in one database transaction; senders keep their two-phase commit"
                            : "{0}: transactions that use {1} commit in one database transaction",
                    user,
                    jndiName);
        }
        proven = proof.resourceName();
        testing = false;
        clearAlarm();
        tested.countDown();
    }

    private synchronized void failed(String reason) {
        proven = null;
        if (alarms != null && !stopped) {
            String detail = "Cannot share transactions with " + jndiName + ": " + reason;
            alarms.raise(
                    AlarmCode.SHARED_DATASOURCE_UNUSABLE,
                    vpnName,
                    user,
                    detail,
                    environment.clock().instant());
        }
        tested.countDown();
    }

    private void clearAlarm() {
        if (alarms != null) {
            alarms.clear(
                    AlarmCode.SHARED_DATASOURCE_UNUSABLE,
                    vpnName,
                    user,
                    environment.clock().instant());
        }
    }

    /** The first transactions wait for the test, so that they have the same guarantee as later ones. */
    @Override
    public boolean register(Synchronization synchronization) {
        if (tested.getCount() > 0 && !Uninterruptibly.await(tested::await, FIRST_TEST_WAIT.toNanos())) {
            synchronized (this) {
                if (proven == null) {
                    failed("its test has not finished after " + FIRST_TEST_WAIT.toSeconds() + " s");
                }
            }
        }
        return proven != null && environment.transactions().register(synchronization);
    }

    @Override
    public boolean isEnlisted() {
        String current = proven;
        return current != null
                && environment.transactions().isActive()
                && EnlistedResources.names(transaction()).contains(current);
    }

    @Override
    public boolean reportsInterruptedCommit() {
        String current = proven;
        return current != null && EnlistedResources.isNonXa(transaction(), current);
    }

    @Override
    public BooleanSupplier commitInterruption() {
        return EnlistedResources.commitInterruption(transaction());
    }

    private Transaction transaction() {
        try {
            return Objects.requireNonNull(environment.transactions().manager()).getTransaction();
        } catch (SystemException e) {
            throw new IllegalStateException("Cannot read the thread's transaction", e);
        }
    }

    @Override
    public void leaseRefused(BrokerException refusal) {
        if (refusal.code() == ErrorCode.NOT_SUPPORTED) {
            beginTest();
        }
    }

    @Override
    public void write(SlotLease lease) {
        try (Connection connection = connect()) {
            if (!SlotStatements.write(connection, lease)) {
                throw new BrokerException(
                        ErrorCode.NOT_STORED,
                        "Nothing was committed: the slot was withdrawn after a failover or a long pause");
            }
        } catch (SQLException | UnusableException e) {
            if (!(e instanceof SQLException failure) || isRefusal(failure)) {
                beginTest();
            }
            throw new BrokerException(
                    ErrorCode.NOT_STORED,
                    "Nothing was committed: cannot write the slot through " + jndiName + ": " + e.getMessage(),
                    e);
        }
    }

    /** Looks the datasource up again only after a failure, because the server may have restarted it. */
    private Connection connect() throws SQLException, UnusableException {
        DataSource known = Objects.requireNonNull(lastFound);
        try {
            return known.getConnection();
        } catch (SQLException e) {
            DataSource current = lookUp();
            if (current.equals(known)) {
                throw e;
            }
            return current.getConnection();
        }
    }

    /** Whether a right, the procedure or its definer is missing. An outage or a conflict must not give up the guarantee. */
    private static boolean isRefusal(SQLException failure) {
        String state = failure.getSQLState();
        return (state != null && state.startsWith("42")) || failure.getErrorCode() == NO_SUCH_DEFINER;
    }
}
