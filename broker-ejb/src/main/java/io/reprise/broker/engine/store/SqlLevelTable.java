package io.reprise.broker.engine.store;

import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.vpn.Broker;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.hibernate.jdbc.ReturningWork;

/** The table {@code format_level}, and the migrations that go with each level. Thread-safe. */
final class SqlLevelTable implements LevelTable {

    private final DataSource dataSource;
    private final boolean galera;
    private final UpgradePolicy policy;
    private final AtomicReference<FormatLevel> level = new AtomicReference<>(FormatLevel.OLDEST);

    SqlLevelTable(DataSource dataSource, boolean galera, UpgradePolicy policy) {
        this.dataSource = dataSource;
        this.galera = galera;
        this.policy = policy;
    }

    /** Migrates the schema as far as its level and the policy allow. */
    void migrateAtStart() {
        if (refresh() != FormatLevel.LATEST && query(this::raisesAtStart)) {
            raise();
        } else {
            SchemaMigration.run(dataSource, galera, SchemaMigration.lastVersion(level()));
        }
    }

    private boolean raisesAtStart(Connection connection) throws SQLException {
        boolean cannotRoll =
                SchemaMigration.appliedVersion(connection) < SchemaMigration.lastVersion(FormatLevel.OLDEST);
        return switch (policy) {
            case AUTOMATIC -> cannotRoll || !isServed(connection);
            case ROLLING -> cannotRoll;
            case HOLD -> false;
        };
    }

    /** On Galera there is no lock to ask, so an owner counts until it has released the VPN or has been replaced. */
    private boolean isServed(Connection connection) throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(
                galera ? "SELECT NOT released FROM vpn_owner WHERE vpn = ?" : "SELECT IS_USED_LOCK(?) IS NOT NULL")) {
            query.setString(
                    1, galera ? Broker.DEFAULT_VPN : OwnerLock.name(connection.getCatalog(), Broker.DEFAULT_VPN));
            try (ResultSet row = query.executeQuery()) {
                return row.next() && row.getBoolean(1);
            }
        }
    }

    @Override
    public FormatLevel level() {
        return Objects.requireNonNull(level.get());
    }

    @Override
    public UpgradePolicy policy() {
        return policy;
    }

    @Override
    public FormatLevel refresh() {
        return query(this::refresh);
    }

    /** Reads the level on the given connection, and refuses the schema of a newer release. */
    FormatLevel refresh(Connection connection) throws SQLException {
        if (SchemaMigration.appliedVersion(connection) > SchemaMigration.lastVersion(FormatLevel.ONE)) {
            long stored = SchemaMigration.queryLong(connection, "SELECT COALESCE(MAX(level), 1) FROM format_level");
            level.accumulateAndGet(
                    FormatLevel.numbered((int) stored), (known, read) -> known.allows(read) ? known : read);
        }
        return level();
    }

    @Override
    public boolean excludesOlderBrokers() {
        return query(SchemaMigration::appliedVersion) >= SchemaMigration.firstVersion(FormatLevel.LATEST);
    }

    @Override
    public void excludeOlderBrokers() {
        SchemaMigration.run(dataSource, galera, SchemaMigration.firstVersion(FormatLevel.LATEST));
    }

    @Override
    public void raise() {
        SchemaMigration.run(dataSource, galera);
        Conflicts.retry(() -> query(connection -> {
            try (Statement insert = connection.createStatement()) {
                return insert.executeUpdate(
                        "INSERT IGNORE INTO format_level (level) VALUES (" + FormatLevel.LATEST.number() + ")");
            }
        }));
        level.set(FormatLevel.LATEST);
    }

    private <T> T query(ReturningWork<T> work) {
        try (Connection connection = dataSource.getConnection()) {
            return work.execute(connection);
        } catch (SQLException failure) {
            throw DatabaseFailures.toBrokerException(failure);
        }
    }
}
