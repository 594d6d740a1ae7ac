package io.reprise.broker.it.suite;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.database.ExistingMariaDb;
import io.reprise.broker.it.server.ServerSettings;

/**
 * The MariaDB database of a broker under test.
 *
 * @param url the JDBC URL, including options
 * @param user a user who may create tables
 * @param password the user's password
 */
public record BrokerDatabase(String url, String user, String password) {

    /** Returns a schema of {@link SharedDatabase#newSchema}, on the embedded server unless an existing one is named. */
    public static BrokerDatabase embedded(String schema) {
        ExistingMariaDb existing = SharedDatabase.existing().orElse(null);
        if (existing != null) {
            return new BrokerDatabase(
                    existing.jdbcUrl(schema, ServerSettings.JDBC_OPTIONS), existing.user(), existing.password());
        }
        EmbeddedMariaDb server = SharedDatabase.server();
        return new BrokerDatabase(
                server.jdbcUrl(schema) + "?" + ServerSettings.JDBC_OPTIONS + "&" + EmbeddedMariaDb.WITHOUT_TLS,
                server.user(),
                server.password());
    }
}
