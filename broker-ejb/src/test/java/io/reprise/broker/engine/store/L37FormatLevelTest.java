package io.reprise.broker.engine.store;

import static io.reprise.broker.engine.fixture.InMemoryCluster.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.fixture.BrokerNode;
import io.reprise.broker.engine.fixture.ExpectsBackgroundError;
import io.reprise.broker.engine.vpn.EngineBroker;
import io.reprise.broker.engine.vpn.EngineInternals;
import io.reprise.broker.engine.vpn.EngineThreads;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.spi.ThreadPools;
import io.reprise.broker.model.spi.UpgradeSpi;
import io.reprise.broker.model.testing.NeedsOwnDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mariadb.jdbc.MariaDbDataSource;

/** Level 6 stands for the previous release in the tests of rolling upgrades, which lower the minimum level to it. */
@NullMarked
class L37FormatLevelTest {

    private static final long PREVIOUS_VERSION = 30;
    private static final DatabaseOptions IMPATIENT =
            DatabaseOptions.defaults().withUpgrade(UpgradePolicy.ROLLING).withLiveOwnerWait(Duration.ZERO);

    private final MariaDbServer server = MariaDbServer.shared();
    private final String schema = server.newDatabase();

    @Test
    void onlyASingleServerWithoutALiveOwnerRaisesTheLevelAtItsStart() throws SQLException {
        createAt(30, 6);
        try (Database held = connect(UpgradePolicy.HOLD)) {
            assertThat(levelAtStart(UpgradePolicy.ROLLING)).isEqualTo(FormatLevel.SIX);
            try (VpnStore owned = held.openVpn("default", "active")) {
                assertThat(owned.formatLevel()).isEqualTo(FormatLevel.SIX);
                assertThat(levelAtStart(UpgradePolicy.AUTOMATIC)).isEqualTo(FormatLevel.SIX);
            }
            assertThat(recordedVersion()).isEqualTo(PREVIOUS_VERSION);
            soon().until(() -> number("SELECT IS_FREE_LOCK('" + OwnerLock.name(schema, "default") + "')") == 1);

            assertThat(levelAtStart(UpgradePolicy.AUTOMATIC)).isEqualTo(FormatLevel.LATEST);

            try (VpnStore owned = held.openVpn("default", "standby")) {
                assertThat(owned.formatLevel()).as("a takeover reads the level").isEqualTo(FormatLevel.LATEST);
            }
            assertThat(levelAtStart(UpgradePolicy.HOLD)).isEqualTo(FormatLevel.LATEST);
        }
    }

    @Test
    @NeedsOwnDatabase
    void aMissingPrivilegeLeavesTheWayBackOpen() throws SQLException {
        createAt(30, 6);
        server.execute("GRANT SELECT, INSERT, UPDATE, DELETE ON " + schema + ".* TO no_ddl@'%' IDENTIFIED BY 'no_ddl'");
        LevelTable levels = new SqlLevelTable(dataSource("no_ddl", "no_ddl"), false, DatabaseOptions.defaults());

        assertThatThrownBy(levels::excludeOlderBrokers).hasMessageContaining("command denied");

        assertThat(levels.excludesOlderBrokers()).isFalse();
        assertThat(recordedVersion()).isEqualTo(PREVIOUS_VERSION);
    }

