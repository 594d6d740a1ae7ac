package io.reprise.broker.it.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.shop.MailService;
import io.reprise.broker.it.shop.Shop;
import io.reprise.broker.it.shop.app.ShopBean;
import io.reprise.broker.it.suite.TestSchema;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Backs the shop up at a random moment, restores it at another, and compares it with what was never restored: its tables just before the
 * restore, and the receipts that it has sent. Each journal line holds a balance, which depends on the order of all earlier ones.
 */
final class ShopRounds implements AutoCloseable {

    private static final int ORDERS = 20;

    /** An order, its reservation, its time-out and its mail. */
    private static final int EVENTS_PER_ORDER = 4;

    /** What happens to the VPN's owner. It needs two nodes, and the command uses the second. */
    enum Fault {
        NONE,
        KILL_BEFORE_RECOVERY,
        HANDOVER_DURING_RESTORE,
        HANDOVER_DURING_REDO,
        KILL_DURING_REDO,
        /** Without a rate limit, so that batches are full. */
        KILL_DURING_FAST_REDO
    }

    final Shop shop;
    final TestSchema tables;

    private final EmbeddedMariaDb database = EmbeddedMariaDb.startTemporary();
    private final MailService mail = new MailService();
    private final Random random = new Random(Campaign.seed());
    private final List<String> receipts = new ArrayList<>();
    private final Shop.Transactions transactions;

    private final Path folder;
    private final int nodes;
    private int orders;
    private int events;
    private int round;
    private long redone;

    ShopRounds(Shop.Transactions transactions, int nodes, Path folder) throws IOException, SQLException {
        this.transactions = transactions;
        this.folder = folder;
        this.nodes = nodes;
        shop = new Shop(database, mail, transactions, Map.of(ShopBean.ACCOUNTS_PROPERTY, "true"), nodes, List.of());
        tables = new TestSchema(database.jdbcUrl("shop"), database.user(), database.password());
        tables.execute("CREATE TABLE account (id INT PRIMARY KEY, balance BIGINT)");
        tables.execute("INSERT INTO account VALUES (0, 1), (1, 1), (2, 1)");
        tables.execute("CREATE TABLE journal (line VARCHAR(100))");
        PageShell.wrapDatabaseClients(folder, database);
    }

    void start() throws IOException {
        mail.start();
        shop.start();
        shop.useNode(nodes - 1);
        shop.broker().createReplayLog("all", Map.of("maxSpoolUsage", 100));
        shop.broker().createQueue(ShopBean.RECEIPTS, Map.of());
    }

    long redone() {
        return redone;
    }

    void run(Fault fault, int batchSize) throws Exception {
        String point = "round" + ++round;
        if (fault != Fault.NONE) {
            handOverTo(0);
        }
        orderUntilARandomMoment();
        backUp(point);
        orderUntilARandomMoment();
        List<Integer> cancelled = shop.ordersWhere("id % 4 = 0 AND id > " + (orders - 2 * ORDERS));
        shop.cancel(cancelled.stream().mapToInt(id -> id));
        events += cancelled.size();
        if (fault == Fault.KILL_BEFORE_RECOVERY) {
            killOwner();
        }
        recover(point, fault, "--drop-sends --batch " + batchSize);
    }

    /** Recovers the idle shop from an earlier round's backup, after which every table must be the same. */
    void recoverAgain(int earlierRound, String options) throws Exception {
        List<String> before = ordersAndAccounts();
        recover("round" + earlierRound, Fault.NONE, options);
        assertThat(ordersAndAccounts()).isEqualTo(before);
    }

    private void orderUntilARandomMoment() throws Exception {
        int lines = journal().size() + random.nextInt(ORDERS / 2, 3 * ORDERS);
        shop.order(IntStream.rangeClosed(orders + 1, orders + ORDERS)
                .mapToObj(id -> id + "," + id + ",ann," + (id % 3 == 0 ? "UNPAID" : "PAID")));
        orders += ORDERS;
        events += EVENTS_PER_ORDER * ORDERS;
        await(() -> journal().size() >= lines);
    }

