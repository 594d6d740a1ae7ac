package io.reprise.broker.it.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.adapter.probe.Shop;
import io.reprise.broker.it.adapter.probe.ShopBean;
import io.reprise.broker.it.suite.RepriseClient;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The server is killed while beans receive, write to an XA datasource and send on: after recovery all of it or nothing, once. */
class RecoveryIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final int MESSAGES = 300;

    private static RunningBroker broker;

    @BeforeAll
    static void start() throws SQLException {
        broker = RunningBroker.alone("recovery");
        broker.database().execute("CREATE TABLE shop (line VARCHAR(200))");
        broker.client().createQueue("it.sent", Map.of());
        broker.application("shop").deploy(Shop.class, ShopBean.class);
        broker.client().awaitConsumers("it.shop", 1, PATIENCE);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void leavesNothingInDoubtAndDoesEachExactlyOnce() throws SQLException {
        IntStream.range(0, MESSAGES)
                .forEach(i -> broker.client().sendToQueue("it.shop", "m" + i + " send=9999 xa=9999"));
        awaitLines(MESSAGES / 3);
        broker.server().kill();
        broker.server().start();
        RepriseClient client = broker.client();
        client.awaitReady(PATIENCE);
        client.awaitDrained("it.shop", PATIENCE);
        awaitSent(MESSAGES);

        assertThat(lines()).hasSize(MESSAGES).doesNotHaveDuplicates();
        // The rows follow the log, at some distance on a busy machine.
        Awaitility.await("no prepared branch")
                .atMost(PATIENCE)
                .untilAsserted(() -> assertThat(broker.database().column("SELECT COUNT(*) FROM prepared_branch"))
                        .containsExactly("0"));
    }

    private static void awaitLines(int count) {
        Awaitility.await().atMost(PATIENCE).pollInterval(Duration.ofMillis(5)).until(() -> lines().size() >= count);
    }

    private static void awaitSent(int messages) {
        Awaitility.await(messages + " messages sent on")
                .atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(100))
                .untilAsserted(() -> {
                    assertThat(broker.client().depth("it.sent")).isEqualTo(messages);
                    assertThat(lines()).hasSize(messages);
                });
    }

    private static List<String> lines() throws SQLException {
        return broker.database().column("SELECT line FROM shop");
    }
}
