package io.reprise.broker.engine.vpn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.BrokerNode;
import io.reprise.broker.engine.fixture.ExpectsBackgroundError;
import io.reprise.broker.engine.store.InMemoryVpnCatalog;
import io.reprise.broker.engine.store.MariaDbServer;
import io.reprise.broker.engine.store.PoolSize;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.testing.NeedsOwnDatabase;
import io.reprise.broker.model.vpn.VpnName;
import java.time.InstantSource;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Each VPN keeps two database connections, so the pool size limits the number of VPNs. */
@NullMarked
@NeedsOwnDatabase
class VpnCapacityTest {
    private final String url = MariaDbServer.shared().url(BrokerNode.newSchema(MariaDbServer.shared()));

    @AfterEach
    void restorePoolSize() {
        System.clearProperty("reprise.db.connections");
    }

    @Test
    void refusesTheVpnThatWouldExhaustThePoolUntilAnotherIsDeleted() {
        try (BrokerNode node = start(6).withQueue()) {
            create(node, "second");

            assertThatThrownBy(() -> create(node, "third"))
                    .hasMessageContainingAll("'third'", "reprise.db.connections", "at least 8");
            assertThatThrownBy(() -> create(node, "second")).hasMessageContaining("already exists");
            assertThat(node.broker.vpnNames()).containsExactly("default", "second");
            node.publish("x".repeat(300_000)).orThrow();

            node.broker.deleteVpn("second", -1);
            create(node, "third");
            assertThat(node.serves("third")).isTrue();
        }
    }

    @Test
    @ExpectsBackgroundError("would exhaust the pool")
    void leavesSurplusVpnsClosedWhenThePoolHasShrunk() {
        try (BrokerNode node = start(6).withQueue()) {
            create(node, "second");
        }

        try (BrokerNode node = start(4)) {
            BrokerNode.await(
                    "the refusal",
                    () -> node.serves("default")
                            && node.broker.supervisor("second").failure().contains("reprise.db.connections"));

            assertThat(node.publish("x".repeat(300_000))).isInstanceOf(CommitOutcome.Stored.class);
        }
    }

    @Test
    void opensAllVpnsIfTheServerDoesNotRevealItsPool() {
        InMemoryVpnCatalog catalog = new InMemoryVpnCatalog(InstantSource.system());
        catalog.createVpn(VpnName.of("second"), VpnSettings.DEFAULTS);
        catalog.poolSize(new PoolSize(4, true));
        try (BrokerNode node = new BrokerNode(() -> catalog).awaitReady()) {
            BrokerNode.await("the second VPN", () -> node.serves("second"));
            assertThat(node.serves("default")).isTrue();
        }
    }

    private BrokerNode start(int connections) {
        System.setProperty("reprise.db.connections", String.valueOf(connections));
        return new BrokerNode(url);
    }

    private static void create(BrokerNode node, String vpn) {
        node.broker.createVpn(VpnName.of(vpn), VpnSettings.DEFAULTS);
    }
}