    @Test
    void anInterruptedFinalizingKeepsTheOldLevelAndCanBeCompleted() throws SQLException {
        createAt(30, 6);
        try (Database first = connect(UpgradePolicy.HOLD)) {
            first.levels().excludeOlderBrokers();

            try (Database second = connect(UpgradePolicy.ROLLING)) {
                assertThat(second.levels().level()).isEqualTo(FormatLevel.SIX);
                assertThat(second.levels().excludesOlderBrokers()).isTrue();
                second.levels().raise();
            }

            assertThat(first.levels().refresh()).isEqualTo(FormatLevel.LATEST);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @NeedsOwnDatabase
    @ExpectsBackgroundError("The schema migration failed")
    void aStartResumesOnTheSamePoolOnceThePrivilegesAreGranted(boolean globally) throws SQLException {
        createAt(22, 2);
        server.execute(
                "GRANT SELECT, INSERT, UPDATE, DELETE ON %s.* TO %<s@'%%' IDENTIFIED BY 'secret'".formatted(schema));
        DatabaseOptions options = DatabaseOptions.defaults();
        StandalonePool pool = StandalonePool.open(server.url(schema), schema, "secret", options);
        try (BrokerNode node = new BrokerNode(() -> Database.fromDataSource(pool.dataSource(), options))) {
            node.awaitAlarm("database-away", "ALTER command denied");

            server.execute("GRANT CREATE, ALTER ON %s.* TO %s@'%%'".formatted(globally ? "*" : schema, schema));

            soon().until(() -> UpgradeSpi.of(node.broker).storedLevel().orElse(null) == FormatLevel.LATEST);
        } finally {
            pool.close();
        }
    }

    @Test
    void aStandbyFinalizesWhenItBecomesTheActiveServer() throws SQLException {
        createAt(30, 6);
        // This release's engine plays the previous one, and needs the columns of its own entities.
        server.execute("ALTER TABLE " + schema + ".checkpoint ADD trimmed_through_time BIGINT NOT NULL DEFAULT 0");
        ThreadPools pools = new ThreadPools(Thread::new);
        EngineBroker active = EngineBroker.open(
                () -> connect(UpgradePolicy.HOLD),
                EngineThreads.start(pools),
                EngineSettings.defaults("active"),
                InstantSource.system());
        EngineBroker standby = EngineBroker.openInBackground(
                () -> connect(UpgradePolicy.AUTOMATIC),
                EngineThreads.start(pools),
                EngineSettings.defaults("standby"),
                InstantSource.system());
        try {
            EngineInternals.startFeatures(standby);
            UpgradeSpi upgrade = UpgradeSpi.of(standby);
            soon().until(() -> upgrade.storedLevel().isPresent());
            assertThatThrownBy(upgrade::finalizeUpgrade).hasMessageContaining("an older server may be active");

            active.close(Duration.ZERO);

            soon().until(() -> upgrade.level() == FormatLevel.LATEST);
        } finally {
            standby.close(Duration.ZERO);
            active.close(Duration.ZERO);
            pools.close();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @ExpectsBackgroundError("every 1.x node")
    void aNodeWaitsAtARetiredLevelUntilAnotherRaisesItOrTheOwnerStops(boolean raised) throws SQLException {
        createAt(30, 6);
        addOwner(false);
        try (Connection owner = server.connect(schema)) {
            SchemaMigration.queryLong(owner, "SELECT GET_LOCK('" + OwnerLock.name(schema, "hr") + "', 0)");
            try (BrokerNode node = new BrokerNode(() -> connect(IMPATIENT))) {
                node.awaitAlarm("database-away", "Node 'old' is still using it");
                assertThat(recordedVersion()).isEqualTo(PREVIOUS_VERSION);

                if (raised) {
                    createAt(SchemaMigration.lastVersion(FormatLevel.SEVEN), 7);
                } else {
                    SchemaMigration.queryLong(owner, "SELECT RELEASE_ALL_LOCKS()");
                }

                soon().until(() -> UpgradeSpi.of(node.broker).storedLevel().isPresent());
                assertThat(UpgradeSpi.of(node.broker).level()).isEqualTo(FormatLevel.SEVEN);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"12, 1, ROLLING", "19, 1, AUTOMATIC", "29, 5, HOLD", "30, 6, ROLLING"})
    void aRetiredLevelEndsAtTheStartAlsoAfterItsOwnerCrashed(int version, int level, UpgradePolicy policy)
            throws SQLException {
        createAt(version, level);
        addOwner(true);

        try (Database database = connect(IMPATIENT.withUpgrade(policy).withOwnerSilence(Duration.ofSeconds(1)))) {
            assertThat(database.levels().level()).isEqualTo(FormatLevel.SEVEN);
        }

        assertThat(number("SELECT MAX(level) FROM format_level")).isEqualTo(7);
        assertThat(recordedVersion()).isEqualTo(SchemaMigration.lastVersion(FormatLevel.SEVEN));
    }

    /** The active server has just stopped, and its standby takes over after the new broker's first look. */
    @Test
    void aStandbyThatTakesOverKeepsARetiredLevel() throws Exception {
        createAt(30, 6);
        addOwner(false);

        FutureTask<Database> start = new FutureTask<>(() -> connect(IMPATIENT));
        Thread starting = new Thread(start);
        starting.start();
        soon().until(() -> start.isDone()
                || Stream.of(starting.getStackTrace())
                                .anyMatch(frame -> frame.getMethodName().equals("watch"))
                        && starting.getState() == Thread.State.TIMED_WAITING);
        server.execute("UPDATE " + schema + ".vpn_owner SET node = 'standby', epoch = 2");

        assertThatThrownBy(start::get).hasMessageContaining("Node 'standby' is still using it");
        assertThat(recordedVersion()).isEqualTo(PREVIOUS_VERSION);
    }

    /** An owner on another Galera member shows no lock. */
    @Test
    void aHeartbeatAloneKeepsARetiredLevel() throws SQLException {
        createAt(30, 6);
        addOwner(true);

        var start = CompletableFuture.runAsync(
                () -> connect(IMPATIENT.withOwnerSilence(Duration.ofMinutes(1))).close());
        soon().until(() -> {
            server.execute("UPDATE " + schema + ".vpn_owner SET touch = touch + 1");
            return start.isDone();
        });

        assertThatThrownBy(start::join).hasMessageContaining("Node 'old' is still using it");
        assertThat(recordedVersion()).isEqualTo(PREVIOUS_VERSION);
    }

    @Test
    void onlyTheFirstFinalizingDeletesTheSummariesThatARestoreLeftBehind() throws SQLException {
        createAt(27, 4);
        DataSource source = dataSource(server.user(), server.password());
        SchemaMigration.run(source, false, 29);

        for (long kept : List.of(0L, 1L)) {
            server.execute("INSERT INTO " + schema + ".entry_segment VALUES ('default', 0, 512, '')");
            new SqlLevelTable(source, false, DatabaseOptions.defaults()).raise();

            assertThat(number("SELECT COUNT(*) FROM entry_segment")).isEqualTo(kept);
        }
    }

    /** A statement that waits for a table's lock, or copies the table, holds up every commit behind it. */
    @Test
    void theMigrationsOfARollingUpgradeCannotHoldUpCommits() {
        assertThat(Stream.of(FormatLevel.values())
                        .filter(level -> level.allows(FormatLevel.MINIMUM))
                        .flatMap(level -> SchemaMigration.migrations(level).stream()
                                .limit(level == FormatLevel.MINIMUM ? 1 : Long.MAX_VALUE))
                        .flatMap(file -> ((MigrationScript) MigrationScript.load(file)).statements().stream()))
                .isNotEmpty()
                .allMatch(sql -> sql.matches("(?s)CREATE TABLE .*|ALTER TABLE \\w+ WAIT 1\\s.*ALGORITHM ?= ?INSTANT"));
    }

    /** Leaves the database as a release does. Level 1 has no row. */
    private void createAt(int version, int level) throws SQLException {
        SchemaMigration.run(dataSource(server.user(), server.password()), false, version);
        if (level > 1) {
            server.execute("INSERT INTO " + schema + ".format_level (level) VALUES (" + level + ")");
        }
    }

    private FormatLevel levelAtStart(UpgradePolicy policy) {
        try (Database database = connect(policy)) {
            return database.levels().level();
        }
    }

    private void addOwner(boolean withHeartbeat) {
        server.execute(
                "INSERT INTO %s.vpn_owner (vpn, epoch, touch, node, since, heartbeat_epoch) VALUES ('hr', 1, 0, 'old', 0, %b)"
                        .formatted(schema, withHeartbeat));
    }

    private Database connect(UpgradePolicy policy) {
        return connect(DatabaseOptions.defaults().withUpgrade(policy).withMinimumLevel(FormatLevel.SIX));
    }

    private Database connect(DatabaseOptions options) {
        return Database.connect(server.url(schema), server.user(), server.password(), options);
    }

    private DataSource dataSource(String user, String password) throws SQLException {
        MariaDbDataSource dataSource = new MariaDbDataSource(server.url(schema));
        dataSource.setUser(user);
        dataSource.setPassword(password);
        return dataSource;
    }

    /** The previous release decides by this query whether it may start. */
    private long recordedVersion() throws SQLException {
        return number("SELECT MAX(CAST(version AS SIGNED)) FROM reprise_schema_history");
    }

    private long number(String query) throws SQLException {
        try (Connection connection = server.connect(schema)) {
            return SchemaMigration.queryLong(connection, query);
        }
    }
}
