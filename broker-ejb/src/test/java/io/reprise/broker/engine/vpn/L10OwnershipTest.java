package io.reprise.broker.engine.vpn;

import static io.reprise.broker.engine.fixture.Consumers.receiveNow;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.BrokerNode;
import io.reprise.broker.engine.store.DatabaseOptions;
import io.reprise.broker.engine.store.MariaDbServer;
import io.reprise.broker.it.process.FaultyProxy;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.vpn.VpnName;
import java.io.IOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One of the brokers on a database serves all VPNs, and only while it can confirm its ownership [LOG.md L10]. */
@NullMarked
@Tag("system")
class L10OwnershipTest {
    private static final DatabaseOptions SHORT_LEASE = BrokerNode.OPTIONS.withOwnerSilence(Duration.ofSeconds(1));
    private static final String ORDERS = "orders";

    private final MariaDbServer server = MariaDbServer.shared();
    private final String schema = BrokerNode.newSchema(server);

    @Test
    void anIsolatedOwnerDeliversNothingOnceAStandbyHasTakenOver() throws IOException {
        try (FaultyProxy proxy = new FaultyProxy(server.port(), "unused");
                BrokerNode owner = new BrokerNode(server.url(schema, proxy.port()), SHORT_LEASE).withQueue()) {
            ConsumerSession session = sessionWithTwoMessages(owner);
            Delivery taken = Objects.requireNonNull(session.take(BrokerNode.TIMEOUT));

            proxy.blackHole();

            try (BrokerNode standby = new BrokerNode(server.url(schema))) {
                standby.awaitReady();
                assertThat(session.present(taken)).isFalse();
                assertThat(receiveNow(session)).isNull();
                assertThat(owner.isDatabaseUp()).isFalse();
            } finally {
                proxy.cutAll();
            }
        }
    }

    @Test
    void aWaitingConsumerContinuesWhenOwnershipIsConfirmedAgain() throws IOException {
        try (FaultyProxy proxy = new FaultyProxy(server.port(), "unused");
                BrokerNode owner = new BrokerNode(server.url(schema, proxy.port()), SHORT_LEASE).withQueue()) {
            ConsumerSession session = sessionWithTwoMessages(owner);
            proxy.blackHole();
            owner.awaitAlarm("database-away", "");
            AtomicBoolean woken = new AtomicBoolean();
            session.whenAvailable(() -> woken.set(true));

            proxy.cutAll();

            BrokerNode.await("the wake-up", woken::get);
            assertThat(TestVpn.next(session).deliveryCount()).isEqualTo(1);
        }
    }

    /**
     * Consumes the first of three messages. A queue's first delivery needs a commit, so only the other two can be delivered
     * without the database.
     */
    private static ConsumerSession sessionWithTwoMessages(BrokerNode node) {
        List.of("a", "b", "c").forEach(text -> node.publish(text).orThrow());
        ConsumerSession session = node.consume();
        node.vpn().commit(WorkUnit.acknowledging(TestVpn.next(session))).orThrow();
        return session;
    }

    @Test
    void anOwnerKeepsItsLockDuringALongRecovery() throws Exception {
        try (FaultyProxy proxy = new FaultyProxy(server.port(), "from entry_block")) {
            proxy.arm(FaultyProxy.Fault.HOLD_REQUEST);
            try (BrokerNode owner = new BrokerNode(server.url(schema, proxy.port()))) {
                proxy.awaitHeld();
                awaitCheckOfDefaultVpn();

                assertThat(owner.serves("default")).isFalse();
                proxy.resume();
                owner.awaitReady();
            }
        }
    }

    @Test
    void aStalledCheckOfOneVpnDoesNotDelayTheOthers() throws Exception {
        DatabaseOptions options = BrokerNode.OPTIONS.withAnswerTimeout(BrokerNode.TIMEOUT.multipliedBy(2));
        try (FaultyProxy proxy = new FaultyProxy(server.port(), schema + ":" + ORDERS);
                BrokerNode owner = new BrokerNode(server.url(schema, proxy.port()), options).awaitReady()) {
            owner.broker.createVpn(VpnName.of(ORDERS), VpnSettings.DEFAULTS);
            proxy.arm(FaultyProxy.Fault.HOLD_REQUEST);
            proxy.awaitHeld();

            awaitCheckOfDefaultVpn();

            proxy.resume();
        }
    }

    @Test
    void aFreshStandbyRaisesItsAlarmAndLeavesNewVpnsToTheOwner() {
        try (BrokerNode owner = new BrokerNode(server.url(schema)).awaitReady();
                BrokerNode standby = new BrokerNode(server.url(schema))) {
            standby.awaitAlarm("vpn-stands-by", "is owned by");

            standby.broker.createVpn(VpnName.of(ORDERS), VpnSettings.DEFAULTS);

            assertThat(standby.serves(ORDERS)).isFalse();
            BrokerNode.await("the owner to serve it", () -> owner.serves(ORDERS));
        }
    }

    @Test
    void brokerThatTakesOverTheDefaultVpnTakesOverTheOthers() throws SQLException {
        try (BrokerNode first = new BrokerNode(server.url(schema)).awaitReady()) {
            first.broker.createVpn(VpnName.of(ORDERS), VpnSettings.DEFAULTS);
            // Its request for the lock stays queued, so it gets the lock before the first broker can reconnect.
            try (BrokerNode second =
                    new BrokerNode(server.url(schema), BrokerNode.OPTIONS.withLiveOwnerWait(BrokerNode.TIMEOUT))) {
                BrokerNode.await(
                        "the lock request",
                        () -> queryLong(
                                        "SELECT COUNT(*) FROM information_schema.processlist WHERE db = DATABASE() AND state = 'User lock'")
                                > 0);

                server.execute("KILL " + queryLong("SELECT IS_USED_LOCK('reprise:" + schema + ":default')"));

                assertThat(second.awaitReady().serves(ORDERS)).isTrue();
                BrokerNode.await(
                        "the first broker to stand by",
                        () -> first.broker.supervisor(ORDERS).isServedElsewhere());
            }
        }
    }

    private void awaitCheckOfDefaultVpn() throws SQLException {
        String lastQuery = "SELECT query_id FROM information_schema.processlist WHERE id = IS_USED_LOCK('reprise:"
                + schema + ":default')";
        long before = queryLong(lastQuery);
        BrokerNode.await("a statement on the lock's connection", () -> queryLong(lastQuery) > before);
    }

    private long queryLong(String query) throws SQLException {
        try (Connection connection = server.connect(schema);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getLong(1);
        }
    }
}
