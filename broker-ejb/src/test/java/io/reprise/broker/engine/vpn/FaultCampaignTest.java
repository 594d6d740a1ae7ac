package io.reprise.broker.engine.vpn;

import static io.reprise.broker.model.documentation.CampaignPage.format;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.BrokerNode;
import io.reprise.broker.engine.store.MariaDbServer;
import io.reprise.broker.engine.vpn.FaultLedger.Event;
import io.reprise.broker.engine.vpn.FaultWorkload.Load;
import io.reprise.broker.it.process.FaultyProxy;
import io.reprise.broker.model.documentation.CampaignPage;
import io.reprise.broker.model.testing.Seeds;
import io.reprise.broker.model.vpn.Broker;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A seeded sequence of faults against an active and a standby engine, in separate JVMs on one MariaDB. Two publishers fill a queue. A
 * transaction moves each message to a second queue, every third time in two phases, and a consumer drains that queue. One body in a hundred
 * is large enough to be stored in chunks.
 *
 * <p>The faults kill or freeze the active broker or the database, cut connections, drop traffic, make the database read-only, and fail
 * inserts by a trigger. The seed fixes their order and length, but not the timing of threads. Ten messages must be confirmed and ten
 * acknowledged before the next fault.
 *
 * <p>A ledger records every send, delivery and acknowledgement with its outcome, and compares each received body with the one that was
 * sent. At the end both brokers are killed, and a third drains the queues. No confirmed message may be missing, no rejected one may arrive,
 * and none may be stored, forwarded or acknowledged twice.
 */
@NullMarked
class FaultCampaignTest {
    private static final int FAULTS = Integer.getInteger("campaign.faults", 500);
    private static final int KILLS_OF_EACH = 3;
    private static final int MESSAGES_BETWEEN_FAULTS = 10;
    private static final List<String> WRITTEN_TABLES = List.of("log_entry", "checkpoint");

    /** MariaDB error codes. The broker retries 1114 ("table is full") until the write succeeds, and rejects the commit on 1644. */
    private static final List<Integer> WRITE_ERRORS = List.of(1114, 1644);

    private enum Fault {
        KILL_BROKER(2),
        KILL_DATABASE(3),
        FREEZE_BROKER(5),
        FREEZE_UNTIL_TAKEOVER(1),
        FREEZE_DATABASE(7),
        CUT_ALL(4),
        CUT_DURING_WRITE(9),
        BLACK_HOLE_UNTIL_TAKEOVER(1),
        READ_ONLY(8),
        FAILING_WRITES(10);

        private final int perFifty;

        Fault(int perFifty) {
            this.perFifty = perFifty;
        }
    }

    private final Random random = new Random(Seeds.seed());
    private final MariaDbServer server = MariaDbServer.startDedicated();
    private final String schema = BrokerNode.newSchema(server);
    private final FaultLedger ledger = new FaultLedger();

    /** The active broker comes first. */
    private final List<WorkloadProcess> brokers = new ArrayList<>();

    private int started;

    @AfterEach
    void stop() throws Exception {
        try (server) {
            killBrokers();
        }
    }

    @Test
    @Tag("campaign")
    void noMessageIsLostOrCommittedTwice() throws Exception {
        assertLedgerHolds(Load.MOSTLY_SMALL, schedule());

        CampaignPage.report(
                "Mixed faults",
                format("%,d faults", FAULTS),
                format(
                        "%,d acknowledgements were confirmed: 0 messages lost, 0 twice.",
                        ledger.count(Event.ACKNOWLEDGED)));
    }

    @Test
    @Tag("system")
    void bodiesOfMixedSizesSurviveKills() throws Exception {
        List<Fault> kills = new ArrayList<>();
        for (int i = 0; i < KILLS_OF_EACH; i++) {
            kills.addAll(List.of(Fault.KILL_BROKER, Fault.KILL_DATABASE));
        }

        assertLedgerHolds(Load.MIXED_SIZES, kills);

        assertThat(ledger.received().stream().map(FaultWorkload::sizeBytes).distinct())
                .containsExactlyInAnyOrderElementsOf(Load.MIXED_SIZES.sizesBytes());
    }

    private void assertLedgerHolds(Load load, List<Fault> faults) throws Exception {
        prepareSchema();
        startBroker(load);
        startBroker(load);
        awaitProgress("the start");

        int injected = 0;
        for (Fault fault : faults) {
            String step = "fault " + ++injected + " " + fault;
            System.out.println(Instant.now() + " " + step);
            inject(fault, brokers.get(0), load);
            awaitProgress(step);
        }
        killBrokers();
        drain();

        System.out.println(injected + " faults: " + ledger);
        assertThat(ledger.lost()).as("lost").isEmpty();
        assertThat(ledger.committedTwice()).as("committed twice").isEmpty();
        assertThat(ledger.wronglyDelivered()).as("wrongly delivered").isEmpty();
    }

