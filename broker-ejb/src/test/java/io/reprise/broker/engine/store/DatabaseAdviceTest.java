package io.reprise.broker.engine.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.BrokerNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class DatabaseAdviceTest {
    @Test
    void followsTheSettingsOfAPrimaryAndItsReplica() throws IOException {
        try (ReplicatedPair pair = new ReplicatedPair("--max-connections=100");
                Database database =
                        Database.connect(pair.url(), BrokerNode.USER, BrokerNode.USER, BrokerNode.OPTIONS)) {
            assertThat(advice(database, 1))
                    .contains("no-replica Semi-synchronous replication is off")
                    .doesNotContain("read-only-admin", "too-few-connections");
            assertThat(advice(database, 2)).contains("too-few-connections max_connections is 100");

            pair.primary().execute("SET GLOBAL rpl_semi_sync_master_enabled = ON");
            BrokerNode.await("the replica", () -> advice(database, 1).contains("without its replica after 10000 ms"));
            assertThat(advice(database, 1)).contains("Use AFTER_SYNC");

            pair.primary().execute("GRANT RELOAD, READ_ONLY ADMIN ON *.* TO " + BrokerNode.USER + "@'%'");
            pair.primary().execute("SET GLOBAL rpl_semi_sync_master_wait_point = AFTER_SYNC");
            pair.primary().execute("SET GLOBAL rpl_semi_sync_master_timeout = 18446744073709551615");
            assertThat(advice(database, 1)).contains("read-only-admin").doesNotContain("no-replica", "AFTER_SYNC");

            pair.primary().execute("SET GLOBAL rpl_semi_sync_master_timeout = 1");
            pair.replica().kill();
            pair.primary().execute("CREATE DATABASE unconfirmed");
            pair.primary().execute("SET GLOBAL sync_binlog = 0");
            BrokerNode.await("the replica's absence", () -> advice(database, 1).contains("No replica confirms"));
            assertThat(advice(database, 1)).contains("database-setting sync_binlog = 0");
        }
    }

    private static String advice(Database database, int nodes) {
        List<String> lines = new ArrayList<>();
        database.advise(nodes, (code, subject, detail) -> lines.add(code.slug() + " " + detail));
        return String.join("\n", lines);
    }
}
