package io.reprise.broker.it.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.shop.Shop.Transactions;
import io.reprise.broker.it.shop.app.MailBean;
import io.reprise.broker.it.shop.app.OrderBean;
import jakarta.json.JsonObject;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The shop gets 1,000 orders while its mail service stalls and goes down, and MariaDB restarts. Nobody intervenes. Five orders are poison,
 * so there must be 995 complete orders, and five dead letters with their causes. The server may be unready only while MariaDB is down.
 */
@Tag("system")
class ShopOutageIT {
    private static final int SESSIONS = 15;
    private static final int PROBES = 100;
    private static final List<Integer> READY = List.of(200, 200);
    private static final String PROCESSED = "reservations = 1 AND timeouts = 1";

    private record Poison(String order, String cause) {}

    private static final Map<Integer, Poison> POISON = Map.of(
            50, new Poison("50,fifty,ann,PAID", "NumberFormatException"),
            150, new Poison("150,1,ann,PAID", "Duplicate entry"),
            250, new Poison("250,250," + MailService.UNKNOWN_CUSTOMER + ",PAID", "No mailbox"),
            450, new Poison("450,450," + "a".repeat(21) + ",PAID", "Data too long"),
            850, new Poison("850,850," + OrderBean.BLOCKED_CUSTOMER + ",PAID", "setRollbackOnly"));

    @Test
    void xaBeansWithNamedOutageExceptionsLoseOnlyThePoisonOrders() throws Exception {
        runThroughOutages(
                Transactions.XA,
                Map.of(
                        "reprise.maxSequentialDeliveryFailures", "5",
                        "reprise.failurePauseInterval", "PT1S",
                        "reprise.outageExceptions", "java.io.IOException,java.sql.SQLNonTransientConnectionException"));
    }

    @Test
    void sharedBeansThatOnlyCountFailuresLoseOnlyThePoisonOrders() throws Exception {
        runThroughOutages(Transactions.SHARED, Map.of());
    }

    private static void runThroughOutages(Transactions transactions, Map<String, String> properties) throws Exception {
        MailService mail = new MailService();
        try (EmbeddedMariaDb database = EmbeddedMariaDb.startTemporary();
                Shop shop = new Shop(database, mail, transactions, properties);
                mail) {
            mail.start();
            shop.start();
            await().until(shop::readiness, READY::equals);
            shop.order(orders(1, 100));
            awaitOrders(shop, 100, "mails = 1");

            mail.stall();
            shop.order(orders(101, 400));
            awaitWhileReady(shop, "every session to block", () -> mail.stalledRequests() >= SESSIONS);
            awaitOrders(shop, 400, PROCESSED);

            mail.stop();
            shop.order(orders(401, 700));
            shop.cancel(cancelled());
            awaitWhileReady(shop, "the probes", () -> shop.failedMailCalls() >= 2 * SESSIONS + PROBES);
            awaitOrders(shop, 700, PROCESSED);
            assertThat(shop.broker().statistics(MailBean.QUEUE).get("condition").asString())
                    .isEqualTo("consumer-paused");
            Cli.Result status = shop.command().run("status");
            assertThat(status.out()).startsWith("Reprise is UP, but a check below needs attention.");
            assertThat(status.exitCode()).isEqualTo(4);

            shop.order(orders(701, 1000));
            database.stop();
            await().until(shop::readiness, List.of(503, 503)::equals);
            database.start();
            await().until(shop::readiness, READY::equals);
            awaitOrders(shop, 1000, PROCESSED);

            mail.start();
            awaitOrders(shop, 1000, "mails = 1");
            Shop.QUEUES.forEach(queue -> shop.broker().awaitDrained(queue, Shop.TIMEOUT));
            assertTables(shop);
            assertDeadLetters(shop.deadLetters());
        }
    }

    private static void assertTables(Shop shop) throws SQLException {
        assertThat(shop.ordersWhere(PROCESSED + " AND mails = 1"))
                .hasSize(995)
                .isEqualTo(valid(1000).boxed().toList());
        assertThat(shop.ordersWhere("mails = 0")).containsExactly(250);
        assertThat(shop.ordersWhere("state = 'CANCELLED'"))
                .isEqualTo(cancelled().boxed().toList());
        assertThat(shop.ordersWhere("state = 'UNPAID'")).isEmpty();
    }

    private static void assertDeadLetters(List<JsonObject> dead) {
        assertThat(dead)
                .hasSameSizeAs(POISON.values())
                .allMatch(letter -> letter.getInt("deathCount") == Shop.MAX_ATTEMPTS);
        for (Poison poison : POISON.values()) {
            assertThat(dead)
                    .extracting(letter -> letter.getString("cause", ""))
                    .as(poison.cause())
                    .anyMatch(cause -> cause.contains(poison.cause()));
        }
    }

    private static void awaitOrders(Shop shop, int lastId, String condition) {
        List<Integer> expected = valid(lastId).boxed().toList();
        awaitWhileReady(
                shop,
                lastId + " orders with " + condition,
                () -> shop.ordersWhere(condition).containsAll(expected));
    }

    /** Fails as soon as the server is unready, or has more dead letters than there are poison orders. */
    private static void awaitWhileReady(Shop shop, String subject, Callable<Boolean> condition) {
        await(subject).atMost(Shop.TIMEOUT).pollInterval(Duration.ofMillis(250)).until(() -> {
            assertThat(shop.deadLetters())
                    .extracting(letter -> letter.get("cause"))
                    .as(subject)
                    .hasSizeLessThanOrEqualTo(POISON.size());
            assertThat(shop.readiness())
                    .as("readiness while waiting for " + subject)
                    .isEqualTo(READY);
            return condition.call();
        });
    }

    private static Stream<String> orders(int firstId, int lastId) {
        return IntStream.rangeClosed(firstId, lastId)
                .mapToObj(id -> POISON.containsKey(id)
                        ? POISON.get(id).order()
                        : id + "," + id + ",ann," + (id % 3 == 0 ? "UNPAID" : "PAID"));
    }

    private static IntStream valid(int lastId) {
        return IntStream.rangeClosed(1, lastId).filter(id -> !POISON.containsKey(id));
    }

    private static IntStream cancelled() {
        return valid(400).filter(id -> id % 7 == 0);
    }
}
