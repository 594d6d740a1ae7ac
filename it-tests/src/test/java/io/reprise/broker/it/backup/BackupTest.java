package io.reprise.broker.it.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.EmbeddedBroker;
import io.reprise.broker.it.database.DatabaseDump;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import jakarta.jms.Connection;
import jakarta.jms.JMSContext;
import jakarta.jms.JMSException;
import jakarta.jms.Message;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.nio.file.Path;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the backup procedure of docs/backup.md with MariaDB's own tools, and a broker's start on the restored database. A restored VPN must
 * get a new origin (the prefix of its message ids), so that it does not repeat the ids that were assigned after the backup.
 */
@Timeout(300)
@Tag("system")
class BackupTest {
    static final ManualPage PAGE = ManualPage.named("backup.md");
    static final String REPORT_RESTORE = PAGE.commands("-e 'UPDATE vpn SET origin_mark = NULL");

    private static final String RESTORED = "restored";

    private static EmbeddedMariaDb server;
    private static EmbeddedMariaDb otherServer;

    @TempDir
    private Path folder;

    @BeforeAll
    static void startDatabases() {
        server = EmbeddedMariaDb.startTemporary();
        otherServer = EmbeddedMariaDb.startTemporary();
    }

    @BeforeEach
    void emptyTheSchema() throws SQLException {
        execute("CREATE OR REPLACE DATABASE " + EmbeddedMariaDb.DATABASE);
    }

    @AfterAll
    static void stopDatabases() {
        server.close();
        otherServer.close();
    }

    @Test
    void dumpUnderLoadHasAllConfirmedWorkAndNoPartialTransaction() throws Exception {
        BackupLedger ledger = new BackupLedger();
        BackupLedger.LedgerSnapshot before;
        BackupLedger.LedgerSnapshot after;
        try (EmbeddedBroker original = start(server, EmbeddedMariaDb.DATABASE)) {
            configure(original);
            try (BackupLoad load = new BackupLoad(original, ledger)) {
                awaitMore(ledger, 200);
                before = ledger.snapshot();
                run(server, PAGE.commands("=reprise.sql reprise"));
                after = ledger.snapshot();
                awaitMore(ledger, 50);
            }
        }

        start(otherServer, EmbeddedMariaDb.DATABASE).close(); // leaves tables that the restore must replace
        run(otherServer, PAGE.commands("reprise < reprise.sql"));

        try (EmbeddedBroker restored = start(otherServer, EmbeddedMariaDb.DATABASE)) {
            BackupContent.assertConsistentSnapshot(restored, before, after);
        }
    }

