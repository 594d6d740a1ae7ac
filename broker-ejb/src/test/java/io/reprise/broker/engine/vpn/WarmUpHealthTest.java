package io.reprise.broker.engine.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.cluster.ClusterMember;
import io.reprise.broker.engine.cluster.InMemoryNetwork;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.store.InMemoryVpnCatalog;
import io.reprise.broker.engine.store.VpnCatalog;
import io.reprise.broker.model.spi.ThreadPools;
import io.reprise.broker.model.vpn.HealthCheck;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class WarmUpHealthTest {
    @Test
    @Timeout(60)
    void aNodeThatWarmsUpDoesNotBlameTheDatabase() throws InterruptedException {
        CountDownLatch warming = new CountDownLatch(1);
        Semaphore finish = new Semaphore(0);
        VpnCatalog database = new InMemoryVpnCatalog(InstantSource.system());
        VpnCatalog catalog = (VpnCatalog) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {VpnCatalog.class}, (proxy, method, values) -> {
                    if (method.getName().equals("rehearseTakeover")) {
                        warming.countDown();
                        finish.acquire();
                    }
                    return method.invoke(database, values);
                });
        try (ThreadPools pools = new ThreadPools(Thread::new)) {
            EngineBroker broker = EngineBroker.openInBackground(
                    () -> catalog,
                    EngineThreads.start(pools),
                    EngineSettings.defaults("node"),
                    InstantSource.system(),
                    new ClusterMember(new InMemoryNetwork().port("node"), "node"));
            try {
                warming.await();

                List<HealthCheck> checks = broker.forClients().health();

                assertThat(checks)
                        .filteredOn(check -> check.name().equals("cluster"))
                        .singleElement()
                        .satisfies(check -> {
                            assertThat(check.up()).isFalse();
                            assertThat(check.detail()).contains("has not joined the cluster", "warming up");
                        });
                assertThat(checks).noneMatch(check -> check.detail().contains("waiting for the database"));
            } finally {
                finish.release();
                broker.close(Duration.ZERO);
            }
        }
    }
}
