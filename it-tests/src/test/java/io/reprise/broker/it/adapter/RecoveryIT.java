package io.reprise.broker.it.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.adapter.probe.BatchShopBean;
import io.reprise.broker.it.adapter.probe.OrdersVpnBean;
import io.reprise.broker.it.adapter.probe.Shop;
import io.reprise.broker.it.adapter.probe.ShopBean;
import io.reprise.broker.it.crash.TransactionDecisions;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.model.testing.Samples;
import java.nio.file.Path;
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
 * processed atomically and exactly once. One bean receives in a second VPN, so its transactions have three branches.
 */
class RecoveryIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    /** The number of messages for each of the two VPNs before each kill. */
    private static final int MESSAGES = 200;

    private static final int BATCHED = 15;
    private static final int KILLS = Samples.of(2);
    private static final String WORK = " send=9999 xa=9999";
    private static final String VPN = "orders";
    private static final String ORDERS = "it.orders";

    private static RunningBroker broker;
    private static ProbeApplication application;

    @BeforeAll
    static void start() throws SQLException {
        broker = RunningBroker.alone("recovery");
        broker.database().execute("CREATE TABLE shop (line VARCHAR(200))");
        broker.client().createQueue("it.sent", Map.of());
        application =
                broker.application("shop").deploy(Shop.class, ShopBean.class, BatchShopBean.class, OrdersVpnBean.class);
        broker.client().awaitConsumers("it.shop", 1, TIMEOUT);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void afterAKillNothingIsInDoubtAndEachMessageIsProcessedOnce() throws SQLException {
        createTheVpnThatABeanWaitsFor();
        int sent = 0;
        for (int round = 1; round <= KILLS; round++) {
            try (BeanCalls calls = BeanCalls.listen()) {
                String held = "held" + round;
                holdInMidBatch(calls, held);
                for (int i = sent; i < sent + MESSAGES; i++) {
                    broker.client().sendToQueue("it.shop", "m" + i + WORK);
                    orders().sendToQueue(ORDERS, "o" + i + WORK);
                }
                awaitLines(sent + MESSAGES / 2);
                sent += BATCHED + 2 * MESSAGES;

                broker.server().kill();
                calls.disconnectHeld();
                calls.instruct(held, "return");
                broker.server().start();

                broker.client().awaitReady(TIMEOUT);
                broker.client().awaitDrained("it.shop", TIMEOUT);
                orders().awaitDrained(ORDERS, TIMEOUT);
                awaitSent(sent);
                assertThat(calls.deliveries(held)).containsExactly("#1", "#1 again");
            }
        }

        assertThat(lines()).hasSize(sent).doesNotHaveDuplicates();
        awaitNothingInDoubt();
        deleteTheVpn();
        assertThat(broker.client().depth("it.sent")).isEqualTo(sent);
    }

    private static void createTheVpnThatABeanWaitsFor() {
        Awaitility.await("the missing VPN to be named")
                .atMost(TIMEOUT)
                .until(() -> broker.client().health().contains("VPN 'orders' does not exist"));
        broker.client().createVpn(VPN);
        orders().awaitConsumers(ORDERS, 1, TIMEOUT);
    }

    private static void deleteTheVpn() {
        application.undeploy();
        assertThatThrownBy(() -> broker.client().deleteVpn(VPN)).hasMessageContaining("queue 'it.orders'");
        orders().deleteQueue(ORDERS);
        broker.client().deleteVpn(VPN);
        assertThatThrownBy(() -> orders().sendToQueue(ORDERS, "x")).hasMessageContaining("VPN 'orders' does not exist");
    }

    private static RepriseClient orders() {
        return broker.client().ofVpn(VPN);
    }

    private static void awaitNothingInDoubt() {
        TransactionDecisions decisions =
                new TransactionDecisions(Path.of("target", "it", "recovery", "data", "tx-object-store"));
        Awaitility.await("nothing to be in doubt").atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(broker.client().preparedBranches()).isZero();
            assertThat(orders().preparedBranches()).isZero();
            assertThat(decisions.pending()).isEmpty();
            assertThat(broker.database().column("SELECT COUNT(*) FROM prepared_branch"))
                    .containsExactly("0");
        });
    }

    /**
     * Blocks the bean in the middle of a batch. The limit is one delivery, so if the crash counted as an attempt, the
     * batch would be dead-lettered.
     */
    private static void holdInMidBatch(BeanCalls calls, String held) {
        RepriseClient client = broker.client();
        client.awaitConsumers("it.batch", 1, TIMEOUT);
        client.changeQueue("it.batch", Map.of("egressEnabled", false, "maxRedelivery", 1));
        calls.hold(held);
        IntStream.rangeClosed(1, BATCHED)
                .forEach(i -> client.sendToQueue(
                        "it.batch", (i == BATCHED ? calls.text(held) : i + "-before-" + held) + WORK));
        client.changeQueue("it.batch", Map.of("egressEnabled", true));
        calls.awaitHeld(held);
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
