package io.reprise.broker.engine.store;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.spi.UpgradeSpi;
import io.reprise.broker.model.vpn.Broker;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import javax.sql.DataSource;
import org.hibernate.jdbc.ReturningWork;

/** The table {@code format_level}, and the migrations that go with each level. Thread-safe. */
final class SqlLevelTable implements LevelTable {
    /** Loading a backup from before level 5 leaves the summaries of other rows behind. Nothing else uses their table below level 5 [LOG.md L54]. */
    private static final String DELETE_STALE_SEGMENTS =
            "DELETE FROM entry_segment WHERE NOT EXISTS (SELECT 1 FROM format_level WHERE level >= 5)";

    private final DataSource dataSource;
    private final boolean galera;
    private final DatabaseOptions options;
    private final AtomicReference<FormatLevel> level = new AtomicReference<>(FormatLevel.OLDEST);

    SqlLevelTable(DataSource dataSource, boolean galera, DatabaseOptions options) {
        this.dataSource = dataSource;
        this.galera = galera;
        this.options = options;
    }

    /** Migrates the schema to the minimum level at least, and further if the policy allows it. */
    void migrateAtStart() {
        FormatLevel minimum = options.minimumLevel();
        boolean stoppedUpgrade = !refresh().allows(minimum);
        if (stoppedUpgrade) {
            excludeRetiredLevels();
        }
        if (level() != FormatLevel.LATEST && raisesAtStart(stoppedUpgrade)) {
            raise();
        } else if (!level().allows(minimum)) {
            raiseTo(minimum);
        } else {
            SchemaMigration.run(dataSource, galera, SchemaMigration.lastVersion(level()));
        }
    }

    /** Shuts out the releases below the minimum level. Throws while one of them runs on the database. */
    private void excludeRetiredLevels() {
        EarlierOwners owners = query(EarlierOwners::read);
        if (owners.first().isEmpty()) {
            return;
        }
        query(connection -> owners.watch(connection, options)).ifPresent(this::refuseUnlessRaised);
        SchemaMigration.run(dataSource, galera, SchemaMigration.firstVersion(options.minimumLevel()));
        // One of them may have taken a VPN over since the first check.
        query(owners::running).ifPresent(this::refuseUnlessRaised);
    }

    /** The running node may have raised the level meanwhile, as when two nodes of this release start together. */
    private void refuseUnlessRaised(String runningNode) {
        if (!refresh().allows(options.minimumLevel())) {
            throw new BrokerException(
                    ErrorCode.DATABASE_ACCESS_REFUSED,
                    UpgradeSpi.WAITING + " until every 1.x node has stopped, including standbys. Node '" + runningNode
                            + "' is still using it. Stop or upgrade that node.");
        }
    }

    /** @param stoppedUpgrade whether the database is new or was below the minimum level, so that no release can go back to it */
    private boolean raisesAtStart(boolean stoppedUpgrade) {
        return switch (policy()) {
            case AUTOMATIC -> stoppedUpgrade || !query(this::isServed);
            case ROLLING -> stoppedUpgrade;
            case HOLD -> false;
        };
    }

    /** On Galera there is no lock to ask, so an owner counts until it has released the VPN or has been replaced. */
    private boolean isServed(Connection connection) throws SQLException {
        return galera
                ? SchemaMigration.queryLong(
                                connection,
                                "SELECT COUNT(*) FROM vpn_owner WHERE NOT released AND vpn = '" + Broker.DEFAULT_VPN
                                        + "'")
                        > 0
                : OwnerLock.isHeld(connection, Broker.DEFAULT_VPN);
    }

    @Override
    public FormatLevel level() {
        return Objects.requireNonNull(level.get());
    }

    @Override
    public UpgradePolicy policy() {
        return options.upgrade();
    }

    @Override
    public FormatLevel refresh() {
        return query(this::refresh);
    }

    /** Reads the level on the given connection, and refuses the schema of a newer release. */
    FormatLevel refresh(Connection connection) throws SQLException {
        if (SchemaMigration.appliedVersion(connection) > SchemaMigration.lastVersion(FormatLevel.OLDEST)) {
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
        raiseTo(FormatLevel.LATEST);
    }

    private void raiseTo(FormatLevel target) {
        SchemaMigration.run(dataSource, galera, SchemaMigration.lastVersion(target));
        Conflicts.retry(() -> query(connection -> {
            try (Statement statement = connection.createStatement()) {
                statement.executeUpdate(DELETE_STALE_SEGMENTS);
                return statement.executeUpdate(
                        "INSERT IGNORE INTO format_level (level) VALUES (" + target.number() + ")");
            }
        }));
        level.set(target);
    }

    private <T> T query(ReturningWork<T> work) {
        try (Connection connection = dataSource.getConnection()) {
            return work.execute(connection);
        } catch (SQLException failure) {
            throw DatabaseFailures.toBrokerException(failure);
        }
    }
}
