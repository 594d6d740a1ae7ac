package io.reprise.broker.engine.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.commit.CommitCounters;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.fixture.LogLines;
import io.reprise.broker.engine.fixture.ManualScheduler;
import io.reprise.broker.engine.fixture.ScriptedStore;
import io.reprise.broker.engine.fixture.SettableClock;
import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A script that has waited for readiness can create a queue, which needs the VPN's dead message queue. */
class FirstOpeningTest {
    private final SettableClock clock = new SettableClock();
    private final ManualScheduler tasks = new ManualScheduler();
    private final ScriptedStore.Script script = new ScriptedStore.Script();
    private final VpnSupervisor supervisor = new VpnSupervisor(
            "default",
            this::openStore,
            new OwnedVpn.EngineContext(
                    new EngineThreads(Thread::new, tasks, tasks, clock),
                    TestSettings.defaults("test").build(),
                    clock,
                    new FeatureHost(name -> this.supervisor)),
            new CommitCounters(),
            (nanos, operations, messages, bytes) -> {});
    private Runnable beforeOpening = () -> {};

    @AfterEach
    void stop() {
        supervisor.stop(TestVpn.SOON);
        tasks.shutdownNow();
    }

    @Test
    void aNewVpnIsHealthyAndServedOnlyOnceItsBuiltInObjectsAreStored() {
        List<Boolean> healthyAtEachCommit = new CopyOnWriteArrayList<>();
        script.interceptAppends((entry, append) -> {
            healthyAtEachCommit.add(isHealthy() || supervisor.epochOrNull() != null);
            return append.get();
        });

        supervisor.openNow();

        assertThat(healthyAtEachCommit).containsOnly(false);
        assertThat(isHealthy()).isTrue();
    }

    @Test
    void anOpeningThatAStopInterruptsIsNoError() {
        beforeOpening = () -> {
            supervisor.stop(Duration.ZERO);
            throw new BrokerException(ErrorCode.DATABASE_UNAVAILABLE, "The pool has been closed");
        };

        try (LogLines log = new LogLines(VpnSupervisor.class)) {
            supervisor.scheduleOpen(0);
            supervisor.awaitFirstAttempt(TestVpn.SOON);

            assertThat(log.levels()).doesNotContain(Level.SEVERE);
        }
        assertThat(supervisor.detail()).isEqualTo("stopped");
    }

    private ScriptedStore openStore() {
        beforeOpening.run();
        return new ScriptedStore(InMemoryVpnStore.create("default", clock), script);
    }

    private boolean isHealthy() {
        return supervisor.health(Duration.ofHours(1)).up();
    }
}
