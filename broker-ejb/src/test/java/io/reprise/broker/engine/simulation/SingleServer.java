package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.store.InMemoryVpnCatalog;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.engine.vpn.EngineBroker;
import io.reprise.broker.engine.vpn.EngineInternals;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.HealthCheck;
import java.time.Duration;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** One engine without a cluster. */
final class SingleServer implements Deployment {
    private final SimulatedThreads threads;
    private final InMemoryVpnCatalog catalog;
    private final EngineSettings settings;
    private EngineBroker engine;

    SingleServer(SimulatedThreads threads, UnaryOperator<TestSettings> change) {
        this.settings = change.apply(TestSettings.defaults("single")).build();
        this.threads = threads;
        this.catalog = new InMemoryVpnCatalog(threads.clock());
        this.engine = open();
    }

    private EngineBroker open() {
        return EngineBroker.open(() -> catalog, threads.single(), settings, threads.clock());
    }

    @Override
    public BrokerSpi broker(int node) {
        return engine;
    }

    @Override
    public VpnCore core() {
        return Objects.requireNonNull(EngineInternals.core(engine, Broker.DEFAULT_VPN));
    }

    @Override
    public BrokerSpi owner() {
        return engine;
    }

    @Override
    public boolean isOwner(int node) {
        return true;
    }

    @Override
    public InMemoryVpnStore store() {
        return catalog.store(Broker.DEFAULT_VPN);
    }

    @Override
    public boolean disrupts(Fault fault, int faultyNode, int consumerNode) {
        return fault != Fault.CUT && fault != Fault.HANDOVER;
    }

    @Override
    public void inject(Fault fault, int node) {
        switch (fault) {
            case CRASH -> {
                store().takeOver();
                restart();
            }
            case RESTART -> restart();
            case FREEZE -> fence();
            case CUT, HANDOVER -> {}
        }
    }

    private void restart() {
        engine.close(Duration.ZERO);
        // After an interrupted commit, the engine may be reopening the VPN. Without a database lock, that would fence
        // its successor.
        threads.awaitTasks();
        engine = open();
    }

    private void fence() {
        InMemoryVpnStore fenced = store();
        fenced.takeOver();
        InMemoryCluster.soon().pollInSameThread().until(() -> {
            threads.runBackgroundTasks();
            threads.awaitTasks();
            return store() != fenced && engine.health().stream().allMatch(HealthCheck::up);
        });
    }

    @Override
    public void close() {
        engine.close(Duration.ZERO);
    }
}
