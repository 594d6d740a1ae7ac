package io.reprise.broker.it.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.shop.Shop.Transactions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The shop takes orders while its primary and replica change places behind HAProxy, and open connections stay. Each order must be processed
 * once, no attempt may be counted, and replication must still work.
 */
@Timeout(900)
class ShopSwitchoverIT {
    private static final int ORDERS_PER_SWITCHOVER = 30;
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    @TempDir
    private Path folder;

    @Tag("system")
    @ParameterizedTest
    @CsvSource({"XA, 1", "SHARED, 2"})
    void processesEachOrderOnceThereAndBack(Transactions transactions, int nodes) throws Exception {
        run(transactions, nodes, 2);
    }

    @Tag("campaign")
    @ParameterizedTest
    @CsvSource({"XA, 1", "XA, 2", "SHARED, 1", "SHARED, 2"})
    void processesEachOrderOnceInTenSwitchovers(Transactions transactions, int nodes) throws Exception {
        run(transactions, nodes, 10);
    }

    @Tag("bench")
    @ParameterizedTest
    @CsvSource({"XA, 1", "XA, 2", "SHARED, 1", "SHARED, 2"})
    void servesWithinFiveSecondsOfTheNewPrimary(Transactions transactions, int nodes) throws Exception {
        assertThat(run(transactions, nodes, 10)).allMatch(millis -> millis < 5_000);
    }

    /** Returns the milliseconds from each promotion until a new order had passed all three beans. */
    private List<Long> run(Transactions transactions, int nodes, int switchovers) throws Exception {
        List<Long> delays = new ArrayList<>();
        try (ReplicatedDatabase database = new ReplicatedDatabase(folder);
                MailService mail = new MailService();
                Shop shop = new Shop(
                        database.primary(),
                        mail,
                        transactions,
                        database.shopProperties(),
                        nodes,
                        manualSettings(transactions))) {
            mail.start();
            shop.start();
            // A single counted failure now leaves a dead letter.
            Shop.QUEUES.forEach(queue -> shop.broker().changeQueue(queue, Map.of("maxRedelivery", 1)));
            for (int round = 0; round < switchovers; round++) {
                if (transactions == Transactions.XA && round < 2) {
                    database.closeFormerConnections();
                    awaitRecoveryScan(database);
                }
                shop.useNode(round % nodes);
                delays.add(switchUnderLoad(database, shop, round * ORDERS_PER_SWITCHOVER));
            }
            System.out.printf("%s on %d node(s): service after %s ms%n", transactions, nodes, delays);
            assertCompleted(database, shop, switchovers * ORDERS_PER_SWITCHOVER);
        }
        return delays;
    }

    private static List<String> manualSettings(Transactions transactions) {
        String commands = ManualPage.named("reference/datasources.md").code("cli", "new-connection-sql") + """
                /system-property=reprise.outageExceptions:add(value=java.net.SocketException)
                /system-property=reprise.failurePauseInterval:add(value=PT1S)
                """;
        // The page itself tells its reader to write data-source for a non-XA one.
        return List.of(transactions == Transactions.XA ? commands : commands.replace("xa-data-source", "data-source"));
    }

    /** WildFly's recovery must reach each of the two servers once it is the primary. Later switchovers leave out step 5, and close nothing. */
    private static void awaitRecoveryScan(ReplicatedDatabase database) {
        String scans =
                "SELECT variable_value FROM information_schema.global_status WHERE variable_name = 'COM_XA_RECOVER'";
        await("a recovery scan")
                .atMost(TIMEOUT)
                .until(() -> !database.query(scans).equals("0"));
    }

    private static long switchUnderLoad(ReplicatedDatabase database, Shop shop, int placed) throws Exception {
        int last = placed + ORDERS_PER_SWITCHOVER;
        FutureTask<Integer> load = new FutureTask<>(() -> order(shop, placed + 1, last - 1));
        new Thread(load, "orders").start();
        awaitOrders(database, shop, "id > " + placed, 3);

        database.stopWrites();
        database.promote();
        long promotedNanos = System.nanoTime();
        order(shop, last, last);
        awaitOrders(database, shop, "reservations = 1 AND mails = 1 AND id = " + last, 1);
        long delayMillis = Duration.ofNanos(System.nanoTime() - promotedNanos).toMillis();

        load.get();
        return delayMillis;
    }

    private static void assertCompleted(ReplicatedDatabase database, Shop shop, int orders) throws Exception {
        String once = "reservations = 1 AND timeouts = 1 AND mails = 1";
        awaitOrders(database, shop, once, orders);
        Shop.QUEUES.forEach(queue -> shop.broker().awaitDrained(queue, TIMEOUT));
        await().atMost(Shop.TIMEOUT).pollInterval(Duration.ofSeconds(1)).until(shop::transactionRecords, List::isEmpty);
        database.assertReplicaAgrees();
        assertThat(shop.ordersWhere(once)).hasSize(orders);
        assertThat(shop.deadLetters()).isEmpty();
        assertThat(shop.readiness()).containsOnly(200);
    }

    private static int order(Shop shop, int first, int last) throws IOException, InterruptedException {
        shop.order(IntStream.rangeClosed(first, last).mapToObj(id -> id + "," + id + ",ann,PAID"));
        return last;
    }

    private static void awaitOrders(ReplicatedDatabase database, Shop shop, String condition, int count) {
        String query = "SELECT COUNT(*) FROM shop.shop_order WHERE " + condition;
        try {
            await(condition)
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(30))
                    .until(() -> Integer.parseInt(database.query(query)), found -> found >= count);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    "Orders are missing. Dead letters: "
                            + shop.deadLetters().stream()
                                    .map(dead -> dead.get("cause"))
                                    .toList(),
                    e);
        }
    }
}
