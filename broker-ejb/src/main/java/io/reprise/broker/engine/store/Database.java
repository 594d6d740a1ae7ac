package io.reprise.broker.engine.store;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.spi.management.Checklist;
import io.reprise.broker.model.spi.management.DatabaseLatency;
import io.reprise.broker.model.store.ServerCheck;
import io.reprise.broker.model.store.Vpn;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.VpnName;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.AvailableSettings;
import org.hibernate.jpa.HibernatePersistenceProvider;

/**
 * The broker's database: checks its settings, migrates the schema and opens the store of each VPN. The engine, not the
 * container, creates and closes it [LOG.md L29]. Thread-safe.
 */
public final class Database implements VpnCatalog {
    private static final System.Logger LOG = SafeLogger.of(Database.class);
    private static final String PERSISTENCE_UNIT = "reprise";

    /** Only known families, because variables such as wsrep_sst_auth hold passwords. */
    private static final Pattern REPORTED_VARIABLES = Pattern.compile(
            "(version|innodb_|max_|binlog_|rpl_semi_sync_|character_set_).*|.*_(timeout|isolation)|log_bin|sync_binlog|read_only|sql_mode|time_zone|wsrep_(on|sync_wait)");

    private final ConfiguredDataSource dataSource;
    private final VpnOpener opener;
    private final OwnerTable owners;
    private final SqlLevelTable levels;
    private final SessionFactory factory;
    private final SessionRunner sessions;
    private final VpnRows rows;
    private final Optional<RestoreDetector> restores;
    private final String schema;
    private final Supplier<PoolSize> poolSize;
    private final Runnable closePool;

    private Database(DataSource pool, DatabaseOptions options, Supplier<PoolSize> poolSize, Runnable closePool) {
        this.poolSize = poolSize;
        this.closePool = closePool;
        boolean galera;
        try (Connection connection = new ConfiguredDataSource(pool, new SessionSettings(options, false)).borrow()) {
            galera = ServerCheck.isGalera(connection);
            ServerCheck.run(connection).forEach(warning -> LOG.log(System.Logger.Level.WARNING, warning));
            schema = connection.getCatalog();
        } catch (SQLException failure) {
            throw DatabaseFailures.toBrokerException(failure);
        }
        dataSource = new ConfiguredDataSource(pool, new SessionSettings(options, galera));
        levels = new SqlLevelTable(dataSource, galera, options);
        levels.migrateAtStart();
        factory = sessionFactory(dataSource);
        sessions = new SessionRunner(factory, dataSource);
        rows = new VpnRows(sessions);
        opener = new VpnOpener(dataSource, factory, options, schema, galera, levels);
        owners = new JpaOwnerTable(dataSource, opener, options.ownerSilence(), galera);
        restores = options.positionFile().map(file -> new RestoreDetector(sessions, file));
        try {
            rows.createIfAbsent(Broker.DEFAULT_VPN, VpnSettings.OPEN);
            restores.ifPresent(RestoreDetector::runOnce);
        } catch (RuntimeException failure) {
            factory.close();
            throw DatabaseFailures.translate(failure);
        }
    }

    /**
     * Opens the database through an application server's datasource, which must have {@code jta=false} and is not
     * closed by this class.
     *
     * @throws BrokerException if the database is unreachable, rejects the user, or has settings that could lose
     *     messages
     */
    public static Database fromDataSource(DataSource pool, DatabaseOptions options) {
        return new Database(pool, options, () -> PoolSize.ofServer(pool), () -> {});
    }

    /**
     * Opens the database with a private connection pool, for use outside an application server.
     *
     * @throws BrokerException in the same cases as {@link #fromDataSource}
     */
    public static Database connect(String jdbcUrl, String user, String password, DatabaseOptions options) {
        StandalonePool pool = StandalonePool.open(jdbcUrl, user, password, options);
        try {
            return new Database(pool.dataSource(), options, pool::size, pool::close);
        } catch (RuntimeException failure) {
            pool.close();
            throw failure;
        }
    }

