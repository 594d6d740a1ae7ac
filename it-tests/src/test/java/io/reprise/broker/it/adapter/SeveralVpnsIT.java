package io.reprise.broker.it.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.adapter.probe.OrdersVpnBean;
import io.reprise.broker.it.adapter.probe.Shop;
import io.reprise.broker.it.crash.TransactionDecisions;
import io.reprise.broker.it.suite.RepriseClient;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Kills the server while a bean receives in one VPN, sends to another and writes to a database. The three XA branches
 * must commit together or not at all.
 */
@Tag("system")
class SeveralVpnsIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String VPN = "orders";
    private static final String QUEUE = "it.orders";
    private static final int MESSAGES = 200;
    private static final int KILLS = 2;

    private static RunningBroker broker;

    @BeforeAll
    static void start() throws SQLException {
        broker = RunningBroker.alone("vpns");
        broker.database().execute("CREATE TABLE shop (line VARCHAR(200))");
        broker.client().createQueue("it.sent", Map.of());
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void beanWaitsForItsVpnAndProcessesExactlyOnceAcrossKills() throws Exception {
        ProbeApplication application = broker.application("orders").deploy(Shop.class, OrdersVpnBean.class);
        Awaitility.await("the missing VPN to be named")
                .atMost(TIMEOUT)
                .until(() -> broker.client().health().contains("VPN 'orders' does not exist"));
        broker.client().createVpn(VPN);
        orders().awaitConsumers(QUEUE, 1, TIMEOUT);

        for (int round = 1; round <= KILLS; round++) {
            int number = round;
            IntStream.range(0, MESSAGES)
                    .forEach(i -> orders().sendToQueue(QUEUE, "r" + number + "m" + i + " send=9999 xa=9999"));
            awaitLines((number - 1) * MESSAGES + MESSAGES / 3);
            broker.server().kill();
            broker.server().start();
            broker.client().awaitReady(TIMEOUT);
            orders().awaitDrained(QUEUE, TIMEOUT);
            awaitSent(number * MESSAGES);
        }

        assertThat(lines()).hasSize(KILLS * MESSAGES).doesNotHaveDuplicates();
        awaitNothingInDoubt();
        application.undeploy();
        assertThatThrownBy(() -> broker.client().deleteVpn(VPN)).hasMessageContaining("queue 'it.orders'");
        orders().deleteQueue(QUEUE);
        broker.client().deleteVpn(VPN);
        assertThatThrownBy(() -> orders().sendToQueue(QUEUE, "x")).hasMessageContaining("VPN 'orders' does not exist");
        assertThat(broker.client().depth("it.sent")).isEqualTo(KILLS * MESSAGES);
    }

    private static RepriseClient orders() {
        return broker.client().ofVpn(VPN);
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

    private static void awaitNothingInDoubt() {
        TransactionDecisions decisions =
                new TransactionDecisions(Path.of("target", "it", "vpns", "data", "tx-object-store"));
        Awaitility.await("nothing to be in doubt").atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(broker.client().preparedBranches()).isZero();
            assertThat(orders().preparedBranches()).isZero();
            assertThat(decisions.pending()).isEmpty();
        });
    }

    private static List<String> lines() throws SQLException {
        return broker.database().column("SELECT line FROM shop");
    }
}
