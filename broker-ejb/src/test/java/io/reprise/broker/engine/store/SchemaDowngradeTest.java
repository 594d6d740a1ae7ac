package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.error.BrokerException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.mariadb.jdbc.MariaDbDataSource;

@NullMarked
class SchemaDowngradeTest {
    @Test
    void rejectsASchemaThatANewerBrokerHasMigrated() throws SQLException {
        MariaDbServer server = MariaDbServer.shared();
        String schema = server.newDatabase();
        MariaDbDataSource dataSource = new MariaDbDataSource(server.url(schema));
        dataSource.setUser(server.user());
        dataSource.setPassword(server.password());
        SchemaMigration.run(dataSource);
        // A restart on the current schema must still succeed.
        SchemaMigration.run(dataSource);

        try (Connection connection = server.connect(schema);
                Statement statement = connection.createStatement()) {
            statement.execute("""
                    INSERT INTO reprise_schema_history
                      (installed_rank, version, description, type, script, checksum, installed_by, execution_time, success)
                    VALUES (1000, '1000', 'future', 'SQL', 'V1000__future.sql', 1, 'test', 1, TRUE)""");
        }

        assertThatThrownBy(() -> SchemaMigration.run(dataSource))
                .isInstanceOf(BrokerException.class)
                .hasMessageContainingAll("version 1000", "restore a backup");
    }
}
