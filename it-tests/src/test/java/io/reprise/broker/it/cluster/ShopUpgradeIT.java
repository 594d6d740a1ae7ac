package io.reprise.broker.it.cluster;

import static io.reprise.broker.model.documentation.CampaignPage.format;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.ahead.AheadLoad;
import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.console.PriceFeed;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.manual.PageShell;
import io.reprise.broker.it.server.ClusterNode;
import io.reprise.broker.it.shop.MailService;
import io.reprise.broker.it.shop.Shop;
import io.reprise.broker.it.shop.checkout.CheckoutBean;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.TestSchema;
import io.reprise.broker.model.documentation.CampaignPage;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Two nodes of the previous release, with a full replay log and a backlog, are upgraded, taken back and upgraded again. Meanwhile the
 * shop takes orders, a browser shows its prices, and the beans of an {@link AheadLoad} are busy.
 */
@Tag("system")
@Tag(CampaignPage.LONG_FORM)
class ShopUpgradeIT {

    private static final int ORDERS_AT_ONCE = 3;
    private static final int PRICES = Campaign.isLongForm() ? 20_000 : 2_000;
    private static final int LOG_MEGABYTES = 6;
    private static final String VISITS = "visits";

    /** Only the long form has enough commits for a segment of the log's index. */
    private static final int VISIT_COUNT = Campaign.isLongForm() ? 25_000 : 2_500;

    /** The visits to one page span the whole log, and are few enough for a replay without a consumer. */
    private static final int VISITS_PER_PAGE = 500;

    private static final int PAGES = VISIT_COUNT / VISITS_PER_PAGE;

    private static final String COMPLETE = "reservations = 1 AND timeouts = 1 AND mails = 1";

    @TempDir
    private Path folder;

    private int orders;
    private PriceFeed prices;
    private ShopBacklog backlog;
    private AheadLoad ahead;

    @ParameterizedTest
    @EnumSource(Shop.Transactions.class)
    void everyOrderIsProcessedOnceAndABackupOfThePreviousReleaseRecovers(Shop.Transactions transactions)
            throws Exception {
        Path previous = PreviousRelease.ear(folder);
        try (MailService mail = new MailService();
                EmbeddedMariaDb database = EmbeddedMariaDb.startTemporary();
                Shop shop = new Shop(database, mail, transactions, Map.of(), 2, List.of())) {
            PageShell.wrapDatabaseClients(folder, database);
            mail.start();
            shop.start(previous);
            shop.openCheckout();
            ahead = new AheadLoad(folder.resolve("ahead"), shop::broker, 2);
            ahead.start(shop::deploy);
            backlog = new ShopBacklog(shop, Campaign.backlog());
            backlog.consumeScattered();
            prices = new PriceFeed(shop::api);
            prices.publish(PRICES, "1.00");
            fillLog(shop);
            order(shop);
            shop.backUp("released", folder.resolve("mariadb-dump"), folder);

            upgradeTwice(shop, previous);
            assertEveryOrderIsComplete(shop);
            assertBeansRunAhead(database);
            if (Campaign.isLongForm()) {
                awaitPagedIndex(database);
            }

            recover(shop);
            assertEveryOrderIsComplete(shop);
            assertVisitsReplayWithoutAGap(shop);
            backlog.consumeAll();
            CampaignPage.report(
                    "Upgrade under an application, " + transactions.title(),
                    format(
                            "%,d logged commits, a backlog of %,d, and %,d prices",
                            VISIT_COUNT, Campaign.backlog(), PRICES),
                    format("%,d orders were each processed once.", orders)
                            + " The backlog stayed whole and in order, and the browser showed the right prices.");
        }
    }

    private void upgradeTwice(Shop shop, Path previous) throws Exception {
        try (ShopBoards boards = new ShopBoards(shop, prices)) {
            boards.awaitOrdinary();
            boards.awaitMirror();
            onEachNode(shop, boards, ClusterNode::redeploy);
            boards.awaitMirror();
            onEachNode(shop, boards, node -> node.deployBroker(previous));
            onEachNode(shop, boards, ClusterNode::redeploy);
            prices.changeDurably();
            boards.awaitMirror();
        }
    }

    /** The stall can last long enough for a takeover, so it is checked as a fault. */
    private void assertBeansRunAhead(EmbeddedMariaDb database) throws Exception {
        ahead.holdBacklog();
        database.pause();
        try {
            ahead.runAhead();
        } finally {
            database.resume();
        }
        ahead.checkAfterFault();
    }