    @Test
    void restoredVpnGetsPermanentNewOriginAndOriginalKeepsItsOwn() throws Exception {
        Path dump = folder.resolve("backup.sql");
        execute("CREATE DATABASE first_one");
        execute("CREATE DATABASE " + RESTORED);
        ReplicationGroupMsgId originalMsgId;
        long origin;
        try (EmbeddedBroker original = start(server, "first_one")) {
            configure(original);
            publish(original, "m1");
            originalMsgId =
                    original.administration().replayLog().after(0, 1).get(0).id();
            origin = original.administration().vpn().origin();
        }
        DatabaseDump.write(server, "first_one", dump);
        DatabaseDump.load(server, RESTORED, dump);

        long newOrigin;
        try (EmbeddedBroker restored = start(server, RESTORED);
                EmbeddedBroker original = start(server, "first_one")) {
            newOrigin = restored.administration().vpn().origin();
            assertThat(newOrigin).isNotEqualTo(origin);
            assertThat(original.administration().vpn().origin()).isEqualTo(origin);
            assertThatThrownBy(() -> replayAfter(restored, originalMsgId))
                    .isInstanceOfSatisfying(
                            BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.INVALID_PARAMETER));
            assertThatThrownBy(() -> restored.broker()
                            .replay()
                            .copy(
                                    Caller.management(Broker.DEFAULT_VPN),
                                    originalMsgId,
                                    EndpointKind.QUEUE,
                                    BackupLoad.AUDIT))
                    .isInstanceOf(BrokerException.class);
            replayAfter(original, originalMsgId);
            replayAfter(restored, new ReplicationGroupMsgId(newOrigin, originalMsgId.msgId()));
        }
        try (EmbeddedBroker reopened = start(server, RESTORED)) {
            assertThat(reopened.administration().vpn().origin()).isEqualTo(newOrigin);
        }
    }

    /**
     * A new server cannot detect a file-level copy, so the operator requests a new origin by clearing {@code origin_mark}
     * (docs/backup.md).
     */
    @Test
    void clearingOriginMarkAssignsNewOrigin() throws Exception {

        long origin;
        try (EmbeddedBroker original = start(server, EmbeddedMariaDb.DATABASE)) {
            origin = original.administration().vpn().origin();
        }

        run(server, REPORT_RESTORE);

        try (EmbeddedBroker restarted = start(server, EmbeddedMariaDb.DATABASE)) {
            assertThat(restarted.administration().vpn().origin()).isNotEqualTo(origin);
        }
    }

    /** This is how to move a database by a dump: the broker is stopped, and the old database is not used again. */
    @Test
    void updatingOriginMarkKeepsOriginOfMovedDatabase() throws Exception {

        long origin;
        try (EmbeddedBroker original = start(server, EmbeddedMariaDb.DATABASE)) {
            configure(original);
            publish(original, "waiting");
            origin = original.administration().vpn().origin();
        }
        run(server, PAGE.commands("=reprise.sql reprise"));
        run(otherServer, PAGE.commands("reprise < reprise.sql"));

        run(otherServer, PAGE.commands("database_mark"));

        try (EmbeddedBroker moved = start(otherServer, EmbeddedMariaDb.DATABASE);
                JMSContext context = moved.connectionFactory().createContext()) {
            assertThat(context.createConsumer(context.createQueue(BackupLoad.WORK))
                            .receiveBody(String.class, 20_000))
                    .isEqualTo("waiting");
            assertThat(moved.administration().vpn().origin()).isEqualTo(origin);
        }
    }

    /**
     * An epoch identifies one run of a topic's sequence numbers. The original broker continues its run, so the restored
     * broker must start another, or the same number could identify two different messages.
     */
    @Test
    void restoreStartsNewSubjectEpoch() throws Exception {
        Path dump = folder.resolve("subjects.sql");
        execute("CREATE DATABASE subjects_from");
        execute("CREATE DATABASE subjects_to");
        long epoch;
        try (EmbeddedBroker original = start(server, "subjects_from")) {
            epoch = publishAndReadEpoch(original, "one");
            assertThat(publishAndReadEpoch(original, "two")).isEqualTo(epoch);
        }
        DatabaseDump.write(server, "subjects_from", dump);
        DatabaseDump.load(server, "subjects_to", dump);

        try (EmbeddedBroker original = start(server, "subjects_from")) {
            assertThat(publishAndReadEpoch(original, "three")).isEqualTo(epoch);
        }
        start(server, "subjects_to").close();
        long newEpoch;
        try (EmbeddedBroker restored = start(server, "subjects_to")) {
            newEpoch = publishAndReadEpoch(restored, "another three");
            assertThat(newEpoch).isGreaterThan(epoch);
        }
        try (EmbeddedBroker reopened = start(server, "subjects_to")) {
            assertThat(publishAndReadEpoch(reopened, "four")).isEqualTo(newEpoch);
        }
    }

    static EmbeddedBroker start(EmbeddedMariaDb server, String database) {
        return EmbeddedBroker.start(server.jdbcUrl(database), server.user(), server.password());
    }

    private void run(EmbeddedMariaDb target, String commands) throws Exception {
        new PageShell(folder).withDatabase(target).run(commands);
    }

    private static void execute(String sql) throws SQLException {
        try (java.sql.Connection connection = server.connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    static void configure(EmbeddedBroker broker) {
        for (String queue : List.of(BackupLoad.WORK, BackupLoad.AUDIT)) {
            broker.administration()
                    .createEndpoint(
                            EndpointKind.QUEUE,
                            queue,
                            EndpointSettings.clientCreated(EndpointKind.QUEUE),
                            List.of(TopicFilter.of(BackupLoad.TOPIC)));
        }
        broker.administration()
                .createReplayLog(
                        "log",
                        ReplayLogSettings.DEFAULTS
                                .with(ReplayLogAttributes.MAX_SPOOL_USAGE, 1_000L)
                                .with(ReplayLogAttributes.INGRESS_ENABLED, true)
                                .with(ReplayLogAttributes.EGRESS_ENABLED, true));
    }

    private static void publish(EmbeddedBroker broker, String text) throws JMSException {
        try (Connection connection = broker.connectionFactory().createConnection();
                Session session = connection.createSession(Session.AUTO_ACKNOWLEDGE);
                MessageProducer producer = session.createProducer(session.createTopic(BackupLoad.TOPIC))) {
            producer.send(session.createTextMessage(text));
        }
    }

    /** Publishes on a topic, receives the message as a subscriber without an endpoint, and returns the epoch of its sequence number. */
    private static long publishAndReadEpoch(EmbeddedBroker broker, String text) throws JMSException {
        try (Connection connection = broker.connectionFactory().createConnection();
                Session session = connection.createSession(Session.AUTO_ACKNOWLEDGE);
                MessageConsumer live = session.createConsumer(
                        session.createTopic(BackupLoad.TOPIC + "?topicDelivery=direct&snapshot=false"))) {
            connection.start();
            publish(broker, text);
            Message message = Objects.requireNonNull(live.receive(20_000));
            assertThat(((TextMessage) message).getText()).isEqualTo(text);
            return message.getLongProperty("JMS_Reprise_Epoch");
        }
    }

    private static void replayAfter(EmbeddedBroker broker, ReplicationGroupMsgId id) {
        broker.broker()
                .replay()
                .start(
                        Caller.management(Broker.DEFAULT_VPN),
                        EndpointKind.QUEUE,
                        BackupLoad.AUDIT,
                        ReplayRequest.from(new ReplayStart.AfterMessage(id)));
    }

    static void awaitMore(BackupLedger ledger, int messages) {
        int stored = ledger.stored.size();
        int acknowledged = ledger.acknowledged.size();
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .until(() -> ledger.stored.size() >= stored + messages
                        && ledger.acknowledged.size() >= acknowledged + messages);
    }
}
