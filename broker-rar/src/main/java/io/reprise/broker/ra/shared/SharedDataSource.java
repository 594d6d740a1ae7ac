package io.reprise.broker.ra.shared;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.server.ConnectionHook;
import io.reprise.broker.ra.server.ConnectionHook.State;
import io.reprise.broker.ra.server.EnlistedResources;
import io.reprise.broker.ra.shared.SlotStatements.Proof;
import io.reprise.broker.ra.shared.SlotStatements.UnusableException;
import io.reprise.broker.ra.xa.SlotWriter;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * The datasource that a bean or the server's configuration names as shared. It is used only after its {@link DataSourceCheck} has passed.
 * While that fails, transactions roll back, or complete through XA if the datasource is not required. Thread-safe.
 */
public final class SharedDataSource implements SlotWriter {
    private static final System.Logger LOG = SafeLogger.of(SharedDataSource.class);

    /** ER_NO_SUCH_USER */
    private static final int NO_SUCH_DEFINER = 1449;

    private final String jndiName;
    private final boolean required;
    private final Callable<Object> lookup;
    private final AdapterEnvironment environment;
    private final TransactionGuard guard;
    private final DataSourceCheck check;
    private final ConnectionFailures failures = new ConnectionFailures(this::lookUp);
    private volatile @Nullable DataSource lastFound;
    private volatile boolean firstTestAwaited;

    private SharedDataSource(
            SharingSettings settings,
            Callable<Object> lookup,
            String vpnName,
            @Nullable String bean,
            AdapterEnvironment environment) {
        this.jndiName = settings.jndiName();
        this.required = settings.required();
        this.lookup = lookup;
        this.environment = environment;
        this.guard = new TransactionGuard(environment.transactions(), bean == null, this::hasConnection);
        this.check = new DataSourceCheck(
                jndiName, vpnName, bean == null, Objects.requireNonNullElse(bean, "senders"), environment, this::prove);
    }

    /** Serves the connections of all VPNs. Its alarm is listed under the default VPN, like the server's other alarms. */
    public static SharedDataSource ofSenders(
            SharingSettings settings, Callable<Object> lookup, AdapterEnvironment environment) {
        return new SharedDataSource(settings, lookup, Broker.DEFAULT_VPN, null, environment);
    }

    public static SharedDataSource ofBean(
            SharingSettings settings,
            Callable<Object> lookup,
            String vpnName,
            String bean,
            AdapterEnvironment environment) {
        return new SharedDataSource(settings, lookup, vpnName, bean, environment);
    }

    /**
     * Tests the datasource in the background.
     *
     * @param onRefusal gets the {@link #refusal} whenever a required datasource is found unusable, on any thread
     */
    public void start(Consumer<String> onRefusal) {
        // The test waits for a VPN, and an application may begin a transaction before that.
        environment.executor().execute(this::watchIfBound);
        check.start(() -> refusal().ifPresent(onRefusal));
    }

    private void watchIfBound() {
        try {
            lookUp();
        } catch (UnusableException e) {
            LOG.log(System.Logger.Level.DEBUG, "Cannot watch " + jndiName + " yet", e);
        }
    }

    /** Ends the tests. Transactions that have used the datasource still complete. */
    public void stop() {
        check.stop();
        guard.close();
    }

    public SharingSettings settings() {
        return new SharingSettings(jndiName, required);
    }

    /** Returns the server's own name for the datasource, of which the configured name may be an alias. */
    public String resourceName() {
        return Optional.ofNullable(check.lastProof())
                .map(SlotStatements.Proof::resourceName)
                .orElse(jndiName);
    }

    /** Whether the datasource is required, and its latest test has not passed. */
    public boolean holdsUpDelivery() {
        return required && (!check.hasResult() || refusal().isPresent());
    }

    /** Returns why no transaction can commit, if the datasource is required and unusable. */
    public Optional<String> refusal() {
        return Optional.of(check.failure()).filter(failure -> required && !failure.isEmpty());
    }

    /** Called on a bean's thread before each of its transactions. */
    public void beforeDelivery() {
        Proof proof = check.lastProof();
        if (proof != null) {
            // A broken XA connection is discarded before the hook sees it, so a bean that hides the exception leaves no
            // evidence.
            failures.beforeDelivery(proof.xa() && !proof.missingValidation().isEmpty());
        }

        guard.hook().ifPresent(ConnectionHook::forgetConnection);
    }

