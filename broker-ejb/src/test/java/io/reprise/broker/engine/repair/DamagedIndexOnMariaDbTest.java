package io.reprise.broker.engine.repair;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.engine.fixture.TestBroker;
import io.reprise.broker.engine.state.SyntheticLog;
import io.reprise.broker.engine.store.MariaDbServer;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.vpn.Broker;
import java.time.Duration;
import java.time.InstantSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Cuts one byte from a row of {@code entry_block} in a paged segment, while no broker runs [LOG.md L57]. */
@Tag("slow")
class DamagedIndexOnMariaDbTest {
    private static final int BLOCK = 11_264;

    private final MariaDbServer server = MariaDbServer.shared();
    private final String schema = server.newDatabase();

    @ParameterizedTest
    @ValueSource(ints = {18_000, 180_000})
    void repairStoresTheOriginalRowAndATrimDeletesItsEntries(int commits) {
        fill(commits);
        String original = storedBlock();
        cutBlock();
        try (TestBroker broker = open()) {
            assertThat(broker.administration.repairLog(false).indexDamage())
                    .singleElement()
                    .asString()
                    .contains("rebuilt from the log");
            assertThat(storedBlock()).isEqualTo(original);
        }

        cutBlock();
        try (TestBroker broker = open()) {
            broker.administration.deleteReplayLog(ReplayLogs.NAME, -1);

            await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
                assertThat(broker.broker.shared(Alarms.class, Alarms::new).list(Broker.DEFAULT_VPN))
                        .anyMatch(alarm -> alarm.code() == AlarmCode.INDEX_DAMAGED);
                assertThat(server.query("SELECT COUNT(*) FROM %s.log_entry WHERE commit_no BETWEEN %d AND %d"
                                .formatted(schema, BLOCK, BLOCK + 1_000)))
                        .isEqualTo("0");
            });
            assertThat(TestVpn.next(broker.consume("waiting")).msgId()).isEqualTo(SyntheticLog.WAITING_EVERY);
        }
    }

    private void fill(int commits) {
        long queueId;
        try (TestBroker broker = open()) {
            ReplayLogs.enable(broker.administration);
            broker.createQueue("waiting");
            queueId = broker.core().endpoint(EndpointKind.QUEUE, "waiting").id();
        }
        SyntheticLog.append(server.url(schema), server.user(), server.password(), queueId, commits, commits);
        assertThat(server.query(
                        "SELECT COUNT(*) FROM %s.entry_segment WHERE %d BETWEEN first_commit_no AND end_commit_no"
                                .formatted(schema, BLOCK)))
                .as("segments")
                .isEqualTo("1");
    }

    private TestBroker open() {
        return TestBroker.onDatabase(server.url(schema), InstantSource.system());
    }

    private void cutBlock() {
        server.execute(
                "UPDATE %s.entry_block SET content = LEFT(content, LENGTH(content) - 1) WHERE first_commit_no = %d"
                        .formatted(schema, BLOCK));
    }

    private String storedBlock() {
        return server.query(
                "SELECT MD5(content) FROM %s.entry_block WHERE first_commit_no = %d".formatted(schema, BLOCK));
    }
}
