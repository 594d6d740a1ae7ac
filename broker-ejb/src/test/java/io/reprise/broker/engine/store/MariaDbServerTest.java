package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.database.ExistingMariaDb;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;

class MariaDbServerTest {
    private final MariaDbServer shared = MariaDbServer.shared();

    @Test
    void changesOnlyItsOwnTablesOnAUsersServer() {
        String theirs = shared.newDatabase();
        shared.execute("CREATE TABLE " + theirs + ".invoice AS SELECT 1 AS id");
        ExistingMariaDb existing = sharedAsExisting();
        MariaDbServer server = new MariaDbServer(existing);
        try {
            String own = server.newDatabase();
            server.execute("CREATE TABLE " + own + ".invoice AS SELECT 2 AS id");
            for (String sql : List.of("DROP TABLE " + theirs + ".invoice", "DROP DATABASE " + theirs)) {
                assertThatThrownBy(() -> server.execute(sql)).hasMessageContaining("@NeedsOwnDatabase");
            }

            assertThat(shared.query("SELECT id FROM " + theirs + ".invoice")).isEqualTo("1");
            assertThat(shared.query("SELECT id FROM " + own + ".invoice")).isEqualTo("2");
        } finally {
            existing.dropCreated();
        }
    }

    private ExistingMariaDb sharedAsExisting() {
        Properties properties = new Properties();
        properties.setProperty(ExistingMariaDb.URL_PROPERTY, shared.url(""));
        properties.setProperty("reprise.db.user", shared.user());
        properties.setProperty("reprise.db.password", shared.password());
        return ExistingMariaDb.of(properties).orElseThrow();
    }
}
