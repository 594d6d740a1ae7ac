package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.error.BrokerException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;

class LatencyProbeTest {
    private static final String KEYS = "SELECT COUNT(*) FROM commit_slot_key";
    private static final String REDO_LOG_POSITION =
            "SELECT variable_value FROM information_schema.global_status WHERE variable_name = 'INNODB_LSN_CURRENT'";

    @Test
    void itsCommitsWriteTheRedoLogAndLeaveNoRow() {
        List<Long> keys = TestDatabase.queryLongs(KEYS);
        long position = TestDatabase.queryLongs(REDO_LOG_POSITION).get(0);

        assertThat(TestDatabase.shared().latency().roundTrip()).isPositive();

        assertThat(TestDatabase.queryLongs(REDO_LOG_POSITION).get(0)).isGreaterThan(position);
        assertThat(TestDatabase.queryLongs(KEYS)).isEqualTo(keys);
    }

    @Test
    void itGivesUpOnALockedDatabaseAndWorksAfterwards() throws SQLException {
        try (Connection backup = MariaDbServer.shared().connect(TestDatabase.schema());
                Statement statement = backup.createStatement()) {
            statement.execute("LOCK TABLES commit_slot_key READ");

            assertThatThrownBy(TestDatabase.shared()::latency).isInstanceOf(BrokerException.class);
        }
        assertThat(TestDatabase.shared().latency().roundTrip()).isPositive();
    }
}