    /**
     * Returns the outage that made the calling thread's delivery fail; empty for an ordinary failure. Call it after the transaction has ended.
     * It may wait for a connection.
     *
     * @param causes the failure, followed by its causes
     */
    public Optional<String> findOutage(List<Throwable> causes, long msgId) {
        State used = guard.hook().map(ConnectionHook::lastConnection).orElse(State.ABSENT);
        // A datasource that has never worked may be misconfigured, and must not stop a bean that does not use it.
        boolean suspected = check.lastProof() != null
                || ConnectionFailures.reportedBy(causes).orElse(false);
        return suspected && failures.isOutage(causes, used, msgId)
                ? Optional.of("the shared datasource " + jndiName + " had no working connection")
                : Optional.empty();
    }

    private Proof prove(VpnSpi vpn) throws UnusableException {
        try {
            return SlotStatements.prove(lookUp(), guard, vpn, environment.transactions());
        } catch (UnusableException e) {
            failures.test(); // so that the next attempt gets no broken connection

            throw e;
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
            guard.watch(dataSource);
            lastFound = dataSource;
            return dataSource;
        }
        throw new UnusableException(
                "it is not a datasource, but a " + bound.getClass().getName(), null);
    }

    /** The first transactions wait for the test here, before they can take the pool's last connection from it. */
    @Override
    public boolean register(Synchronization synchronization) {
        if (!firstTestAwaited) {
            check.awaitResult();
            firstTestAwaited = true;
        }
        boolean registered = !fallsBack() && environment.transactions().register(synchronization);
        if (registered) {
            guard.include();
        }
        return registered;
    }

    private boolean fallsBack() {
        return !required && !check.failure().isEmpty();
    }

    @Override
    public void requireCommitAllowed() {
        if (!check.awaitResult()) {
            throw new BrokerException(
                    ErrorCode.NOT_STORED,
                    "Nothing was committed: " + jndiName + " cannot be tested while no VPN is served");
        }
        refusal().ifPresent(reason -> {
            throw new BrokerException(
                    ErrorCode.NOT_STORED, "Nothing was committed, because sharedDataSourceRequired is true. " + reason);
        });
    }

    @Override
    public boolean isEnlisted() {
        return !fallsBack() && hasConnection();
    }

    private boolean hasConnection() {
        Proof proof = check.lastProof();
        return proof != null
                && environment.transactions().isActive()
                && EnlistedResources.names(transaction()).contains(proof.resourceName());
    }

    @Override
    public boolean reportsInterruptedCommit() {
        return !isXa();
    }

    private boolean isXa() {
        return !EnlistedResources.isNonXa(
                transaction(), Objects.requireNonNull(check.lastProof()).resourceName());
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
            testAgain(refusal);
        }
    }

    /** A bean that requires the datasource stops at once, so that its messages do not use up their attempts during the test. */
    private void testAgain(Exception cause) {
        if (required) {
            check.failed(String.valueOf(cause.getMessage()));
        }
        check.beginTest();
    }

    @Override
    public void write(SlotLease lease) {
        try (Connection connection = connect()) {
            if (!SlotStatements.write(connection, guard.nextCheck(isXa()), lease)) {
                throw new BrokerException(
                        ErrorCode.NOT_STORED,
                        "Nothing was committed: the slot was withdrawn after a failover or a long pause");
            }
        } catch (SQLException | UnusableException e) {
            if (e instanceof SQLException failure && TransactionCheck.reportsEndedTransaction(failure)) {
                throw endedEarly(failure);
            }
            if (!(e instanceof SQLException failure) || isRefusal(failure)) {
                testAgain(e);
            }
            throw new BrokerException(
                    ErrorCode.NOT_STORED,
                    "Nothing was committed: cannot write the slot through " + jndiName + ": " + e.getMessage(),
                    e);
        }
    }

    private BrokerException endedEarly(SQLException cause) {
        return new BrokerException(
                ErrorCode.NOT_STORED,
                "The database transaction on " + jndiName
                        + " ended before the commit, so the messages and all later statements are rolled back."
                        + " Either the application continued after a deadlock, error 1020 or a lost connection, which undid its earlier statements,"
                        + " or a statement such as TRUNCATE or CREATE TABLE committed them implicitly",
                cause);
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
