package io.reprise.broker.it.release;

import static io.reprise.broker.model.endpoint.EndpointKind.QUEUE;

import io.reprise.broker.engine.store.UpgradePolicy;
import io.reprise.broker.it.database.DatabaseDump;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.database.MariaDbSettings;
import io.reprise.broker.it.suite.BrokerDatabase;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.message.PublisherStamp;
import io.reprise.broker.model.object.DivertAttributes;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.session.SessionChange;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConnectionEnd;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerHandler;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.NetworkReceivers;
import io.reprise.broker.model.spi.consumer.SynchronousReceiver;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Replay;
import io.reprise.broker.model.vpn.VpnName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.awaitility.Awaitility;

/** Writes the database that {@link ReleasedDataTest} opens. It runs on the classes of the newest release. */
final class SampleData {
    static final String SECOND_VPN = "second";
    static final BranchId BRANCH = new BranchId(7, new byte[] {1, 2, 3}, new byte[] {4});
    static final BranchId HEURISTIC_BRANCH = new BranchId(7, new byte[] {5}, new byte[] {6});
    static final String SESSION = "device";
    static final long DELIVERY_TIME_MILLIS =
            Instant.parse("2200-01-01T00:00:00Z").toEpochMilli();

    /** More than the 1,000 messages that a replay copies ahead, so the replay stays in the middle of the log. */
    static final int LOGGED = 1_100;

    static final int REPLAYED = 3;

    /** Large enough to be stored in chunks, outside the {@code log_entry} row that commits its message. */
    static final String LARGE_TEXT = "0123456789".repeat(30_000);

    private static final int INDEX_BLOCK_ENTRIES = 512;

    static final EndpointSettings DEFAULTS = EndpointSettings.clientCreated(QUEUE);

    private final SampleBroker broker;
    final VpnSpi vpn;
    final Caller caller;
    final AdministrationSpi administration;

    private SampleData(SampleBroker broker, String vpnName) {
        this.broker = broker;
        vpn = broker.broker().vpn(vpnName);
        caller = Caller.management(vpnName);
        administration = broker.broker().administration(vpnName);
    }

    /**
     * Fills two VPNs alike and returns the lines of the dump. The default VPN's state is in checkpoint rows, and the
     * second VPN's state is only in {@code log_entry} rows (one per commit), so both stored forms are covered.
     */
    static List<String> dump(UpgradePolicy policy) throws IOException, SQLException {
        Path folder = Files.createTempDirectory("reprise-release");
        try (EmbeddedMariaDb server = EmbeddedMariaDb.start(MariaDbSettings.temporary(folder));
                Connection connection = server.connect();
                Statement sql = connection.createStatement()) {
            List<SlotLease> leases;
            try (SampleBroker broker =
                    new SampleBroker(new BrokerDatabase(server.jdbcUrl(), server.user(), server.password()), policy)) {
                SampleData first = new SampleData(broker, Broker.DEFAULT_VPN);
                first.write();
                first.awaitCheckpoint();

                sql.execute("ALTER TABLE checkpoint ADD CONSTRAINT log_only CHECK (vpn <> '" + SECOND_VPN + "')");
                broker.broker().createVpn(VpnName.of(SECOND_VPN), VpnSettings.DEFAULTS);
                SampleData second = new SampleData(broker, SECOND_VPN);
                second.write();
                broker.broker().createVpn(VpnName.of(SchemaV29Data.PAGED_VPN), VpnSettings.DEFAULTS);
                new SchemaV29Data(new SampleData(broker, SchemaV29Data.PAGED_VPN)).writePagedLog(sql);
                new OriginData(broker.broker()).write();
                leases = List.of(new SchemaV18Data(first).leaseSlot(), new SchemaV18Data(second).leaseSlot());
            }
            for (SlotLease lease : leases) {
                SchemaV18Data.commit(lease, connection);
            }
            sql.execute("ALTER TABLE checkpoint DROP CONSTRAINT log_only");
            Path dump = folder.resolve("dump.sql");
            DatabaseDump.write(server, EmbeddedMariaDb.DATABASE, dump);
            return Files.readAllLines(dump);
        }
    }

    static MessageBuilder message(String topic, String text) {
        return Message.to(TopicName.of(topic)).text(text);
    }

    static Message detailedMessage(String vpnName) {
        return message("backlog/eu", "order in " + vpnName)
                .priority(7)
                .messageId("ID:order-1")
                .correlationId("request-1")
                .replyTo(TopicName.of("replies"))
                .type("order")
                .publisher(new PublisherStamp("shop", 1))
                .property("city", "Zürich")
                .property("amount", 42L)
                .build();
    }

    Replay replay() {
        return broker.broker().replay();
    }

    ConsumerFlow bind(String queue) {
        return bind(broker.broker(), vpn.name(), queue);
    }

    static ConsumerFlow bind(BrokerSpi broker, String vpnName, String queue) {
        return broker.redelivery().bindFlow(Caller.management(vpnName), new BindRequest(QUEUE, queue, "release-test"));
    }

    static Delivery next(ConsumerSession session) {
        return Objects.requireNonNull(
                new SynchronousReceiver(session).receive(Duration.ofSeconds(30)), "No message was delivered");
    }

