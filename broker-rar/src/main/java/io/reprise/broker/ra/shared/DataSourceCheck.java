package io.reprise.broker.ra.shared;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.work.Uninterruptibly;
import io.reprise.broker.ra.environment.AdapterEnvironment;
import io.reprise.broker.ra.shared.SlotStatements.Proof;
import io.reprise.broker.ra.shared.SlotStatements.UnusableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/**
 * Tests in the background that a datasource reaches the broker's database. While the test fails, an alarm is raised and the test is
 * repeated. Thread-safe.
 */
final class DataSourceCheck {
    private static final System.Logger LOG = SafeLogger.of(SharedDataSource.class);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);
    private static final Duration VPN_RETRY_INTERVAL = Duration.ofMillis(250);
    private static final Duration FIRST_RESULT_WAIT = Duration.ofSeconds(10);

    /** A failover or a conflict on Galera can fail one attempt. */
    private static final int ATTEMPTS = 3;

    interface Test {
        /** @throws BrokerException if the VPN is unavailable, which says nothing about the datasource */
        Proof run(VpnSpi vpn) throws UnusableException;
    }

    private final String jndiName;
    private final String vpnName;
    private final boolean anyVpn;
    private final String user;
    private final AdapterEnvironment environment;
    private final Test test;
    private final CountDownLatch firstResult = new CountDownLatch(1);
    private volatile @Nullable Proof lastProof;
    private volatile String failure = "";
    private volatile boolean waitsForVpn = true;
    private volatile Runnable onFailure = () -> {};
    private @Nullable Alarms alarms;
    private boolean testing;
    private boolean stopped;

    /**
     * @param vpnName the VPN that is tried first, and has the alarm
     * @param anyVpn whether another VPN may take its place, as all have the same procedure
     * @param user the subject of the alarm
     */
    DataSourceCheck(
            String jndiName, String vpnName, boolean anyVpn, String user, AdapterEnvironment environment, Test test) {
        this.jndiName = jndiName;
        this.vpnName = vpnName;
        this.anyVpn = anyVpn;
        this.user = user;
        this.environment = environment;
        this.test = test;
    }

    /** @param failureListener runs after each failure, without a lock */
    void start(Runnable failureListener) {
        onFailure = failureListener;
        environment.engine().whenAvailable(shared -> {
            synchronized (this) {
                alarms = shared.alarms();
            }
            beginTest();
        });
    }

    synchronized void stop() {
        stopped = true;
        clear(AlarmCode.SHARED_DATASOURCE_UNUSABLE);
        clear(AlarmCode.SHARED_DATASOURCE_UNVALIDATED);
        firstResult.countDown();
    }

    /** Returns the result of the last test that passed, even if a later one has failed. */
    @Nullable
    Proof lastProof() {
        return lastProof;
    }

    /** Returns why the datasource is unusable; empty unless the latest test has failed. */
    String failure() {
        return failure;
    }

    boolean hasResult() {
        return !failure.isEmpty() || lastProof != null;
    }

    /** A test that takes too long has failed, unless no VPN could take part in it. Returns {@link #hasResult}. */
    boolean awaitResult() {
        if (!hasResult() && !Uninterruptibly.await(firstResult::await, FIRST_RESULT_WAIT.toNanos())) {
            synchronized (this) {
                if (!hasResult() && !waitsForVpn) {
                    recordFailure("its test has not finished after " + FIRST_RESULT_WAIT.toSeconds() + " s");
                }
            }
        }
        return hasResult();
    }

    /** Does nothing while a test is running. */
    void beginTest() {
        synchronized (this) {
            if (testing || stopped) {
                return;
            }
            testing = true;
        }
        environment.applicationThreads().forDataSource(jndiName).execute(this::runTest);
    }

    private void runTest() {
        Duration retry = RETRY_INTERVAL;
        try {
            if (passWithAnyVpn()) {
                return;
            }
            retry = VPN_RETRY_INTERVAL;
        } catch (BrokerException brokerUnavailable) {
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

    /** Returns false if no VPN is available. */
    private boolean passWithAnyVpn() throws UnusableException {
        BrokerSpi broker = environment.engine().broker();
        List<String> names = new ArrayList<>(anyVpn ? broker.vpnNames() : List.of(vpnName));
        // In a cluster, a lease of the others would wait for their owner.
        List<String> started =
                names.stream().filter(name -> hasStarted(broker, name)).toList();
        names.sort(Comparator.comparing((String name) -> !started.contains(name))
                .thenComparing(name -> !name.equals(vpnName)));
        for (String name : names) {
            try {
                waitsForVpn = !started.contains(name);
                passed(proveRepeatedly(broker.vpn(name)));
                return true;
            } catch (BrokerException vpnUnavailable) {
                waitsForVpn = true;
            }
        }
        return false;
    }

    private static boolean hasStarted(BrokerSpi broker, String name) {
        try {
            broker.requireStarted(name);
            return true;
        } catch (BrokerException e) {
            return false;
        }
    }

    private Proof proveRepeatedly(VpnSpi vpn) throws UnusableException {
        for (int attempt = failure.isEmpty() ? 1 : ATTEMPTS; ; attempt++) {
            try {
                return test.run(vpn);
            } catch (UnusableException e) {
                if (attempt == ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private synchronized void passed(Proof proof) {
        if (lastProof == null || !failure.isEmpty()) {
            LOG.log(
                    System.Logger.Level.INFO,
                    proof.xa()
                            ? "{0}: {1} is an XA datasource, so only beans commit in one database transaction; senders keep their two-phase commit"
                            : "{0}: transactions that use {1} commit in one database transaction",
                    user,
                    jndiName);
        }
        lastProof = proof;
        failure = "";
        testing = false;
        clear(AlarmCode.SHARED_DATASOURCE_UNUSABLE);
        if (proof.missingValidation().isEmpty()) {
            clear(AlarmCode.SHARED_DATASOURCE_UNVALIDATED);
        } else {
            raise(
                    AlarmCode.SHARED_DATASOURCE_UNVALIDATED,
                    jndiName + " does not validate its connections. Set " + proof.missingValidation());
        }
        firstResult.countDown();
    }

    /** Makes the datasource unusable until a test passes. */
    void failed(String reason) {
        recordFailure(reason);
        onFailure.run();
    }

    private synchronized void recordFailure(String reason) {
        failure = "Cannot share transactions with " + jndiName + ": " + reason;
        raise(AlarmCode.SHARED_DATASOURCE_UNUSABLE, failure);
        firstResult.countDown();
    }

    private void raise(AlarmCode code, String detail) {
        if (alarms != null && !stopped) {
            alarms.raise(code, vpnName, user, detail, environment.clock().instant());
        }
    }

    private void clear(AlarmCode code) {
        if (alarms != null) {
            alarms.clear(code, vpnName, user, environment.clock().instant());
        }
    }
}
