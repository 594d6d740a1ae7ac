package io.reprise.broker.it.suite;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.database.ExistingMariaDb;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The database server of this test process: an {@link ExistingMariaDb} if one is named, and otherwise an embedded one that
 * starts at first use. When the process ends, everything that it created is deleted.
 */
public final class SharedDatabase {

    private static final AtomicInteger SCHEMAS = new AtomicInteger();
    private static final List<Runnable> BEFORE_STOP = new CopyOnWriteArrayList<>();
    private static @Nullable EmbeddedMariaDb server;
    private static @Nullable ExistingMariaDb existing;

    private SharedDatabase() {}

    static synchronized Optional<ExistingMariaDb> existing() {
        if (existing == null && server == null) {
            ExistingMariaDb.of(System.getProperties()).ifPresent(named -> {
                Runtime.getRuntime()
                        .addShutdownHook(new Thread(() -> stop(named::dropCreated), "end of the shared database"));
                existing = named;
            });
        }
        return Optional.ofNullable(existing);
    }

    /** Returns the embedded server, starting it if necessary. Fails if an existing server is named. */
    public static synchronized EmbeddedMariaDb server() {
        if (existing().isPresent()) {
            throw new IllegalStateException(
                    "This test needs the embedded MariaDB. Run it without -D" + ExistingMariaDb.URL_PROPERTY);
        }
        if (server == null) {
            EmbeddedMariaDb started = EmbeddedMariaDb.startTemporary();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(started::close), "end of the shared database"));
            server = started;
        }
        return server;
    }

    /** Runs an action when the process ends, while the database is still there. */
    public static void beforeStop(Runnable action) {
        BEFORE_STOP.add(action);
    }

    private static void stop(Runnable cleanUp) {
        try {
            BEFORE_STOP.forEach(Runnable::run);
        } finally {
            cleanUp.run();
        }
    }

    /** Creates an empty database, and returns its name. */
    public static String newSchema() {
        return existing().map(ExistingMariaDb::newSchema).orElseGet(SharedDatabase::newEmbeddedSchema);
    }

    private static String newEmbeddedSchema() {
        String name = "suite_" + SCHEMAS.incrementAndGet();
        execute("CREATE DATABASE " + name + " CHARACTER SET utf8mb4");
        return name;
    }

    /** Drops a database created by {@link #newSchema}. */
    public static void drop(String schema) {
        existing().ifPresentOrElse(named -> named.drop(schema), () -> execute("DROP DATABASE " + schema));
    }

    private static void execute(String sql) {
        try (Connection connection = server().connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException failure) {
            throw new IllegalStateException("The shared database refused: " + sql, failure);
        }
    }
}
