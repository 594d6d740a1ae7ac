package io.reprise.broker.engine.vpn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.store.InMemoryVpnCatalog;
import io.reprise.broker.engine.store.VpnCatalog;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.StartProgress;
import io.reprise.broker.model.spi.ThreadPools;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StartProgressTest {
    private final ThreadPools pools = new ThreadPools(Thread::new);
    private final CompletableFuture<EngineBroker> broker = new CompletableFuture<>();
    private final List<Boolean> advancingAtEachAttempt = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() {
        broker.join().close(Duration.ZERO);
        pools.close();
    }

    @Test
    void connectingIsProgressUntilItHasFailed() {
        start(this::fail);

        await().untilAsserted(() -> assertThat(advancingAtEachAttempt).startsWith(true, false));
    }

    @Test
    void openingAVpnIsProgressUntilItHasFailed() {
        VpnCatalog catalog = new InMemoryVpnCatalog(InstantSource.system());

        start(() -> (VpnCatalog) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {VpnCatalog.class},
                (self, method, arguments) ->
                        method.getName().equals("openVpn") ? fail() : method.invoke(catalog, arguments)));

        await().untilAsserted(() -> assertThat(advancingAtEachAttempt).startsWith(true, false));
    }

    private void start(Supplier<VpnCatalog> connector) {
        broker.complete(EngineBroker.openInBackground(
                connector,
                EngineThreads.start(pools),
                TestSettings.defaults("here").build(),
                InstantSource.system()));
    }

    private VpnCatalog fail() {
        advancingAtEachAttempt.add(StartProgress.of(broker.join()).isAdvancing());
        throw new BrokerException(ErrorCode.DATABASE_UNAVAILABLE, "refused");
    }
}