    private void backUp(String point) throws IOException {
        Path output = Files.createDirectory(folder.resolve(point));
        Path dump = folder.resolve("mariadb-dump");
        if (transactions == Shop.Transactions.SHARED) {
            shop.command()
                    .run(
                            "restore-point backup " + point + Shop.QUEUE_OPTIONS + " --schema shop --broker-schema "
                                    + EmbeddedMariaDb.DATABASE,
                            "--output=" + output,
                            "--dump-program=" + dump)
                    .ok();
        } else {
            shop.backUp(point, dump, output);
        }
    }

    private void recover(String point, Fault fault, String options) throws Exception {
        shop.command()
                .run("recover " + point + " --pause --yes --timeout 3m " + options)
                .ok();
        await(() -> tables.column("XA RECOVER").isEmpty());
        List<String> original = journal();
        new PageShell(folder).run("./mariadb < " + point + "/shop.sql");
        int saved = journal().size();
        if (fault == Fault.HANDOVER_DURING_RESTORE) {
            handOverTo(1);
        }
        boolean interrupts = fault == Fault.KILL_DURING_REDO || fault == Fault.HANDOVER_DURING_REDO;
        CompletableFuture<Cli.Result> result = CompletableFuture.supplyAsync(
                () -> shop.command().run("recover " + point + " --restored" + (interrupts ? " --rate 10" : "")));
        await(() -> result.isDone() || journal().size() > saved + 3);
        if (fault == Fault.KILL_DURING_REDO || fault == Fault.KILL_DURING_FAST_REDO) {
            Campaign.log("killing the owner at " + (journal().size() - saved) + " of " + (original.size() - saved));
            killOwner();
        } else if (interrupts) {
            handOverTo(1);
        }
        await(result::isDone);
        assertThat(result.join().ok()).contains("Redid " + (original.size() - saved) + " message");
        redone += original.size() - saved;
        assertNothingChanged(original);
    }

    private void assertNothingChanged(List<String> original) throws SQLException {
        assertThat(journal()).as("the journal").containsAll(original);
        Shop.QUEUES.forEach(queue -> shop.broker().awaitDrained(queue, Shop.TIMEOUT));
        assertThat(shop.deadLetters()).isEmpty();
        await(() -> journal().size() >= events);
        long sent = shop.broker().depth(ShopBean.RECEIPTS);
        if (sent > 0) {
            shop.command()
                    .run("consume " + ShopBean.RECEIPTS + " --count " + sent)
                    .ok()
                    .lines()
                    .forEach(receipts::add);
        }
        assertThat(journal())
                .hasSize(events)
                .isEqualTo(receipts.stream().sorted().toList());
        assertThat(shop.ordersWhere("reservations = 1 AND timeouts = 1 AND mails = 1"))
                .hasSize(orders);
    }

    private void handOverTo(int node) {
        shop.command()
                .run("nodes hand-over " + shop.cluster().node(node).name())
                .ok();
    }

    /** The node's XA branches are decided only when it runs again. */
    private void killOwner() {
        shop.cluster().node(0).server().kill();
        shop.cluster().node(0).restart();
        shop.cluster().node(1).awaitReady();
    }

    private List<String> journal() throws SQLException {
        return tables.column("SELECT line FROM journal").stream().sorted().toList();
    }

    private List<String> ordersAndAccounts() throws SQLException {
        return tables.column("""
                SELECT CONCAT_WS(' ', id, invoice, customer, state, reservations, timeouts, mails) FROM shop_order
                UNION ALL SELECT CONCAT_WS(' ', id, balance) FROM account ORDER BY 1""");
    }

    private void await(Callable<Boolean> condition) {
        try {
            Awaitility.await()
                    .atMost(Duration.ofSeconds(90))
                    .pollInterval(Duration.ofMillis(50))
                    .until(condition);
        } catch (ConditionTimeoutException stuck) {
            throw new AssertionError(
                    shop.command().run("recovery list").out()
                            + shop.command().run("queue list").out(),
                    stuck);
        }
    }

    @Override
    public void close() {
        try (database;
                mail) {
            shop.close();
        }
    }
}
