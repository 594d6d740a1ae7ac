package io.reprise.broker.engine.replay;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.ScalingBroker;
import io.reprise.broker.engine.fixture.SteadyState;
import io.reprise.broker.engine.fixture.TestBroker;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.store.MariaDbServer;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.vpn.Broker;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SteadyStateReplayTest {
    @Test
    void eachUseCaseCompletes() {
        try (InMemoryBroker broker = InMemoryBroker.start()) {
            runAll(broker.broker(), 1);
        }
    }

    @Tag("slow")
    @Test
    void eachUseCaseCompletesOnTenTimesTheLog() {
        try (InMemoryBroker broker = InMemoryBroker.start()) {
            runAll(broker.broker(), 10);
        }
    }

    @Tag("slow")
    @Test
    void eachUseCaseCompletesOnMariaDb() {
        try (TestBroker broker = TestBroker.onNewDatabase()) {
            runAll(broker.broker, 1);
        }
    }

    @Tag("bench")
    @ParameterizedTest
    @ValueSource(ints = {5, 50})
    void eachUseCaseCompletesOnALargeLog(int quotaMegabytes) {
        try (MariaDbServer server = MariaDbServer.startDedicated("--debug-no-sync", "--innodb-buffer-pool-size=512M");
                TestBroker broker =
                        TestBroker.onDatabase(server.url(server.newDatabase()), server.user(), server.password())) {
            runAll(broker.broker, quotaMegabytes);
        }
    }

    private static void runAll(BrokerSpi broker, int quotaMegabytes) {
        BrokerSpi api = broker;
        try (SteadyState week = SteadyState.of(broker, quotaMegabytes)) {
            ReplayUseCases cases = new ReplayUseCases(TestClient.of(api), api.administration(Broker.DEFAULT_VPN), week);
            Stream.<Runnable>of(
                            cases::repairCorruption, cases::correctSubscription, cases::joinLate, cases::rebuildModel)
                    .forEach(useCase -> ScalingBroker.report(
                            quotaMegabytes + " MB, one use case, s", ScalingBroker.seconds(useCase)));
        }
    }
}
