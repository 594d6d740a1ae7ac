package io.reprise.broker.engine.vpn;

import static io.reprise.broker.model.testing.Waits.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.commit.CommitCounters;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.fixture.ManualScheduler;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Standing by for many VPNs that other brokers own must leave threads for the VPNs that this broker serves [LOG.md L10]. */
class L10SeveralStandbysTest {

    private final ManualScheduler scheduler = new ManualScheduler();
    private final OwnedVpn.EngineContext context = new OwnedVpn.EngineContext(
            new EngineThreads(Thread::new, scheduler, scheduler),
            EngineSettings.defaults("test"),
            InstantSource.system(),
            new FeatureHost(name -> {
                throw VpnSupervisor.notFound(name);
            }));
    private final CountDownLatch ownersStopped = new CountDownLatch(1);
    private final AtomicInteger openAttempts = new AtomicInteger();
    private final AtomicInteger waiting = new AtomicInteger();
    private final AtomicInteger maxWaiting = new AtomicInteger();

    @AfterEach
    void tearDown() {
        ownersStopped.countDown();
        scheduler.shutdownNow();
    }

    @Test
    void onlyOneTakeoverAttemptAtATimeWaitsForAnOwner() throws Exception {
        scheduler.holdRetries();
        for (int i = 0; i < 3; i++) {
            standby("vpn" + i).tryOpen();
        }
        FutureTask<Duration> first = new FutureTask<>(scheduler::runNextRetry);
        scheduler.execute(first);
        Awaitility.await().atMost(SOON).until(() -> waiting.get() == 1);

        scheduler.runNextRetry();
        scheduler.runNextRetry();
        assertThat(openAttempts).as("the other two are postponed").hasValue(4);

        ownersStopped.countDown();
        first.get();
        scheduler.runNextRetry();
        scheduler.runNextRetry();
        assertThat(openAttempts).hasValue(6);
        assertThat(maxWaiting).hasValue(1);
    }

    private VpnSupervisor standby(String vpn) {
        AtomicInteger attemptsOfThisVpn = new AtomicInteger();
        return new VpnSupervisor(
                vpn,
                () -> attemptOpen(vpn, attemptsOfThisVpn.incrementAndGet()),
                context,
                new CommitCounters(),
                (nanos, operations, messages, bytes) -> {});
    }

    private VpnStore attemptOpen(String vpn, int attempt) {
        openAttempts.incrementAndGet();
        if (attempt > 1) {
            maxWaiting.accumulateAndGet(waiting.incrementAndGet(), Math::max);
            awaitOwner();
            waiting.decrementAndGet();
        }
        throw new BrokerException(ErrorCode.LIVE_OWNER_EXISTS, "VPN '" + vpn + "' is owned");
    }

    private void awaitOwner() {
        try {
            ownersStopped.await(SOON.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
