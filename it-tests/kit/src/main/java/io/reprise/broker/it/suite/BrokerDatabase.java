package io.reprise.broker.it.suite;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.server.ServerSettings;

/**
 * The MariaDB database of a broker under test.
 *
 * @param url the JDBC URL, including options
 * @param user a user who may create tables
 * @param password the user's password
 */
public record BrokerDatabase(String url, String user, String password) {

    /** Returns a schema on this process's embedded server, which needs no installation. */
    public static BrokerDatabase embedded(String schema) {
        EmbeddedMariaDb server = SharedDatabase.server();
        return new BrokerDatabase(
                server.jdbcUrl(schema) + "?" + ServerSettings.JDBC_OPTIONS, server.user(), server.password());
    }
}
