package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.error.BrokerException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
class SchemaDowngradeTest {
    private final MariaDbServer server = MariaDbServer.shared();
    private final String schema = server.newDatabase();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void neitherStartsNorTakesOverOnASchemaThatANewerBrokerHasMigrated(boolean completely) {
        try (Database standby = connect()) {
            server.execute("""
                    INSERT INTO %s.reprise_schema_history
                      (installed_rank, version, description, type, script, checksum, installed_by, execution_time, success)
                    VALUES (1000, '1000', 'future', 'SQL', 'V1000__future.sql', 1, 'test', 1, %s)""".formatted(schema, completely));

            assertRefused(() -> connect().close());
            assertRefused(() -> standby.openVpn("default", "standby").close());
        }
    }

    private Database connect() {
        return Database.connect(server.url(schema), server.user(), server.password(), DatabaseOptions.defaults());
    }

    private static void assertRefused(ThrowingCallable action) {
        assertThatThrownBy(action)
                .isInstanceOf(BrokerException.class)
                .hasMessageMatching(".*has version 1000.*at most version \\d+.*restore a backup.*");
    }
}