    private void write() throws IOException {
        backlog();
        failedMessage("counted", DEFAULTS);
        failedMessage("poison", DEFAULTS.with(EndpointAttributes.MAX_REDELIVERY, 2L));
        createQueue("delayed", DEFAULTS);
        publish(message("delayed/1", "later").deliveryTimeMillis(DELIVERY_TIME_MILLIS));
        publish(message("prices/acme", "replaced").retained(true));
        publish(message("prices/acme", "price in " + vpn.name()).retained(true));
        preparedBranch();
        runningReplay();
        sessionRecord();
        heuristicOutcome();
        doubtedDelivery();
        new SchemaV18Data(this).write();
        new SchemaV22Data(this, replay(), caller).write();
        new SchemaV24Data(this, broker.broker(), caller).write();
        new SchemaV27Data(this, replay(), caller).write();
        new SchemaV29Data(this).write();
        administration.changeVpn(administration.vpn().settings().with(VpnAttributes.SPOOL_RESERVE_PERCENT, 15L), -1);
    }

    private void sessionRecord() {
        vpn.commit(new WorkUnit().change(new SessionChange(SESSION, "key", new byte[] {1, 2})))
                .orThrow();
    }

    private void heuristicOutcome() {
        vpn.prepare(
                        HEURISTIC_BRANCH,
                        WorkUnit.publishing(message("unrouted", "rolled back").build()))
                .orThrow();
        administration.transactions().rollback(HEURISTIC_BRANCH);
    }

    private void doubtedDelivery() {
        createQueue("doubted", DEFAULTS);
        publish(message("doubted/1", "open on a lost connection"));
        try (ConsumerFlow flow = bind("doubted")) {
            NetworkReceivers connection = vpn.openRemoteConnection(ForkJoinPool.commonPool());
            nextRemote(connection, flow);
            connection.end(ConnectionEnd.LOST);
        }
    }

    static Delivery nextRemote(NetworkReceivers connection, ConsumerFlow flow) {
        CompletableFuture<Delivery> sent = new CompletableFuture<>();
        ConsumerHandler handler = new ConsumerHandler() {
            @Override
            public void onDelivery(Delivery delivery) {
                sent.complete(delivery);
            }

            @Override
            public void onIdle() {}

            @Override
            public void onError(RuntimeException cause) {
                sent.completeExceptionally(cause);
            }

            @Override
            public void onEnd(FlowEnd end) {
                sent.completeExceptionally(new IllegalStateException("The flow ended: " + end));
            }
        };
        connection.attach(flow, handler).addCredit(1);
        return sent.orTimeout(30, TimeUnit.SECONDS).join();
    }

    /**
     * Commits until the first block of the in-memory log index is full, and waits for a checkpoint after it. A restart
     * skips only whole blocks of commits, so with fewer it would not rely on the checkpoint.
     */
    private void awaitCheckpoint() {
        while (administration.statistics().lastCommitNo() <= INDEX_BLOCK_ENTRIES) {
            publish(message("filler", ""));
        }
        Awaitility.await().until(() -> administration.statistics().tailFromCommitNo() >= INDEX_BLOCK_ENTRIES);
    }

    private void backlog() {
        createQueue("backlog", DEFAULTS);
        publish(message("backlog/eu", "acknowledged"));
        vpn.commit(WorkUnit.publishing(detailedMessage(vpn.name()))).orThrow();
        publish(message("backlog/us", LARGE_TEXT));
        receive("backlog", 1, delivery -> vpn.commit(WorkUnit.acknowledging(delivery)));
    }

    private void failedMessage(String queue, EndpointSettings settings) {
        createQueue(queue, settings);
        publish(message(queue + "/1", "failed twice"));
        receive(queue, 2, delivery -> vpn.fail(delivery).await());
    }

    private void preparedBranch() {
        createQueue("xa", DEFAULTS);
        publish(message("xa/1", "request"));
        Message reply = message("xa/2", "reply").build();
        receive(
                "xa",
                1,
                delivery -> vpn.prepare(BRANCH, WorkUnit.acknowledging(delivery).publish(reply)));
    }

    void createReplayLog() {
        administration.createReplayLog(
                "log",
                ReplayLogSettings.DEFAULTS
                        .with(ReplayLogAttributes.MAX_SPOOL_USAGE, 10L)
                        .with(ReplayLogAttributes.INGRESS_ENABLED, true)
                        .with(ReplayLogAttributes.EGRESS_ENABLED, true));
    }

    private void runningReplay() {
        createReplayLog();
        createQueue("replay", DEFAULTS.with(EndpointAttributes.MAX_DELIVERED_UNACKED_MSGS_PER_FLOW, 100L));
        WorkUnit events = new WorkUnit();
        for (int i = 0; i < LOGGED; i++) {
            events.publish(message("replay/1", "event " + i).build());
        }
        vpn.commit(events).orThrow();
        replay().start(caller, QUEUE, "replay", ReplayRequest.from(new ReplayStart.Beginning()));
        receive("replay", REPLAYED, delivery -> vpn.commit(WorkUnit.acknowledging(delivery)));
        publish(message("replay/1", "event " + LOGGED));
    }

    void createQueue(String name, EndpointSettings settings) {
        administration.createEndpoint(QUEUE, name, settings, List.of(TopicFilter.of(name + "/>")));
    }

    void createDivert(String name, String source, String target) {
        Map<String, Object> settings = Map.of("enabled", true, "sourceTopic", source, "targetTopic", target);
        administration
                .objects()
                .create(
                        ObjectName.of(ObjectKind.DIVERT, name),
                        DivertAttributes.ALL.defaults().with(settings));
    }

    void publish(MessageBuilder message) {
        vpn.commit(WorkUnit.publishing(message.build())).orThrow();
    }

    void receive(String queue, int count, Function<Delivery, CommitOutcome> settle) {
        try (ConsumerFlow flow = bind(queue)) {
            ConsumerSession session = flow.openSession();
            for (int i = 0; i < count; i++) {
                settle.apply(next(session)).orThrow();
            }
        }
    }
}
