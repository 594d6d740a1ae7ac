package io.reprise.broker.engine.vpn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.owner.Membership;
import io.reprise.broker.engine.owner.OwnerDirectory;
import io.reprise.broker.engine.store.InMemoryVpnCatalog;
import io.reprise.broker.engine.store.VpnCatalog;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.spi.ThreadPools;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.VpnName;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@NullMarked
class ClusterOwnershipTest {
    private static final String VPN = Broker.DEFAULT_VPN;
    private final InMemoryVpnCatalog catalog = new InMemoryVpnCatalog(InstantSource.system());
    private final ThreadPools pools = new ThreadPools(Executors.defaultThreadFactory());
    private final Set<String> view = ConcurrentHashMap.newKeySet();
    private final List<EngineBroker> brokers = new ArrayList<>();

    private record View(String address, Set<String> members, boolean mayOwn) implements Membership {}

    @AfterEach
    void stop() {
        brokers.forEach(broker -> broker.close(Duration.ZERO));
        pools.close();
    }

    @Test
    void spreadsVpnsAndHandsThemOverAtACleanStop() {
        catalog.owners().ownerSilence(Duration.ofMinutes(10));
        EngineBroker a = start("a");
        awaitOwner(a, VPN);
        EngineBroker b = start("b");

        a.createVpn(VpnName.of("second"), VpnSettings.DEFAULTS);
        awaitOwner(b, "second");
        assertThat(standbyAlarms(b)).isZero();

        a.close(Duration.ZERO);
        awaitOwner(b, VPN);
    }

    @Test
    void replacesASilentOwner() {
        catalog.owners().ownerSilence(Duration.ofMillis(900));
        EngineBroker a = start("a");
        awaitOwner(a, VPN);
        OwnerDirectory directory = a.shared(OwnerDirectory.class, OwnerDirectory::new);
        Set<String> announced = ConcurrentHashMap.newKeySet();
        directory.onChange(
                vpn -> announced.add(directory.owner(vpn).orElseThrow().node()));

        catalog.owners().silence("a");
        view.remove("a");

        awaitOwner(start("b"), VPN);
        await().until(() -> !a.supervisor(VPN).isReady() && announced.contains("b"));
    }

    private EngineBroker start(String node) {
        view.add(node);
        CompletableFuture<VpnCatalog> connection = new CompletableFuture<>();
        EngineBroker broker = EngineBroker.openInBackground(
                connection::join,
                EngineThreads.start(pools),
                TestSettings.defaults(node)
                        .withBackgroundTaskInterval(Duration.ofMillis(50))
                        .build(),
                InstantSource.system());
        brokers.add(broker);
        broker.shared(OwnerDirectory.class, OwnerDirectory::new).join(new View(node, view, true));
        connection.complete(catalog);
        return broker;
    }

    private static long standbyAlarms(EngineBroker broker) {
        return broker.shared(Alarms.class, Alarms::new).activeCount(AlarmCode.VPN_STANDS_BY, VPN);
    }

    private static void awaitOwner(EngineBroker broker, String vpn) {
        await().until(() ->
                broker.vpnNames().contains(vpn) && broker.supervisor(vpn).isReady());
    }
}
