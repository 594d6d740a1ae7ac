package io.reprise.broker.it.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.adapter.probe.BatchShopBean;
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

/**
 * Kills the server while beans receive, write to an XA datasource and send. After recovery, each message has been
 * processed atomically and exactly once.
 */
class RecoveryIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final int MESSAGES = 300;
    private static final int BATCHED = 15;

    private static RunningBroker broker;

    @BeforeAll
    static void start() throws SQLException {
        broker = RunningBroker.alone("recovery");
        broker.database().execute("CREATE TABLE shop (line VARCHAR(200))");
        broker.client().createQueue("it.sent", Map.of());
        broker.application("shop").deploy(Shop.class, ShopBean.class, BatchShopBean.class);
        broker.client().awaitConsumers("it.shop", 1, TIMEOUT);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void afterAKillNothingIsInDoubtAndEachMessageIsProcessedOnce() throws SQLException {
        try (BeanCalls calls = BeanCalls.listen()) {
            holdInMidBatch(calls);
            IntStream.range(BATCHED, MESSAGES)
                    .forEach(i -> broker.client().sendToQueue("it.shop", "m" + i + " send=9999 xa=9999"));
            awaitLines(MESSAGES / 3);
            broker.server().kill();
            calls.disconnectHeld();
            calls.instruct("held", "return");
            broker.server().start();
            RepriseClient client = broker.client();
            client.awaitReady(TIMEOUT);
            client.awaitDrained("it.shop", TIMEOUT);
            awaitSent(MESSAGES);
            assertThat(calls.deliveries("held")).containsExactly("#1", "#1 again");
        }

        assertThat(lines()).hasSize(MESSAGES).doesNotHaveDuplicates();
        // The table is updated after the log, and may lag on a busy machine.
        Awaitility.await("no prepared branch")
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(broker.database().column("SELECT COUNT(*) FROM prepared_branch"))
                        .containsExactly("0"));
    }

    /**
     * Blocks the bean in the middle of a batch. The limit is one delivery, so if the crash counted as an attempt, the
     * batch would be dead-lettered.
     */
    private static void holdInMidBatch(BeanCalls calls) {
        RepriseClient client = broker.client();
        client.awaitConsumers("it.batch", 1, TIMEOUT);
        client.changeQueue("it.batch", Map.of("egressEnabled", false, "maxRedelivery", 1));
        calls.hold("held");
        IntStream.rangeClosed(1, BATCHED)
                .forEach(i -> client.sendToQueue(
                        "it.batch", (i == BATCHED ? calls.text("held") : "b" + i) + " send=9999 xa=9999"));
        client.changeQueue("it.batch", Map.of("egressEnabled", true));
        calls.awaitHeld("held");
    }

    private static void awaitLines(int count) {
        Awaitility.await().atMost(TIMEOUT).pollInterval(Duration.ofMillis(5)).until(() -> lines().size() >= count);
    }

    private static void awaitSent(int messages) {
        Awaitility.await(messages + " messages sent on")
                .atMost(TIMEOUT)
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
