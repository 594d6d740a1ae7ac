package io.reprise.broker.engine.maintenance;

import static io.reprise.broker.engine.vpn.TestVpn.message;
import static io.reprise.broker.engine.vpn.TestVpn.next;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.ChildJvm;
import io.reprise.broker.engine.fixture.TestBroker;
import io.reprise.broker.engine.store.DiskBound;
import io.reprise.broker.engine.store.MariaDbServer;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.it.process.InteractiveProcess;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that disk usage stays proportional to the messages that are still needed. It sums the row sizes in a real database, under
 * a broker with default settings.
 */
@Tag("system")
class DiskBoundOnMariaDbTest {
    private static final String DOCUMENTS = TopicName.QUEUE_PREFIX + "documents";
    private static final String NOTES = TopicName.QUEUE_PREFIX + "notes";
    private static final String MEGABYTE = "x".repeat(1_000_000);
    private static final String LONG_NOTE = "n".repeat(300_000);
    private static final int CRASH_ROUNDS = 6;

    private static final String MESSAGE_BYTES = """
            SELECT (SELECT SUM(LENGTH(head) + COALESCE(LENGTH(body), 0)) FROM log_entry)
                + (SELECT COALESCE(SUM(LENGTH(data)), 0) FROM body_chunk)""";

    private final MariaDbServer server = MariaDbServer.shared();
    private final String database = server.newDatabase();

    @Test
    void smallMessagesDoNotKeepTheLargeOnesOfTheirTransactionsOnDisk() {
        try (TestBroker broker = start()) {
            leaveNotes(broker, 40, "note");

            awaitBound(broker, 40 * 200);
        }
        try (TestBroker broker = start()) {
            consume(broker, broker.consume("notes"), 40, "note");
        }
    }

    @Test
    void historyOfAnIdleTopicDoesNotKeepConsumedQueueMessagesOnDisk() {
        try (TestBroker broker = start()) {
            broker.vpn.commit(WorkUnit.publishing(message("quiet", "hello"))).orThrow();
            passThrough(broker, 1_000, "x".repeat(100_000));

            awaitBound(broker, 200);
        }
        try (TestBroker broker = start()) {
            assertThat(broker.vpn.live().statistics().cachedMsgs()).isOne();
        }
    }

    @Test
    void anIdleBrokerKeepsNoConsumedMessage() {
        try (TestBroker broker = start()) {
            passThrough(broker, 100, MEGABYTE.repeat(2));

            awaitBound(broker, 0);
        }
    }

    /**
     * Compaction rewrites a commit's row and its uploads (large bodies in separate rows). A trigger blocks it after the new
     * uploads were stored, or before the old ones are deleted.
     */
    @ParameterizedTest
    @ValueSource(strings = {"UPDATE ON log_entry", "DELETE ON body_chunk"})
    void killDuringARewriteLosesNoMessageAndLeavesNoOrphanedUpload(String step) throws IOException, SQLException {
        start().close();
        try (Connection connection = server.connect(database);
                Statement gate = connection.createStatement()) {
            gate.execute("DO GET_LOCK('" + database + "', 0)");
            gate.execute("CREATE TRIGGER gate BEFORE " + step + " FOR EACH ROW DO GET_LOCK('" + database + "', 600)");
            try (InteractiveProcess owner =
                    ChildJvm.start(getClass(), server.url(database), server.user(), server.password())) {
                assertThat(owner.nextLine()).isEqualTo("ready");
                await().atMost(Duration.ofMinutes(1))
                        .until(() -> number("SELECT COUNT(*) FROM information_schema.processlist"
                                        + " WHERE state = 'User lock' AND db = DATABASE()")
                                > 0);
            }
            gate.execute("DO RELEASE_LOCK('" + database + "')");
            gate.execute("DROP TRIGGER gate");
        }
        assertThat(number("SELECT COUNT(DISTINCT epoch, upload) FROM body_chunk"))
                .as("old and new uploads")
                .isGreaterThan(CRASH_ROUNDS);

        try (TestBroker broker = start()) {
            awaitBound(broker, (long) CRASH_ROUNDS * LONG_NOTE.length());
            consume(broker, broker.consume("notes"), CRASH_ROUNDS, LONG_NOTE);
        }
    }

    /** The owner that is killed. Its arguments are the database's URL, user and password. */
    public static void main(String[] args) throws IOException {
        leaveNotes(TestBroker.onDatabase(args[0], args[1], args[2]), CRASH_ROUNDS, LONG_NOTE);
        System.out.println("ready");
        System.in.readAllBytes();
    }

    private TestBroker start() {
        return TestBroker.onDatabase(server.url(database), server.user(), server.password());
    }

    /**
     * Publishes a large document and a small note in each transaction, and consumes only the documents. They are acknowledged
     * together, so that no compaction begins before the traffic has ended.
     */
    private static void leaveNotes(TestBroker broker, int transactions, String note) {
        broker.createQueue("documents");
        broker.createQueue("notes");
        ConsumerSession session = broker.consume("documents");
        WorkUnit acknowledgements = new WorkUnit();
        for (int i = 0; i < transactions; i++) {
            broker.vpn
                    .commit(new WorkUnit().publish(message(DOCUMENTS, MEGABYTE)).publish(message(NOTES, note)))
                    .orThrow();
            acknowledgements.acknowledge(next(session));
        }
        broker.vpn.commit(acknowledgements).orThrow();
    }

    private static void passThrough(TestBroker broker, int messages, String text) {
        broker.createQueue("documents");
        ConsumerSession session = broker.consume("documents");
        for (int i = 0; i < messages; i++) {
            broker.vpn.commit(WorkUnit.publishing(message(DOCUMENTS, text))).orThrow();
            consume(broker, session, 1, text);
        }
    }

    private static void consume(TestBroker broker, ConsumerSession session, int messages, String text) {
        for (int i = 0; i < messages; i++) {
            Delivery delivery = next(session);
            assertThat(TestVpn.text(delivery).equals(text)).isTrue();
            broker.vpn.commit(WorkUnit.acknowledging(delivery)).orThrow();
        }
    }

    /**
     * Waits until disk usage is within its bound, and until the stored-bytes metric equals the size of the rows. The latter
     * proves that no orphaned upload is left.
     */
    private void awaitBound(TestBroker broker, long neededBytes) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> {
                    long messageBytes = number(MESSAGE_BYTES);
                    long indexBytes = number("SELECT COALESCE(SUM(LENGTH(content)), 0) FROM entry_block");
                    new DiskBound(messageBytes + indexBytes, neededBytes).check();

                    ByteArrayOutputStream metrics = new ByteArrayOutputStream();
                    broker.broker.writeMetrics(metrics);
                    assertThat(metrics.toString(StandardCharsets.UTF_8).lines())
                            .filteredOn(line -> line.startsWith("reprise_storage_stored_bytes"))
                            .containsExactly("reprise_storage_stored_bytes{vpn=\"default\"} " + (double) messageBytes);
                });
    }

    private long number(String query) throws SQLException {
        try (Connection connection = server.connect(database);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(query)) {
            row.next();
            return row.getLong(1);
        }
    }
}
