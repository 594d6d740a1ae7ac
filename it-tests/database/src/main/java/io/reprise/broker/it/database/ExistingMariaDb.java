package io.reprise.broker.it.database;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A MariaDB server that the user names in place of the embedded one. It may hold other data, so this class hands out
 * only databases that were empty, and drops only those that it created. Thread-safe.
 */
public final class ExistingMariaDb {
    public static final String URL_PROPERTY = "reprise.db.url";

    /** Completes a message that the embedded server cannot run. */
    static final String HINT = ". To use an existing MariaDB instead, set -D" + URL_PROPERTY
            + "=jdbc:mariadb://localhost:3306/, -Dreprise.db.user and -Dreprise.db.password";

    private static final Pattern URL = Pattern.compile(
            "(?:jdbc:)?(?:mariadb|mysql)://([^/?@\\s]+)(?:/([\\w$-]{0,64}))?(?:\\?(\\S*))?", Pattern.CASE_INSENSITIVE);
    private static final Pattern LOCAL_SERVER =
            Pattern.compile("(?i)jdbc:mariadb://(?:localhost|127\\.0\\.0\\.1)(?::(\\d{1,5}))?/");
    private static final int DEFAULT_PORT = 3306;
    private static final String TEST_PREFIX = "reprise_test_";
    private static final String DEMONSTRATION_MARK = "Reprise demonstration";

    private final String server;
    private final String database;
    private final String options;
    private final String user;
    private final String password;
    private final Set<String> created = ConcurrentHashMap.newKeySet();

    private ExistingMariaDb(Matcher url, String user, String password) {
        this.server = "jdbc:mariadb://" + url.group(1) + "/";
        this.database = Optional.ofNullable(url.group(2)).orElse("");
        this.options = Optional.ofNullable(url.group(3)).orElse("");
        this.user = user;
        this.password = password;
    }

    /**
     * Reads {@code reprise.db.url}, {@code reprise.db.user} and {@code reprise.db.password}, for which the variable
     * {@code REPRISE_DB_PASSWORD} can stand in. Returns empty if there is no URL.
     *
     * @throws DatabaseFailure if the URL is malformed
     */
    public static Optional<ExistingMariaDb> of(Properties properties) {
        String text = properties.getProperty(URL_PROPERTY, "").strip();
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Matcher url = URL.matcher(text);
        if (!url.matches() || text.matches("(?i).*[?&](user|password)=.*")) {
            throw new DatabaseFailure("-D" + URL_PROPERTY + " must be like jdbc:mariadb://localhost:3306/."
                    + " Give the credentials as -Dreprise.db.user and -Dreprise.db.password");
        }
        return Optional.of(new ExistingMariaDb(
                url,
                properties.getProperty("reprise.db.user", EmbeddedMariaDb.USER),
                properties.getProperty(
                        "reprise.db.password", System.getenv().getOrDefault("REPRISE_DB_PASSWORD", ""))));
    }

    public String user() {
        return user;
    }

    public String password() {
        return password;
    }

    /**
     * Returns the URL of a database on this server. The user's options take precedence over {@code defaultOptions}. A server on this machine is
     * reached without TLS by default.
     */
    public String jdbcUrl(String name, String defaultOptions) {
        Map<String, String> all = new LinkedHashMap<>();
        boolean choosesTls = options.matches("(?i)(.*&)?(sslMode|useSsl)\\b.*");
        String tls = LOCAL_SERVER.matcher(server).matches() && !choosesTls ? EmbeddedMariaDb.WITHOUT_TLS : "";
        for (String option : String.join("&", defaultOptions, tls, options).split("&", -1)) {
            all.put(option.split("=", 2)[0], option);
        }
        return server + name + "?"
                + all.values().stream().filter(option -> !option.isEmpty()).collect(Collectors.joining("&"));
    }

    /**
     * Returns the server's port on the loopback address, for tests that connect through proxies and with options of their own.
     *
     * @throws DatabaseFailure if the URL has another host, or options
     */
    public int localPort() {
        Matcher local = LOCAL_SERVER.matcher(server);
        if (!local.matches() || !options.isEmpty()) {
            throw new DatabaseFailure("These tests need a MariaDB on this machine, and choose their own options. Set -D"
                    + URL_PROPERTY + " to a URL like jdbc:mariadb://localhost:3306/");
        }
        return Optional.ofNullable(local.group(1)).map(Integer::valueOf).orElse(DEFAULT_PORT);
    }

    /** Creates a database with a random name, and returns the name. The database in the URL is not used. */
    public String newSchema() {
        String name = TEST_PREFIX + UUID.randomUUID().toString().replace("-", "");
        execute("CREATE DATABASE `" + name + "` CHARACTER SET utf8mb4", TEST_PREFIX + "%");
        created.add(name);
        return name;
    }

    /** Returns whether {@link #newSchema} of this object returned the name, and the database has not been dropped. */
    public boolean hasCreated(String name) {
        return created.contains(name);
    }

    /** Drops a database that {@link #newSchema} of this object returned, and refuses any other. */
    public void drop(String name) {
        if (!hasCreated(name)) {
            throw new DatabaseFailure(
                    "The database " + name + " was not created by this test run, so it is not dropped");
        }
        execute("DROP DATABASE IF EXISTS `" + name + "`", TEST_PREFIX + "%");
        created.remove(name);
    }

    /** Drops every remaining database of {@link #newSchema}. */
    public void dropCreated() {
        created.forEach(this::drop);
    }

    /**
     * Returns the name of the demonstration's database: the one in the URL, or else {@code defaultName}. It must be
     * missing, empty, or marked by an earlier call, because the demonstration deletes queues and changes the replay log.
     */
    public String claimForDemonstration(String defaultName) {
        String name = database.isEmpty() ? defaultName : database;
        if (!isUnusedOrMarked(name)) {
            throw new DatabaseFailure("The database " + name + " on " + server
                    + " is in use, and the demonstration did not create it: name a new or empty one in -D"
                    + URL_PROPERTY);
        }
        execute("CREATE DATABASE IF NOT EXISTS `" + name + "` CHARACTER SET utf8mb4", name);
        execute("ALTER DATABASE `" + name + "` COMMENT '" + DEMONSTRATION_MARK + "'", name);
        return name;
    }

    private boolean isUnusedOrMarked(String name) {
        try (Connection connection = connect();
                PreparedStatement query = connection.prepareStatement("""
                        SELECT schema_comment, (SELECT COUNT(*) FROM information_schema.tables WHERE table_schema = ?)
                        FROM information_schema.schemata WHERE schema_name = ?""")) {
            query.setString(1, name);
            query.setString(2, name);
            try (ResultSet row = query.executeQuery()) {
                return !row.next()
                        || row.getString(1).equals(DEMONSTRATION_MARK)
                        || (row.getString(1).isEmpty() && row.getLong(2) == 0);
            }
        } catch (SQLException failure) {
            throw failure(failure, name);
        }
    }

    private void execute(String sql, String databases) {
        try (Connection connection = connect();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException failure) {
            throw failure(failure, databases);
        }
    }

    private Connection connect() throws SQLException {
        return DriverManager.getConnection(jdbcUrl("", "connectTimeout=10000"), user, password);
    }

    private DatabaseFailure failure(SQLException cause, String databases) {
        boolean accessDenied = cause.getErrorCode() == 1044;
        return new DatabaseFailure("The MariaDB at " + server + " (-D" + URL_PROPERTY + ") can't be used: "
                + cause.getMessage()
                + (accessDenied ? ". It needs GRANT ALL ON `" + databases + "`.* TO '" + user + "'" : ""));
    }
}
