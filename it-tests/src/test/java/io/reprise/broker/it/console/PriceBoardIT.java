package io.reprise.broker.it.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.DedicatedServer;
import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.manual.PageClasses;
import io.reprise.broker.it.server.WildFlyCluster;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.SuiteServer;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.it.suite.TestSchema;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ConditionFactory;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.ByteArrayAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the manual's two price boards as printed. Once publishing stops, each must show exactly the broker's snapshots. */
@Tag("system")
class PriceBoardIT {
    @TempDir
    private Path classes;

    @Test
    void boardsAreRightAfterADisconnectionAKillAndASilentLink() throws Exception {
        try (DedicatedServer broker = DedicatedServer.start("price-board");
                BoardPage page = deployBoards(broker.server())) {
            WildFlyServer server = broker.server();
            PriceFeed feed = new PriceFeed(broker::api);
            feed.publish(60_000, "1.00");
            awaitPrices(feed, page, server);

            page.disconnect();
            feed.changeDurably();
            server.kill();
            page.connect();
            server.start();
            assertThat(firstAnswer(broker.api(), "prices/Zürich Re.59999")).contains("\"1.00\"");
            awaitPrices(feed, page, server);

            page.disconnect();
            invokeOnBean(server, "stop-delivery");
            feed.changeDurably();
            feed.changeWithDirectMessages();
            page.connect();
            invokeOnBean(server, "start-delivery");
            awaitPrices(feed, page, server);

            page.silence();
            feed.changeOne("3.00");
            awaitPrices(feed, page, server);
        }
    }

    @Test
    void boardsAreRightAfterAFailover() throws Exception {
        Path folder = Path.of("target", "it", "price-board-cluster").toAbsolutePath();
        try (WildFlyCluster cluster = WildFlyCluster.create(SuiteServer.settings(folder, TestSchema.create()), 2)) {
            cluster.start();
            WildFlyServer survivor = cluster.node(1).server();
            Api api = Api.at(survivor.httpUri(), SuiteUsers.SUITE);
            PriceFeed feed = new PriceFeed(() -> api);
            feed.publish(6_000, "1.00");
            try (BoardPage page = deployBoards(survivor)) {
                feed.changeDurably();
                awaitPrices(feed, page, survivor);

                page.disconnect();
                feed.publish(2_500, "2.00");
                feed.changeDurably();
                cluster.node(0).server().kill();
                page.connect();
                assertThat(firstAnswer(api, "prices/Zürich Re.5999")).contains("\"1.00\"");
                feed.changeDurably();
                feed.changeWithDirectMessages();
                awaitPrices(feed, page, survivor);
            }
        }
    }

    private BoardPage deployBoards(WildFlyServer server) throws IOException {
        PageClasses.compile(List.of("snapshots.md"), classes);
        String bean = "snapshots_md/PriceBoard.class";
        String html = ManualPage.named("live-http.md").code("html", "mirror=true");
        server.management()
                .deploy(ShrinkWrap.create(WebArchive.class, "board.war")
                        .addClass(BoardServlet.class)
                        .addAsResource(classes.resolve(bean).toFile(), bean)
                        .addAsWebResource(new ByteArrayAsset(html.getBytes(UTF_8)), "board.html"));
        return new BoardPage(server.httpUri().resolve("/board/board.html"), SuiteUsers.CLIENT);
    }

    private static void invokeOnBean(WildFlyServer server, String operation) {
        server.management()
                .call(Operations.createOperation(
                        operation,
                        Operations.createAddress(
                                "deployment", "board.war", "subsystem", "ejb3", "message-driven-bean", "PriceBoard")));
    }

    /** Reads a snapshot as soon as the VPN answers. */
    private static String firstAnswer(Api api, String subject) {
        return patiently()
                .pollInterval(Duration.ofMillis(50))
                .until(
                        () -> api.get("rest/consume?subject=" + Api.encoded(subject)),
                        response -> response.status() == 200)
                .text();
    }

    private static void awaitPrices(PriceFeed feed, BoardPage page, WildFlyServer server) {
        Api root = Api.at(server.httpUri(), SuiteUsers.CLIENT).atServerRoot();
        patiently()
                .alias("the bean")
                .untilAsserted(() -> feed.check(root.get("board/bean").text().lines()));
        patiently().alias("the page").untilAsserted(() -> feed.check(page.rows().stream()));
    }

    private static ConditionFactory patiently() {
        return await().atMost(DedicatedServer.TIMEOUT).pollInterval(Duration.ofSeconds(1));
    }
}
