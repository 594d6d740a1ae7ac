package io.reprise.broker.it.junit.agent;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.naming.InitialContext;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.sql.DataSource;

/** WildFly's default datasource. Its database is in memory, so a new server starts with an empty one. */
final class ExampleDatabase {
    private static final String JNDI_NAME = "java:jboss/datasources/ExampleDS";

    private ExampleDatabase() {}

    /** Leaves the database alone if the user has configured one that outlives a server. */
    @SuppressWarnings("BanJNDI") // a constant name in the server's local JNDI tree
    static void empty() {
        try (Connection connection =
                        InitialContext.<DataSource>doLookup(JNDI_NAME).getConnection();
                Statement statement = connection.createStatement()) {
            if (connection.getMetaData().getURL().startsWith("jdbc:h2:mem:")) {
                statement.execute("DROP ALL OBJECTS");
            }
        } catch (NameNotFoundException absent) {
            // This server has no such datasource.
        } catch (NamingException | SQLException e) {
            throw new IllegalStateException("Cannot empty " + JNDI_NAME + ": " + e.getMessage(), e);
        }
    }
}
