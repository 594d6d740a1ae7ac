package io.reprise.broker.cli.server;

import io.reprise.broker.cli.terminal.ExitCode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Driver;
import java.util.Locale;

/** The drivers that {@code server datasource} can configure. Each constant is named after the scheme of its URLs. */
enum JdbcDriver {
    MARIADB("MariaDB Connector/J", "org.mariadb.jdbc.Driver", "org.mariadb.jdbc.MariaDbDataSource"),
    MYSQL("MySQL Connector/J", "com.mysql.cj.jdbc.Driver", "com.mysql.cj.jdbc.MysqlXADataSource"),
    POSTGRESQL("PostgreSQL's JDBC driver", "org.postgresql.Driver", "org.postgresql.xa.PGXADataSource");

    /** The package of the validation classes that come with WildFly. */
    static final String EXTENSIONS = "org.jboss.jca.adapters.jdbc.extensions.";

    private final String title;
    private final String driverClass;
    private final String xaClass;

    JdbcDriver(String title, String driverClass, String xaClass) {
        this.title = title;
        this.driverClass = driverClass;
        this.xaClass = xaClass;
    }

    String title() {
        return title;
    }

    String xaClass() {
        return xaClass;
    }

    String scheme() {
        return name().toLowerCase(Locale.ROOT);
    }

    String deploymentName() {
        return this == MARIADB ? ServerState.DRIVER : scheme() + ".jar";
    }

    /** Returns the options of a new datasource's URL. Without a time-out, a commit that gets no answer waits for ever. */
    String recommendedOptions() {
        return this == POSTGRESQL
                ? "connectTimeout=10&socketTimeout=60&targetServerType=primary"
                : "connectTimeout=10000&socketTimeout=60000";
    }

    String checkerClass() {
        return EXTENSIONS
                + (this == POSTGRESQL
                        ? "postgres.PostgreSQLValidConnectionChecker"
                        : "novendor.JDBC4ValidConnectionChecker");
    }

    String sorterClass() {
        return EXTENSIONS + (this == POSTGRESQL ? "postgres.PostgreSQLExceptionSorter" : "mysql.MySQLExceptionSorter");
    }

    /** @param jar the file that the class loader reads, which errors name */
    Driver load(ClassLoader classes, Path jar) {
        try {
            return Class.forName(driverClass, true, classes)
                    .asSubclass(Driver.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException | LinkageError missing) {
            throw ExitCode.USAGE.failure(
                    jar + (Files.exists(jar) ? " is not the jar of " + title + "." : " does not exist."));
        }
    }
}