    /** Logs one message a commit, until each order has to trim one. */
    private static void fillLog(Shop shop) {
        RepriseClient broker = shop.broker();
        broker.createReplayLog("all", Map.of("maxSpoolUsage", LOG_MEGABYTES));
        String padding = " ".repeat(LOG_MEGABYTES * 1_000_000 / VISIT_COUNT);
        IntStream.range(0, VISIT_COUNT)
                .forEach(number -> broker.publish("visits/" + number % PAGES, (number / PAGES) + padding));
        assertThat(shop.command().object("log show").getInt("trimmedMsgs")).isPositive();
    }

    private static void awaitPagedIndex(EmbeddedMariaDb database) {
        TestSchema broker = new TestSchema(database.jdbcUrl(), database.user(), database.password());
        await("a segment of the index")
                .atMost(Shop.TIMEOUT)
                .until(() -> !broker.column("SELECT 1 FROM entry_segment").isEmpty());
    }

    /** Each order has trimmed the log, so only its later visits are left. */
    private static void assertVisitsReplayWithoutAGap(Shop shop) {
        RepriseClient broker = shop.broker();
        broker.createQueue(VISITS, Map.of());
        broker.subscribe(VISITS, "visits/0");
        broker.startReplay(VISITS, Map.of());
        broker.awaitReplayed(VISITS, Shop.TIMEOUT);

        List<Integer> replayed = shop.command().rows("queue browse " + VISITS + " -n " + VISIT_COUNT).stream()
                .map(visit -> Integer.valueOf(visit.getString("payloadPreview").strip()))
                .toList();
        String logged = shop.command().run("log export --topic visits/0").ok();
        int oldest = VISITS_PER_PAGE - (int) logged.lines().count();
        assertThat(replayed)
                .hasSizeGreaterThan(VISITS_PER_PAGE / 2)
                .isEqualTo(IntStream.range(oldest, VISITS_PER_PAGE).boxed().toList());
        Campaign.log(replayed.size() + " visits were replayed in order");
    }

    /** Begins at the node that owns nothing. Orders go to the other node. */
    private void onEachNode(Shop shop, ShopBoards boards, Consumer<ClusterNode> maintenance) throws Exception {
        List<ClusterNode> nodes = shop.cluster().nodes();
        // The previous release refuses a handover to a node that it does not list yet.
        await().atMost(Shop.TIMEOUT)
                .until(() ->
                        shop.command().run("nodes").ok().contains(nodes.get(0).name()));
        shop.command().run("nodes hand-over " + nodes.get(0).name()).ok();
        for (int index : List.of(1, 0)) {
            shop.useNode(1 - index);
            ahead.sendSlowWork();
            orderDuring(shop, () -> maintenance.accept(nodes.get(index)));
            Shop.QUEUES.forEach(queue -> shop.broker().awaitConsumers(queue, nodes.size(), Shop.TIMEOUT));
            ahead.awaitConsumers();
            ahead.checkNothingRepeated();
            boards.awaitOrdinary();
            backlog.consumeScattered();
        }
    }

    private void orderDuring(Shop shop, Runnable step) throws Exception {
        CompletableFuture<Void> running = CompletableFuture.runAsync(step);
        do {
            order(shop);
            prices.changeOne(orders + ".50");
        } while (!running.isDone());
        running.join();
    }

    /** Returns when one of the new orders is stored. Its time-out is then still to come. */
    private void order(Shop shop) throws Exception {
        int before = orders;
        orders += ORDERS_AT_ONCE;
        shop.order(IntStream.rangeClosed(before + 1, orders).mapToObj(id -> id + "," + id + ",ann,PAID"));
        await().atMost(Shop.TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .until(() -> !shop.ordersWhere("id > " + before).isEmpty());
    }

    private void recover(Shop shop) {
        assertThat(shop.command()
                        .run(
                                "recover released --drop-sends --yes --exec",
                                "cd '" + folder + "' && ./mariadb < shop.sql")
                        .ok())
                .contains("Your tables were not checked.");
    }

    private void assertEveryOrderIsComplete(Shop shop) throws SQLException {
        shop.broker().awaitDrained(CheckoutBean.QUEUE, Shop.TIMEOUT);
        Shop.QUEUES.forEach(queue -> shop.broker().awaitDrained(queue, Shop.TIMEOUT));
        assertThat(shop.deadLetters()).isEmpty();
        await().atMost(Shop.TIMEOUT).until(shop::transactionRecords, List::isEmpty);
        assertThat(shop.ordersWhere(COMPLETE))
                .isEqualTo(IntStream.rangeClosed(1, orders).boxed().toList());
    }
}
