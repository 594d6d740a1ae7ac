package io.reprise.broker.engine.store;

import io.reprise.broker.it.database.DatabaseDump;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.database.ExistingMariaDb;
import io.reprise.broker.it.database.MariaDbSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An {@link EmbeddedMariaDb} configured for engine tests. {@link #shared()} returns the server of this JVM, and {@link
 * #startDedicated} starts one that a test may kill. Every server ends with the JVM.
 *
 * <p>If the user names an {@link ExistingMariaDb}, that is the shared server, and tests may only use their own schemas on it.
 */
public final class MariaDbServer implements AutoCloseable {
    /** Undoes the launcher's tuning, because the store must work on a server with stock settings. */
    private static final List<String> STOCK_OPTIONS = List.of(
            "--character-set-server=latin1",
            "--transaction-isolation=REPEATABLE-READ",
            "--max-allowed-packet=16M",
            "--innodb-log-file-size=96M");

    private static final Pattern TABLE_CHANGE =
            Pattern.compile("(?:INSERT INTO|UPDATE|CREATE TABLE|DROP TABLE) (\\w+)\\.");
    private static final int BUFFER_POOL_MB = 128;
    private static final AtomicInteger DATABASES = new AtomicInteger();
    private static @Nullable MariaDbServer shared;

    private final @Nullable EmbeddedMariaDb server;
    private final int port;
    private final String user;
    private final String password;
    private final Supplier<String> newDatabase;
    private final Predicate<String> ownsSchema;

    MariaDbServer(ExistingMariaDb existing) {
        server = null;
        port = existing.localPort();
        user = existing.user();
        password = existing.password();
        newDatabase = existing::newSchema;
        ownsSchema = existing::hasCreated;
        Runtime.getRuntime().addShutdownHook(new Thread(existing::dropCreated));
    }

    private MariaDbServer(List<String> options) {
        List<String> all =
                Stream.concat(STOCK_OPTIONS.stream(), options.stream()).toList();
        try {
            Path folder = Files.createTempDirectory("reprise-store");
            server = EmbeddedMariaDb.start(new MariaDbSettings(folder, true, 0, BUFFER_POOL_MB, all));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        port = server.port();
        user = server.user();
        password = server.password();
        newDatabase = this::newNumberedDatabase;
        ownsSchema = name -> true;
        Runtime.getRuntime().addShutdownHook(new Thread(this::close));
    }

    /** Returns the server that all tests of this JVM share. Tests must not stop it. */
    public static synchronized MariaDbServer shared() {
        if (shared == null) {
            // This server is never restarted, so it need not wait for the disk.
            shared = ExistingMariaDb.of(System.getProperties())
                    .map(MariaDbServer::new)
                    .orElseGet(() -> startDedicated("--debug-no-sync"));
        }
        return shared;
    }

    /** Starts a dedicated server with an empty data directory. */
    public static MariaDbServer startDedicated(String... options) {
        return new MariaDbServer(Arrays.asList(options));
    }

    public int port() {
        return port;
    }

    public String user() {
        return user;
    }

    public String password() {
        return password;
    }

    /** Creates an empty schema and returns its name. */
    public String newDatabase() {
        return newDatabase.get();
    }

    private String newNumberedDatabase() {
        String name = "reprise" + DATABASES.incrementAndGet();
        execute("CREATE DATABASE " + name);
        return name;
    }

    /** Returns the URL of a schema, without options. */
    public String url(String database) {
        return url(database, port);
    }

    /** Returns the URL that reaches a schema through a proxy on the given port. */
    public String url(String database, int viaPort) {
        return "jdbc:mariadb://127.0.0.1:" + viaPort + "/" + database;
    }

    public Connection connect(String database) throws SQLException {
        return DriverManager.getConnection(url(database), user(), password());
    }

    /** On a user's server, refuses everything but a change to a table in a schema from {@link #newDatabase}. */
    public void execute(String sql) {
        if (!changesOwnTable(sql)) {
            own();
        }
        try (Connection connection = connect("");
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException failure) {
            throw new IllegalStateException(sql, failure);
        }
    }

    private boolean changesOwnTable(String sql) {
        Matcher change = TABLE_CHANGE.matcher(sql);
        return change.lookingAt() && ownsSchema.test(change.group(1));
    }

    /** Creates the schema on another server, from a dump. */
    void copyTo(MariaDbServer other, String schema) {
        Path dump = own().log().resolveSibling(schema + ".sql");
        DatabaseDump.writeTogether(own(), List.of(schema), dump);
        DatabaseDump.load(other.own(), EmbeddedMariaDb.DATABASE, dump);
    }

    /** Returns the first column of the first row. */
    public String query(String sql) {
        try (Connection connection = connect("");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getString(1);
        } catch (SQLException failure) {
            throw new IllegalStateException(sql, failure);
        }
    }

    /** Kills the server with SIGKILL. */
    public void kill() {
        own().kill();
    }

    /** Restarts the server with the same data and port after {@link #kill()}. */
    public void start() {
        own().start();
    }

    /** Suspends the server with SIGSTOP. */
    public void pause() {
        own().pause();
    }

    /** Resumes the server with SIGCONT. */
    public void resume() {
        own().resume();
    }

    /** Returns the data directory. It may be copied while the server is paused, and replaced while it is down. */
    public Path data() {
        return own().log().resolveSibling("data");
    }

    private EmbeddedMariaDb own() {
        if (server == null) {
            throw new IllegalStateException("This test would change the server of -D" + ExistingMariaDb.URL_PROPERTY
                    + ". Mark it with @NeedsOwnDatabase");
        }
        return server;
    }

    @Override
    public void close() {
        if (own().isRunning()) {
            own().kill();
        }
        own().close();
    }
}
