package io.reprise.broker.engine.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.TestBroker;
import io.reprise.broker.engine.store.MariaDbServer;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.erasure.ErasureCriteria;
import io.reprise.broker.model.erasure.ErasureState;
import io.reprise.broker.model.erasure.Erasures;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Searches every binary column of a real database for the messages that an age limit or an erasure has removed. */
class ForgettingOnMariaDbTest {
    private static final String GONE = "Gone4711";
    /** One is stored in its commit's row, and one in an upload. Both are too large for compaction to rewrite them. */
    private static final List<String> NEIGHBOURS = List.of("x".repeat(5_000), "y".repeat(400_000));

    private final MariaDbServer server = MariaDbServer.shared();
    private final String database = server.newDatabase();
    private final AtomicLong leadSeconds = new AtomicLong();
    private TestBroker broker =
            TestBroker.onDatabase(server.url(database), () -> Instant.now().plusSeconds(leadSeconds.get()));

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void messagesTrimmedByAgeLeaveTheTables() throws SQLException {
        plant(Map.of("cacheExpireTime", 0));

        broker.administration.changeReplayLog(
                ReplayLogs.NAME,
                broker.administration
                        .replayLogView()
                        .orElseThrow()
                        .settings()
                        .with(ReplayLogAttributes.MAX_MSG_AGE, 1L),
                -1);

        await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
            // Skips the pause between two scrubs. The broker would ignore a jump of a minute.
            leadSeconds.updateAndGet(lead -> Math.min(lead + 1, 50));
            assertThat(tablesWithTheMarker()).isEmpty();
        });
        assertNeighboursArrive();
    }

    @Test
    void erasedMessagesLeaveTheTablesDespiteARestart() throws SQLException {
        plant(Map.of("maxMsgHistoryUsage", 1));
        await().until(() -> tablesWithTheMarker().contains("message_history"));

        erasures().start(ErasureCriteria.ofSelector("JMSCorrelationID = '" + GONE + "'"), false, "ann");
        broker = broker.restarted();

        await().atMost(Duration.ofMinutes(1))
                .until(() -> erasures().list().get(0).state() == ErasureState.COMPLETE);
        assertThat(tablesWithTheMarker()).isEmpty();
        assertNeighboursArrive();
    }

    private Erasures erasures() {
        return broker.broker.replay().erasures(Caller.management(Broker.DEFAULT_VPN));
    }

    private void plant(Map<String, ?> settings) throws SQLException {
        broker.administration.changeVpn(broker.administration.vpn().settings().with(settings), -1);
        ReplayLogs.enable(broker.administration);
        broker.createQueue("q", "kept");
        Message gone = Message.to(TopicName.of("logged"))
                .text(GONE)
                .correlationId(GONE)
                .build();
        for (String neighbour : NEIGHBOURS) {
            broker.vpn
                    .commit(WorkUnit.publishing(gone).publish(TestVpn.message("kept", neighbour)))
                    .orThrow();
        }
        // The newest entry is never deleted.
        broker.vpn.commit(WorkUnit.publishing(gone)).orThrow();
        assertThat(tablesWithTheMarker()).contains("log_entry", "body_chunk");
    }

    private void assertNeighboursArrive() {
        broker = broker.restarted();
        ConsumerSession session = broker.consume("q");
        for (String neighbour : NEIGHBOURS) {
            Delivery delivery = TestVpn.next(session);
            assertThat(TestVpn.text(delivery)).isEqualTo(neighbour);
            broker.vpn.commit(WorkUnit.acknowledging(delivery)).orThrow();
        }
    }

    private List<String> tablesWithTheMarker() throws SQLException {
        List<String> searches = column(
                "SELECT CONCAT('SELECT ', QUOTE(table_name), ' FROM `', table_name, '` WHERE INSTR(`', column_name, '`, ?)')"
                        + " FROM information_schema.columns WHERE table_schema = DATABASE() AND data_type RLIKE 'blob|binary'");
        return column(String.join(" UNION ", searches).replace("?", "'" + GONE + "'"));
    }

    private List<String> column(String query) throws SQLException {
        try (Connection connection = server.connect(database);
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        }
    }
}
