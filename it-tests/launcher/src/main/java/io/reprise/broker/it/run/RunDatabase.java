package io.reprise.broker.it.run;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.database.ExistingMariaDb;
import io.reprise.broker.it.database.MariaDbSettings;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.it.suite.BrokerDatabase;
import java.io.PrintStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The launcher's database.
 *
 * @param embedded the server that the launcher started; null for an existing one
 * @param description how to connect, without the password of an existing server
 */
record RunDatabase(BrokerDatabase access, @Nullable EmbeddedMariaDb embedded, String description) {

    static RunDatabase start(RunOptions options, PrintStream out) {
        return options.existingDatabase()
                .map(existing -> claim(existing, options, out))
                .orElseGet(() -> startEmbedded(options, out));
    }

    private static RunDatabase claim(ExistingMariaDb existing, RunOptions options, PrintStream out) {
        String name = existing.claimForDemonstration(options.nodes() == 1 ? "reprise_demo" : "reprise_demo_cluster");
        String url = existing.jdbcUrl(name, ServerSettings.JDBC_OPTIONS);
        String shown = url.substring(0, url.indexOf('?'));
        out.println("Database: using " + shown);
        return new RunDatabase(
                new BrokerDatabase(url, existing.user(), existing.password()),
                null,
                shown + ", user " + existing.user());
    }

    private static RunDatabase startEmbedded(RunOptions options, PrintStream out) {
        Path folder = options.data().resolve("database");
        out.println("Database: starting MariaDB on " + folder + " …");
        EmbeddedMariaDb server =
                EmbeddedMariaDb.start(MariaDbSettings.kept(folder).onPort(options.databasePort()));
        out.println("Database: up on port " + server.port());
        return new RunDatabase(
                new BrokerDatabase(
                        server.jdbcUrl() + "?" + ServerSettings.JDBC_OPTIONS, server.user(), server.password()),
                server,
                server.jdbcUrl() + ", user " + server.user() + ", password " + server.password());
    }

    void stop(PrintStream out) {
        if (embedded != null) {
            out.println("Stopping the database …");
            embedded.close();
        }
        out.println("Stopped; the data is kept.");
    }
}
