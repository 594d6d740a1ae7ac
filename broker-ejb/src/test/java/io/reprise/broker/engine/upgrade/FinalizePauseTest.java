package io.reprise.broker.engine.upgrade;

import static io.reprise.broker.engine.cluster.ClusterSteps.createQueue;
import static io.reprise.broker.engine.cluster.ClusterSteps.inBackground;
import static io.reprise.broker.engine.cluster.ClusterSteps.unit;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.store.Database;
import io.reprise.broker.engine.store.DatabaseOptions;
import io.reprise.broker.engine.store.MariaDbServer;
import io.reprise.broker.engine.store.UpgradePolicy;
import io.reprise.broker.engine.vpn.EngineBroker;
import io.reprise.broker.engine.vpn.EngineThreads;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ThreadPools;
import io.reprise.broker.model.spi.UpgradeSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.vpn.Broker;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Measures the longest send on MariaDB, while an upgrade is finalized and shortly afterwards. */
@Tag("bench")
class FinalizePauseTest {

    private static final int WAITING = Integer.getInteger("bench.waiting", 1_000_000);
    private static final int IN_FLIGHT = 1_000;
    private static final int SENDS_AFTER = 500;

    private final MariaDbServer server = MariaDbServer.shared();
    private final String url = server.url(server.newDatabase());
    private final ThreadPools pools = new ThreadPools(Thread::new);
    private final EngineBroker broker = EngineBroker.open(
            () -> Database.connect(
                    url,
                    server.user(),
                    server.password(),
                    DatabaseOptions.defaults().withUpgrade(UpgradePolicy.HOLD).withMinimumLevel(FormatLevel.SIX)),
            EngineThreads.start(pools),
            EngineSettings.defaults("bench"),
            InstantSource.system());
    private final BrokerSpi api = broker;
    private final VpnSpi vpn = api.vpn(Broker.DEFAULT_VPN);

    @AfterEach
    void stop() {
        broker.close(Duration.ZERO);
        pools.close();
    }

    @Test
    void finalizingPausesSendsForUnderTwoSecondsWithALargeBacklog() {
        createQueue(api.administration(Broker.DEFAULT_VPN), "q", "t");
        for (int sent = 0; sent < WAITING; sent += IN_FLIGHT) {
            Stream.generate(() -> vpn.submit(unit("x".repeat(200))))
                    .limit(IN_FLIGHT)
                    .toList()
                    .forEach(send -> send.await().orThrow());
        }

        CompletableFuture<FormatLevel> finalizing = inBackground(UpgradeSpi.of(broker)::finalizeUpgrade);
        long longestNanos = 0;
        for (int after = 0; after < SENDS_AFTER; after += finalizing.isDone() ? 1 : 0) {
            long start = System.nanoTime();
            vpn.submit(unit("probe")).await().orThrow();
            longestNanos = Math.max(longestNanos, System.nanoTime() - start);
        }

        Duration longest = Duration.ofNanos(longestNanos);
        System.out.println("finalizing with " + WAITING + " waiting messages: the longest send took "
                + longest.toMillis() + " ms");
        assertThat(finalizing.join()).as("the level before").isEqualTo(FormatLevel.SIX);
        assertThat(longest).isLessThan(Duration.ofSeconds(2));
    }
}
