package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.BrokerNode;
import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.it.process.FaultyProxy;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.store.LogEntry;
import io.reprise.broker.model.testing.NeedsOwnDatabase;
import io.reprise.broker.model.vpn.VpnName;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Reads of the log cost one round trip, and still return nothing from a read-only server [LOG.md L9]. */
@NeedsOwnDatabase
class L9LogReadTest {
    private static final MariaDbServer SERVER = MariaDbServer.startDedicated("--debug-no-sync");
    private static final String SCHEMA = BrokerNode.newSchema(SERVER);
    private static final AtomicInteger VPNS = new AtomicInteger();

    /** Two connections for the VPN, and two for everything else. */
    private static final int SMALLEST_POOL = 4;

    private final FaultyProxy network = new FaultyProxy(SERVER.port(), "FROM log_entry FORCE");
    private final PingingPool pool = new PingingPool(SERVER.url(SCHEMA, network.port()), SMALLEST_POOL);
    private final Database database =
            Database.fromDataSource(pool, BrokerNode.OPTIONS.withAnswerTimeout(Duration.ofHours(1)));
    private final VpnStore store = openFilledVpn(database);

    L9LogReadTest() throws IOException {}

    private static VpnStore openFilledVpn(Database database) {
        String vpn = "vpn" + VPNS.incrementAndGet();
        database.createVpn(VpnName.of(vpn), VpnSettings.DEFAULTS);
        VpnStore store = database.openVpn(vpn, "owner");
        for (long commitNo = 2; commitNo <= 30; commitNo++) {
            store.append(TestEntries.entry(vpn, store.epoch(), commitNo, new byte[10]));
        }
        return store;
    }

    @AfterEach
    void close() throws IOException {
        SERVER.execute("SET GLOBAL read_only = OFF");
        store.close();
        database.close();
        pool.close();
        network.close();
    }

    @AfterAll
    static void stop() {
        SERVER.close();
    }

    private List<Runnable> everyKindOfRead() {
        UploadRef upload = new UploadRef(store.epoch(), store.upload(new byte[10]));
        return List.of(
                () -> assertReadsHeads(store, 3L, 4L, 5L),
                () -> assertReadsHeads(store, 7L, 5L, 4L),
                () -> assertReadsHeads(store, 2L, 29L),
                () -> assertThat(store.readEntries(List.of(2L, 3L), VpnStore.ANY_SIZE))
                        .hasSize(2),
                () -> assertThat(store.scanEntries(2, 4)).hasSize(3),
                () -> assertThat(store.readBody(2, 10, 1, 5)).hasSize(5),
                () -> assertThat(store.readUpload(upload, 1, 5)).hasSize(5));
    }

    private static void assertReadsHeads(VpnStore store, Long... commitNos) {
        assertThat(store.readHeads(List.of(commitNos), VpnStore.ANY_SIZE))
                .extracting(LogEntry::commitNo)
                .containsExactly(commitNos);
    }

    @Test
    void eachFurtherReadCostsOneRoundTrip() throws SQLException {
        List<Runnable> reads = everyKindOfRead();
        // The pool opens connections in the background, unless it is full.
        try (Connection third = pool.getConnection();
                Connection fourth = pool.getConnection()) {
            assertThat(third).isNotSameAs(fourth);
        }
        assertReadsHeads(store, 2L);
        long before = network.roundTrips();

        reads.forEach(Runnable::run);

        assertThat(network.roundTrips() - before).isEqualTo(reads.size());
    }

    @Test
    void aFullPageOfScatteredEntriesDoesNotScanTheLog() {
        SERVER.execute(
                "INSERT INTO %s.log_entry SELECT '%s', seq, 1, 0, 0, 0, 0, 0, 0, 'head', NULL FROM %1$s.seq_100_to_30000"
                        .formatted(SCHEMA, store.vpn()));
        String rowsRead =
                "SELECT VARIABLE_VALUE FROM information_schema.GLOBAL_STATUS WHERE VARIABLE_NAME = 'ROWS_READ'";

        for (long distance : List.of(1L, 2L, 25L)) {
            long before = Long.parseLong(SERVER.query(rowsRead));
            assertReadsHeads(
                    store,
                    Stream.iterate(1_000L, last -> last + distance).limit(1_024).toArray(Long[]::new));
            assertThat(Long.parseLong(SERVER.query(rowsRead)) - before)
                    .as("%d apart", distance)
                    .isBetween(1_024L, 4_000L);
        }
    }

    @Test
    void aKeptConnectionReadsNothingOnceItsServerIsReadOnly() {
        for (Runnable read : everyKindOfRead()) {
            SERVER.execute("SET GLOBAL read_only = OFF");
            Awaitility.await()
                    .atMost(BrokerNode.TIMEOUT)
                    .ignoreException(StoreUnavailableException.class)
                    .untilAsserted(read::run);
            read.run();

            SERVER.execute("SET GLOBAL read_only = ON");

            assertThatThrownBy(read::run)
                    .isInstanceOf(StoreUnavailableException.class)
                    .hasMessageContaining("read-only");
        }
    }

    @Test
    void aUserWhoIsExemptFromReadOnlyStillReads() {
        try (Database privileged =
                        Database.connect(SERVER.url(SCHEMA), SERVER.user(), SERVER.password(), BrokerNode.OPTIONS);
                VpnStore exempt = openFilledVpn(privileged)) {
            assertReadsHeads(exempt, 2L);

            SERVER.execute("SET GLOBAL read_only = ON");

            assertReadsHeads(exempt, 2L, 3L);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"CUT_BEFORE", "HOLD_ANSWER"})
    void aReadIsRepeatedIfTheKeptConnectionIsDeadOrSilent(FaultyProxy.Fault fault) {
        assertReadsHeads(store, 2L);
        network.arm(fault);

        assertReadsHeads(store, 2L, 3L);

        assertThat(network.isArmed()).isFalse();
    }

    @Test
    void readersShareTheSmallestPoolAndLeaveItToOtherWork() {
        Runnable reader = () -> IntStream.range(0, 50).forEach(i -> assertReadsHeads(store, 2L));
        Runnable other = () -> IntStream.range(0, 10).forEach(i -> database.vpnNames());

        Stream.of(reader, reader, reader, other, reader, reader, reader)
                .map(work -> CompletableFuture.runAsync(work, task -> new Thread(task).start()))
                .toList()
                .forEach(CompletableFuture::join);
        database.vpnNames();

        assertThat(pool.getHikariPoolMXBean().getActiveConnections())
                .as("the VPN's own")
                .isEqualTo(2);
    }
}