    @Override
    public List<String> vpnNames() {
        try {
            return rows.names();
        } catch (StoreUnavailableException failure) {
            throw DatabaseFailures.toBrokerException(failure);
        }
    }

    @Override
    public PoolSize poolSize() {
        return poolSize.get();
    }

    @Override
    public Map<String, String> serverSettings() {
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery("SHOW GLOBAL VARIABLES")) {
            Map<String, String> settings = new TreeMap<>();
            while (rows.next()) {
                if (REPORTED_VARIABLES.matcher(rows.getString(1)).matches()) {
                    settings.put(rows.getString(1), String.valueOf(rows.getString(2)));
                }
            }
            return settings;
        } catch (SQLException failure) {
            throw DatabaseFailures.toBrokerException(failure);
        }
    }

    @Override
    public void advise(int nodes, Checklist.Report report) {
        try (Connection connection = dataSource.getConnection()) {
            new DatabaseAdvice(connection, report)
                    .check((long) nodes * poolSize().connections());
        } catch (SQLException failure) {
            throw DatabaseFailures.toBrokerException(failure);
        }
    }

    @Override
    public DatabaseLatency latency() {
        try {
            return LatencyProbe.measure(dataSource);
        } catch (SQLException failure) {
            throw DatabaseFailures.toBrokerException(failure);
        }
    }

    @Override
    public long historyListLength() {
        try (Connection connection = dataSource.getConnection();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SHOW GLOBAL STATUS LIKE 'Innodb_history_list_length'")) {
            return row.next() ? row.getLong(2) : 0;
        } catch (SQLException failure) {
            throw DatabaseFailures.toBrokerException(failure);
        }
    }

    @Override
    public Optional<RestoreDetector> restoreDetector() {
        return restores;
    }

    @Override
    public Optional<Vpn> vpn(String name) {
        return rows.find(name);
    }

    @Override
    public void createVpn(VpnName name, VpnSettings settings) {
        try {
            cleanUpDeletedVpn(name.text());
        } catch (FencedException concurrent) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED,
                    "VPN '" + name + "' is being created or deleted by another broker",
                    concurrent);
        } catch (StoreUnavailableException failure) {
            throw DatabaseFailures.toBrokerException(failure);
        }
        if (!rows.createIfAbsent(name.text(), settings)) {
            throw new BrokerException(ErrorCode.ALREADY_EXISTS, "VPN '" + name + "' already exists");
        }
    }

    @Override
    public void cleanUpDeletedVpn(String vpn) {
        new DeletedVpnCleaner(sessions, vpn).clear();
    }

    @Override
    public VpnStore openVpn(String vpn, String node) {
        return opener.open(vpn, node);
    }

    @Override
    public Optional<VpnStore> rehearseTakeover() {
        return Optional.of(opener.rehearse());
    }

    @Override
    public OwnerTable owners() {
        return owners;
    }

    @Override
    public LevelTable levels() {
        return levels;
    }

    @Override
    public XaServerTable xaServers() {
        return new SqlXaServerTable(dataSource);
    }

    @Override
    public String identity() {
        return sessions.call(session -> schema + "@" + Origins.mark(session));
    }

    @Override
    public void close() {
        factory.close();
        dataSource.close();
        closePool.run();
    }

    private static SessionFactory sessionFactory(DataSource dataSource) {
        ClassLoader loader = Database.class.getClassLoader();
        return new HibernatePersistenceProvider()
                .createEntityManagerFactory(
                        PERSISTENCE_UNIT,
                        Map.of(
                                AvailableSettings.JAKARTA_NON_JTA_DATASOURCE,
                                dataSource,
                                AvailableSettings.JSON_FORMAT_MAPPER,
                                new NoJsonMapping(),
                                AvailableSettings.CLASSLOADERS,
                                List.of(loader)))
                .unwrap(SessionFactory.class);
    }
}
