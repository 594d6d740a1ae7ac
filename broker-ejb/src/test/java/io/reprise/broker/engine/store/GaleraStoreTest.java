package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.fixture.TestBroker;
import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.vpn.EngineBroker;
import io.reprise.broker.engine.vpn.EngineThreads;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.it.database.GaleraCluster;
import io.reprise.broker.it.database.GaleraMember;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.SlotLease;
import io.reprise.broker.model.spi.ThreadPools;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.vpn.Broker;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the store on three Galera members, and kills, freezes and cuts off the one in use. Each epoch must have one owner, no entry may be
 * lost, and an unsafe member must be refused.
 */
@NullMarked
@Tag("system")
class GaleraStoreTest {
    private static final String VPN = Broker.DEFAULT_VPN;
    private static final DatabaseOptions OPTIONS =
            DatabaseOptions.defaults().withAnswerTimeout(Duration.ofSeconds(3)).withOwnerSilence(Duration.ofSeconds(3));
    private static final GaleraCluster GALERA = GaleraCluster.start(Path.of("target", "galera"));
    private static final AtomicInteger SCHEMAS = new AtomicInteger();

    private final String schema = "store" + SCHEMAS.incrementAndGet();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @BeforeEach
    void createSchema() {
        GALERA.members().forEach(member -> member.execute("CREATE DATABASE IF NOT EXISTS " + schema));
    }

    @AfterEach
    void stopThreads() {
        threads.shutdownNow();
    }

    @AfterAll
    static void stop() {
        GALERA.close();
    }

    @RepeatedTest(4)
    void migratesFromAllMembersAtOnceAndGrantsEachEpochOnce() {
        List<Database> nodes = concurrently(GALERA.members(), this::connect);
        try {
            assertThat(nodes.stream().map(Database::identity).distinct()).hasSize(1);
            for (int epoch = 1; epoch <= 20; epoch++) {
                OwnerRow observed = nodes.get(epoch % 3).owners().read().get(0);

                List<VpnStore> winners = concurrently(nodes, node -> contend(node, observed)).stream()
                        .flatMap(Optional::stream)
                        .toList();

                winners.forEach(VpnStore::close);
                assertThat(winners).extracting(VpnStore::epoch).containsExactly((long) epoch);
            }
            connect(member(0)).close();
        } finally {
            nodes.forEach(Database::close);
        }
    }