    private List<Fault> schedule() {
        List<Fault> faults = new ArrayList<>();
        while (faults.size() < FAULTS) {
            Stream.of(Fault.values()).forEach(fault -> faults.addAll(Collections.nCopies(fault.perFifty, fault)));
        }
        Collections.shuffle(faults, random);
        return faults.subList(0, FAULTS);
    }

    private void inject(Fault fault, WorkloadProcess active, Load load) throws Exception {
        switch (fault) {
            case KILL_BROKER -> {
                brokers.remove(0).kill();
                startBroker(load);
            }
            case KILL_DATABASE -> {
                server.kill();
                server.start();
            }
            case FREEZE_BROKER -> {
                active.pause();
                letFaultLast();
                active.resume();
            }
            case FREEZE_UNTIL_TAKEOVER -> {
                active.pause();
                awaitTakeover();
                active.resume();
            }
            case FREEZE_DATABASE -> {
                server.pause();
                letFaultLast();
                server.resume();
            }
            case CUT_ALL -> active.proxy.cutAll();
            case CUT_DURING_WRITE ->
                active.proxy.arm(any(List.of(FaultyProxy.Fault.CUT_BEFORE, FaultyProxy.Fault.CUT_WHILE)));
            case BLACK_HOLE_UNTIL_TAKEOVER -> {
                active.proxy.blackHole();
                awaitTakeover();
                active.proxy.cutAll();
            }
            case READ_ONLY -> between("SET GLOBAL read_only = 1", "SET GLOBAL read_only = 0");
            case FAILING_WRITES ->
                between(
                        "INSERT INTO %s.failing VALUES ('%s', %d)"
                                .formatted(schema, any(WRITTEN_TABLES), any(WRITE_ERRORS)),
                        "DELETE FROM " + schema + ".failing");
        }
    }

    private void between(String begin, String end) throws InterruptedException {
        server.execute(begin);
        letFaultLast();
        server.execute(end);
    }

    private void letFaultLast() throws InterruptedException {
        Thread.sleep(random.nextInt(60, 250));
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private void awaitTakeover() {
        int before = brokers.get(1).stored();
        BrokerNode.await("the takeover", () -> brokers.get(1).stored() > before);
    }

    /** Waits until messages flow from end to end again, and finds out which broker is active. */
    private void awaitProgress(String after) {
        int first = brokers.get(0).stored() + MESSAGES_BETWEEN_FAULTS;
        int second = brokers.get(1).stored() + MESSAGES_BETWEEN_FAULTS;
        int acknowledged = ledger.count(Event.ACKNOWLEDGED) + MESSAGES_BETWEEN_FAULTS;
        BrokerNode.await(
                "progress after " + after,
                () -> ledger.count(Event.ACKNOWLEDGED) >= acknowledged
                        && (brokers.get(0).stored() >= first || brokers.get(1).stored() >= second));
        if (brokers.get(1).stored() >= second) {
            Collections.reverse(brokers);
        }
    }

    private void prepareSchema() {
        try (BrokerNode node = new BrokerNode(server.url(schema)).withQueue()) {
            node.createQueue(FaultWorkload.OUT);
        }
        server.execute("CREATE TABLE " + schema + ".failing (name VARCHAR(20), error INT)");
        for (String table : Set.copyOf(WRITTEN_TABLES)) {
            server.execute("""
                    CREATE TRIGGER %1$s.fail_%2$s BEFORE INSERT ON %1$s.%2$s FOR EACH ROW BEGIN
                      DECLARE code INT DEFAULT (SELECT error FROM failing WHERE name = '%2$s');
                      IF code IS NOT NULL THEN
                        SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = code, MESSAGE_TEXT = 'Injected write failure';
                      END IF;
                    END""".formatted(schema, table));
        }
    }

    private void startBroker(Load load) throws IOException {
        brokers.add(new WorkloadProcess(server, schema, "broker" + ++started, load, ledger));
    }

    private void killBrokers() throws Exception {
        while (!brokers.isEmpty()) {
            brokers.remove(0).kill();
        }
    }

    private void drain() {
        try (BrokerNode node = new BrokerNode(server.url(schema)).awaitReady()) {
            FaultWorkload workload = new FaultWorkload(node, ledger::add);
            BrokerNode.await("empty queues", () -> {
                workload.forward();
                workload.consume();
                return node.depth(BrokerNode.QUEUE) + node.depth(FaultWorkload.OUT) == 0;
            });
            assertThat(node.vpn().preparedBranches()).isEmpty();
            long originChangedAt = node.broker
                    .supervisor(Broker.DEFAULT_VPN)
                    .epoch()
                    .core()
                    .directory()
                    .vpn()
                    .row()
                    .originCommitNo();
            assertThat(originChangedAt)
                    .as("no fault was mistaken for a rollback of the database")
                    .isZero();
        }
    }
}
