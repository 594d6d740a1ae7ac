package io.reprise.broker.it.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.adapter.probe.BatchShopBean;
import io.reprise.broker.it.adapter.probe.Shop;
import io.reprise.broker.it.adapter.probe.ShopBean;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SharedBroker;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that a bean's receive, database write and send commit or roll back together. */
@ArquillianTest
@RunAsClient
@ServerSetup(SharedBroker.class)
class BeanTransactionIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final RepriseClient client = SharedBroker.client();
    private static final ProbeApplication application = ProbeApplication.shared("shop");

    @Deployment(testable = false)
    static WebArchive archive() {
        return application.archive(Shop.class, ShopBean.class, BatchShopBean.class);
    }

    @BeforeAll
    static void prepareShop() throws SQLException {
        SharedBroker.database().execute("CREATE TABLE shop (line VARCHAR(200))");
        client.createQueue("it.sent", Map.of());
        ServerLog.enableXaLogging(SharedBroker.management());
        client.awaitConsumers("it.shop", 1, TIMEOUT);
    }

    @BeforeEach
    void reset() throws SQLException {
        application.clearRecords();
        client.purge("it.sent");
        SharedBroker.database().execute("DELETE FROM shop");
    }

    @Test
    void sendsInTheSameBranchAsItsAcknowledgement() {
        ServerLog log = ServerLog.fromNow();
        client.sendToQueue("it.shop", "a send=1");
        client.awaitDrained("it.shop", TIMEOUT);

        awaitSent(1);
        assertThat(log.await("in one phase")).hasSize(1);
        assertThat(log.containing("prepare")).isEmpty();
    }

    @Test
    void preparesWithAnXaDatasource() throws SQLException {
        ServerLog log = ServerLog.fromNow();
        client.sendToQueue("it.shop", "a send=1 xa=1");
        client.awaitDrained("it.shop", TIMEOUT);

        awaitSentAndWritten(1);
        assertThat(lines()).containsExactly("a");
        assertThat(log.await("prepare: Stored")).hasSize(1);
        assertThat(log.await("commit: Stored")).hasSize(1);
    }

    @Test
    void preparesBeforeALastResource() throws SQLException {
        ServerLog log = ServerLog.fromNow();
        client.sendToQueue("it.shop", "a send=1 last=1");
        client.awaitDrained("it.shop", TIMEOUT);

        awaitSentAndWritten(1);
        assertThat(lines()).containsExactly("a");
        assertThat(log.await("prepare: Stored")).hasSize(1);
    }

    @Test
    void rollbackUndoesTheReceiveTheWriteAndTheSend() throws SQLException {
        client.sendToQueue("it.shop", "a send=9999 xa=9999 rollback=2");
        client.awaitDrained("it.shop", TIMEOUT);

        assertThat(application.awaitRecorded("shop", 3))
                .containsExactly("shop a #1", "shop a #2 again", "shop a #3 again");
        awaitSentAndWritten(1);
        assertThat(lines()).containsExactly("a");
    }

    @Test
    void sendRejectedAtCommitRollsEverythingBack() throws SQLException {
        ServerLog log = ServerLog.fromNow();
        setIngress("it.sent", false);
        client.sendToQueue("it.shop", "a send=9999 xa=9999");
        application.awaitRecorded("shop", 2);
        assertThat(lines()).isEmpty();

        setIngress("it.sent", true);
        client.awaitDrained("it.shop", TIMEOUT);

        awaitSentAndWritten(1);
        assertThat(lines()).containsExactly("a");
        assertThat(log.await("prepare: Rejected[code=INGRESS_DISABLED")).isNotEmpty();
    }

    @Test
    void processesManyMessagesExactlyOnceDespiteFailures() throws SQLException {
        IntStream.range(0, 100)
                .forEach(i -> client.sendToQueue(
                        "it.shop",
                        "m" + i + " send=9999 xa=9999" + (i % 7 == 0 ? " throw=1" : "")
                                + (i % 5 == 0 ? " rollback=2" : "")));
        client.awaitDrained("it.shop", Duration.ofMinutes(2));

        awaitSentAndWritten(100);
        assertThat(lines()).hasSize(100).doesNotHaveDuplicates();
    }

    @Test
    void batchesWriteAndSendExactlyOnceAndInOrderDespiteFailures() throws SQLException {
        client.awaitConsumers("it.batch", 1, TIMEOUT);
        client.changeQueue("it.batch", Map.of("egressEnabled", false));
        List<String> names = IntStream.range(0, 40).mapToObj(i -> "m" + i).toList();
        Map<String, String> failures = Map.of("m13", " throw=1", "m27", " rollback=1");
        names.forEach(name -> client.sendToQueue("it.batch", name + " send=9 xa=9" + failures.getOrDefault(name, "")));

        client.changeQueue("it.batch", Map.of("egressEnabled", true));

        awaitSentAndWritten(names.size());
        assertThat(lines()).isEqualTo(names);
        assertThat(application.recorded(line -> line.contains("#2")))
                .containsExactly("shop m13 #2 again", "shop m27 #2 again");
        assertThat(application.recorded("transaction begins"::equals)).hasSizeLessThan(names.size());
    }

    /**
     * Like {@link #awaitSent}, but also waits for the rows, because the branches of a transaction commit one after the
     * other.
     */
    private static void awaitSentAndWritten(int messages) {
        awaitSent(messages);
        Awaitility.await(messages + " rows")
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(lines()).hasSize(messages));
    }

    /**
     * Waits for the forwarded messages. A drained input queue is not enough: an acknowledged message leaves its queue
     * at prepare, before the commit.
     */
    private static void awaitSent(int messages) {
        Awaitility.await(messages + " messages sent on")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(20))
                .untilAsserted(() -> assertThat(client.depth("it.sent")).isEqualTo(messages));
    }

    private static void setIngress(String queue, boolean enabled) {
        client.changeQueue(queue, Map.of("ingressEnabled", enabled, "rejectMsgToSenderOnDiscardBehavior", "always"));
    }

    private static List<String> lines() throws SQLException {
        return SharedBroker.database().column("SELECT line FROM shop");
    }
}