    @Test
    void fencesAnOwnerThatIsAppendingOnAnotherMember() {
        try (Database a = connect(member(0));
                Database b = connect(member(1));
                VpnStore old = takeOver(a)) {
            AtomicLong confirmed = new AtomicLong(TestDatabase.appendEntries(old, 2, 10));
            CompletableFuture<Void> appending = CompletableFuture.runAsync(
                    () -> {
                        while (confirmed.get() < 1_000
                                && append(old, confirmed.get() + 1) == AppendResult.Kind.COMMITTED) {
                            confirmed.incrementAndGet();
                        }
                    },
                    threads);

            try (VpnStore next = await().atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .until(() -> takeOver(b), Objects::nonNull)) {
                appending.join();
                assertThat(next.openingCommitNo()).isEqualTo(confirmed.get() + 1);
                assertThat(append(old, confirmed.get() + 1)).isEqualTo(AppendResult.Kind.FENCED);
                assertThatThrownBy(() -> old.deleteEntries(List.of(2L))).isInstanceOf(FencedException.class);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"kill", "freeze", "cut off", "full transfer"})
    void keepsItsEpochWhenTheMemberInUseFails(String fault) {
        try (Database database = connect(GALERA.jdbcUrl(schema));
                VpnStore store = takeOver(database)) {
            TestDatabase.appendEntries(store, 2, 9);

            switch (fault) {
                case "freeze" -> member(0).freeze();
                case "cut off" -> member(0).cutOff();
                default -> member(0).kill();
            }
            TestDatabase.appendEntries(store, 11, 10);
            if (fault.equals("full transfer")) {
                member(0).rejoinWithFullTransfer();
            } else {
                member(0).rejoin();
            }

            assertThat(store.verifyOwnership()).isTrue();
            try (Database rejoined = connect(member(0));
                    VpnStore next = takeOver(rejoined)) {
                assertThat(next.readHeads(1, 20)).hasSize(20);
                assertThat(rejoined.identity()).isEqualTo(database.identity());
            }
        }
    }

    @Test
    void refusesAMemberThatDoesNotFlushCommits() {
        try (Database database = connect(GALERA.jdbcUrl(schema))) {
            member(1).execute("SET GLOBAL innodb_flush_log_at_trx_commit = 2");
            member(0).kill();
            try {
                await().atMost(Duration.ofMinutes(1))
                        .untilAsserted(() -> assertThatThrownBy(database::vpnNames)
                                .hasMessageContainingAll("member2", "innodb_flush_log_at_trx_commit = 2"));
            } finally {
                member(1).execute("SET GLOBAL innodb_flush_log_at_trx_commit = 1");
                member(0).rejoin();
            }
        }
    }

    @Test
    void anUnclusteredBrokerReplacesASilentOwnerButNotALiveOne() {
        try (Database killed = connect(member(0));
                VpnStore silent = takeOver(killed);
                ThreadPools pools = new ThreadPools(Executors.defaultThreadFactory())) {
            EngineBroker broker = open(1, pools);
            try {
                assertThat(silent.verifyOwnership()).isFalse();
                assertThatThrownBy(() -> open(2, pools).close(Duration.ZERO))
                        .hasMessageContaining("is owned by 'node1'");
            } finally {
                broker.close(Duration.ZERO);
            }
        }
    }

    @Test
    void anUpgradeIsFinalizedOnAnotherMemberWhileTheOwnerAppends() {
        DatabaseOptions held = OPTIONS.withUpgrade(UpgradePolicy.HOLD).withMinimumLevel(FormatLevel.SIX);
        try (Database owner = Database.connect(member(0).jdbcUrl(schema), GALERA.user(), GALERA.password(), held);
                Database other = Database.connect(member(1).jdbcUrl(schema), GALERA.user(), GALERA.password(), held);
                VpnStore store = takeOver(owner)) {
            assertThat(store.formatLevel()).isEqualTo(FormatLevel.SIX);
            CompletableFuture<Void> finalizing = CompletableFuture.runAsync(
                    () -> {
                        other.levels().excludeOlderBrokers();
                        other.levels().raise();
                    },
                    threads);
            long last = store.openingCommitNo();
            do {
                assertThat(append(store, ++last)).isEqualTo(AppendResult.Kind.COMMITTED);
            } while (!finalizing.isDone());
            finalizing.join();

            assertThat(owner.levels().refresh()).isEqualTo(FormatLevel.LATEST);
            try (Database third = connect(member(2));
                    VpnStore next = takeOver(third)) {
                assertThat(next.openingCommitNo()).isEqualTo(last + 1);
            }
        }
    }

    @Test
    void aFenceAgreesWithATransactionOnAnotherMember() throws SQLException {
        try (Database database = connect(member(0));
                VpnStore store = takeOver(database);
                Connection application = DriverManager.getConnection(
                        member(1).jdbcUrl(schema) + "?sessionVariables=wsrep_sync_wait=3",
                        GALERA.user(),
                        GALERA.password())) {
            SlotStore slots = store.slots();
            SlotProcedure procedure = slots.procedure(new byte[16]);
            slots.create(List.of(1L));
            application.setAutoCommit(false);
            long epoch = SlotStore.FIRST_EPOCH;
            Set<Boolean> outcomes = new HashSet<>();
            for (long race = 1; race <= 500; race++) {
                byte[] unit = ByteBuffer.allocate(Long.BYTES).putLong(race).array();
                assertThat(SlotProcedure.call(
                                application, procedure.lease(new SlotLease.Id(1, race), epoch, race, unit)))
                        .isTrue();
                CompletableFuture<List<SlotStore.Row>> fence =
                        CompletableFuture.supplyAsync(() -> fenceUnlocked(slots), threads);
                LockSupport.parkNanos(race % 25 * 400_000);
                boolean committed = tryCommit(application);

                SlotStore.Row fenced = fence.join().get(0);
                assertThat(fenced.stamp() == race).as("race %d", race).isEqualTo(committed);
                outcomes.add(committed);
                epoch = fenced.epoch();
            }
            assertThat(outcomes).hasSize(2);
        }
    }

    /** A member that has not yet applied a slot's last change would abort the transaction that writes it next. */
    @Test
    void aSlotRestsLongEnoughForTransactionsOnDifferentMembers() throws SQLException {
        // During a stall, idle slots would be cleared, which takes their turn as a lease does.
        EngineSettings withoutClearing = TestSettings.defaults("test")
                .withBackgroundTaskInterval(Duration.ofHours(1))
                .build();
        try (TestBroker broker = TestBroker.onDatabase(
                        member(0).jdbcUrl(schema), GALERA.user(), GALERA.password(), withoutClearing);
                Connection first =
                        DriverManager.getConnection(member(1).jdbcUrl(schema), GALERA.user(), GALERA.password());
                Connection second =
                        DriverManager.getConnection(member(2).jdbcUrl(schema), GALERA.user(), GALERA.password())) {
            broker.createQueue("q", "q");
            VpnSpi vpn = broker.broker.vpn(Broker.DEFAULT_VPN);
            vpn.completeSlot(vpn.leaseSlot(new WorkUnit()).id(), true).await();
            List<Connection> applications = List.of(first, second);
            for (Connection application : applications) {
                try (Statement catchUp = application.createStatement()) {
                    catchUp.execute("SET STATEMENT wsrep_sync_wait = 1 FOR SELECT COUNT(*) FROM commit_slot");
                }
                application.setAutoCommit(false);
            }
            Map<Long, Integer> lastUse = new HashMap<>();

            for (int number = 0; number < 400; number++) {
                Connection application = applications.get(number / 7 % 2);
                SlotLease lease = vpn.leaseSlot(WorkUnit.publishing(TestVpn.message("q", "out")));
                assertThat(SlotProcedure.call(application, lease)).isTrue();
                application.commit();
                vpn.completeSlot(lease.id(), true).await().orThrow();

                assertThat(number - lastUse.getOrDefault(lease.id().slot(), -1_000))
                        .isGreaterThan(128);
                lastUse.put(lease.id().slot(), number);
            }
        }
    }

    /** The member locks the row while it applies the other's commit. */
    private static List<SlotStore.Row> fenceUnlocked(SlotStore slots) {
        return Stream.generate(() -> slots.fence(List.of(1L)))
                .filter(rows -> !rows.isEmpty())
                .findFirst()
                .orElseThrow();
    }

    private static boolean tryCommit(Connection application) throws SQLException {
        try {
            application.commit();
            return true;
        } catch (SQLException conflict) {
            assertThat(SqlFailure.isDeadlock(conflict)).as(conflict.toString()).isTrue();
            application.rollback();
            return false;
        }
    }

    private EngineBroker open(int member, ThreadPools pools) {
        return EngineBroker.open(
                () -> connect(member(member)),
                EngineThreads.start(pools),
                TestSettings.defaults("node" + member).build(),
                InstantSource.system());
    }

    private static AppendResult.Kind append(VpnStore store, long commitNo) {
        return store.append(TestEntries.entry(VPN, store.epoch(), commitNo)).kind();
    }

    private static Optional<VpnStore> contend(Database node, OwnerRow observed) {
        try {
            return Optional.of(node.owners().takeOver(observed, "node", "address"));
        } catch (BrokerException lost) {
            assertThat(lost.code()).as(lost.toString()).isEqualTo(ErrorCode.LIVE_OWNER_EXISTS);
            return Optional.empty();
        }
    }

    private static VpnStore takeOver(Database node) {
        return node.owners().takeOver(node.owners().read().get(0), "node", "address");
    }

    private <A, B> List<B> concurrently(List<A> inputs, Function<A, B> work) {
        List<CompletableFuture<B>> running = inputs.stream()
                .map(input -> CompletableFuture.supplyAsync(() -> work.apply(input), threads))
                .toList();
        return running.stream().map(CompletableFuture::join).toList();
    }

    private static GaleraMember member(int index) {
        return GALERA.members().get(index);
    }

    private Database connect(GaleraMember member) {
        return connect(member.jdbcUrl(schema));
    }

    private static Database connect(String url) {
        return Database.connect(url, GALERA.user(), GALERA.password(), OPTIONS);
    }
}
