package io.reprise.broker.it.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.process.FaultyProxy;
import io.reprise.broker.it.process.FaultyProxy.Fault;
import io.reprise.broker.it.shop.Shop.Transactions;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The shop's datasource loses its connection before and after each step of a two-phase commit. */
@Tag("system")
class InterruptedXaCommitIT {
    private static final int ORDERS = 30;

    @Test
    void recoveryCompletesEveryBranchWithoutAnOperator() throws Exception {
        try (EmbeddedMariaDb database = EmbeddedMariaDb.startTemporary();
                FaultyProxy commits = new FaultyProxy(database.port(), "XA COMMIT");
                FaultyProxy prepares = new FaultyProxy(commits.port(), "XA PREPARE");
                MailService mail = new MailService();
                Shop shop = new Shop(database, mail, Transactions.XA, connectingThrough(prepares))) {
            mail.start();
            shop.start();
            prepares.arm(Fault.CUT_BEFORE, Fault.CUT_AFTER);
            commits.arm(Fault.CUT_BEFORE, Fault.CUT_AFTER);

            shop.order(IntStream.rangeClosed(1, ORDERS).mapToObj(id -> id + "," + id + ",ann,PAID"));

            await().atMost(Duration.ofMinutes(2)).untilAsserted(() -> {
                assertThat(shop.ordersWhere("reservations = 1 AND timeouts = 1 AND mails = 1"))
                        .hasSize(ORDERS);
                assertThat(shop.transactionRecords()).isEmpty();
            });
            assertThat(commits.markedCount()).isGreaterThan(ORDERS);
            assertThat(shop.deadLetters()).isEmpty();
        }
    }

    private static Map<String, String> connectingThrough(FaultyProxy proxy) {
        return Map.of("reprise.datasource.shop.url", "jdbc:mariadb://127.0.0.1:" + proxy.port() + "/shop");
    }
}
