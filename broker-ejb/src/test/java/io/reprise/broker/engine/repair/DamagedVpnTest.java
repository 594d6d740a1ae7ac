package io.reprise.broker.engine.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.ExpectsBackgroundError;
import io.reprise.broker.engine.fixture.TestBroker;
import io.reprise.broker.engine.store.MariaDbServer;
import io.reprise.broker.engine.vpn.EngineInternals;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.definition.Definitions;
import io.reprise.broker.model.definition.OnConflict;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.LogDamage;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.vpn.VpnName;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A broker on MariaDB with a VPN that it cannot recover. */
@Tag("system")
@ExpectsBackgroundError("VPN 'orders' cannot be opened")
class DamagedVpnTest {
    private static final String VPN = "orders";
    private static final String FLIP = "UPDATE log_entry SET head = CONCAT(CHAR(ASCII(head) ^ 2), SUBSTRING(head, 2))"
            + " WHERE vpn = 'orders' AND first_msg_id = 2";

    private TestBroker node = TestBroker.onNewDatabase();

    @BeforeEach
    void publishThreeMessages() {
        node.broker.createVpn(VpnName.of(VPN), VpnSettings.DEFAULTS);
        node.broker.administration(VPN).createEndpoint(EndpointKind.QUEUE, "q", TestVpn.queue(), TestVpn.filters("t"));
        for (String text : List.of("one", "two", "three")) {
            node.broker
                    .vpn(VPN)
                    .commit(WorkUnit.publishing(TestVpn.message("t", text)))
                    .orThrow();
        }
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {FLIP, "DELETE FROM log_entry WHERE vpn = 'orders' AND first_msg_id = 2"})
    void retriesWriteNothingAndTheVpnCanBeExportedAndDeleted(String damage) throws SQLException {
        Definitions before = node.broker.definitions().export(List.of("default", VPN));
        restartAfter(damage);
        long entries = sql("SELECT COUNT(*) FROM log_entry WHERE vpn = 'orders'");

        EngineInternals.tryOpen(node.broker, VPN);

        assertThat(sql("SELECT COUNT(*) FROM log_entry WHERE vpn = 'orders'")).isEqualTo(entries);
        assertThat(node.broker.definitions().export(List.of("default", VPN))).isEqualTo(before);
        node.vpn.commit(WorkUnit.publishing(TestVpn.message("t", "other VPN"))).orThrow();
        node.broker.deleteVpn(VPN, -1);
        node.broker.createVpn(VpnName.of(VPN), VpnSettings.DEFAULTS);
        assertThat(node.broker.administration(VPN).endpoint(EndpointKind.QUEUE, "q"))
                .isEmpty();
    }

    @Test
    void theVpnStartsAfterARepair() throws SQLException {
        restartAfter(FLIP);

        assertThat(node.broker.administration(VPN).repairLog(false).lostMsgs()).isEqualTo(1);

        await().until(() -> EngineInternals.isReady(node.broker, VPN));
        assertThat(node.broker
                        .administration(VPN)
                        .messages(EndpointKind.QUEUE, "q")
                        .after(0, 10))
                .extracting(MessageView::msgId)
                .containsExactly(1L, 3L);
        assertThat(node.broker.administration(VPN).repairLog(false)).isEqualTo(LogDamage.NONE);
    }

    @Test
    void theDefinitionsFileIsAppliedToTheOtherVpns(@TempDir Path folder) throws Exception {
        restartAfter(FLIP);
        String json = "{'definitionsVersion':1,'msgVpns':[{'msgVpnName':'orders'},"
                + "{'msgVpnName':'default','queues':[{'queueName':'new'}]}]}";

        node.broker.applyAtBoot(
                Files.writeString(folder.resolve("boot.json"), json.replace('\'', '"')), OnConflict.KEEP);

        await().until(() ->
                node.administration.endpoint(EndpointKind.QUEUE, "new").isPresent());
    }

    private void restartAfter(String damage) throws SQLException {
        node.close();
        assertThat(sql(damage)).isEqualTo(1);
        node = node.restarted();
    }

    private long sql(String text) throws SQLException {
        MariaDbServer server = MariaDbServer.shared();
        try (Connection connection = DriverManager.getConnection(node.url, server.user(), server.password());
                Statement statement = connection.createStatement()) {
            if (!statement.execute(text)) {
                return statement.getUpdateCount();
            }
            ResultSet row = statement.getResultSet();
            row.next();
            return row.getLong(1);
        }
    }
}
