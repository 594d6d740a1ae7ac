package io.reprise.broker.it.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.console.BoardPage;
import io.reprise.broker.it.console.PriceFeed;
import io.reprise.broker.it.manual.ManualPage;
import io.reprise.broker.it.shop.Shop;
import java.io.IOException;
import java.time.Duration;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.asset.ByteArrayAsset;
import org.jboss.shrinkwrap.api.asset.StringAsset;
import org.jboss.shrinkwrap.api.spec.WebArchive;

/** Two price boards that stay open in Chromium: one with an ordinary subscription, which every release serves, and the manual's mirror. */
final class ShopBoards implements AutoCloseable {
    private static final String ORDINARY = """
            <!doctype html>
            <div id="board"></div>
            <script>
            const board = document.getElementById('board'), rows = new Map();
            function set({subject, content}) {
                if (!rows.has(subject)) rows.set(subject, board.appendChild(document.createElement('div')));
                rows.get(subject).textContent = `${subject}: ${content}`;
            }
            function subscribe() {
                const prices = new EventSource('/reprise/rest/subscribe?subject=prices/*');
                for (const type of ['SNAPSHOT', 'UPDATE', 'RECOVERED']) {
                    prices.addEventListener(type, event => set(JSON.parse(event.data)));
                }
                prices.onerror = () => prices.readyState === EventSource.CLOSED && setTimeout(subscribe, 5000);
            }
            subscribe();
            </script>""";

    private final PriceFeed feed;
    private final BoardPage ordinary;
    private final BoardPage mirror;

    ShopBoards(Shop shop, PriceFeed feed) throws IOException {
        this.feed = feed;
        String printed = ManualPage.named("live-http.md").code("html", "mirror=true");
        shop.deploy(ShrinkWrap.create(WebArchive.class, "boards.war")
                .addAsWebResource(new StringAsset(ORDINARY), "ordinary.html")
                .addAsWebResource(new ByteArrayAsset(printed.getBytes(UTF_8)), "mirror.html"));
        ordinary = open(shop, "ordinary.html");
        mirror = open(shop, "mirror.html");
    }

    /** Node 1 changes its release first, so it serves the pages while the owner has the other release. */
    private static BoardPage open(Shop shop, String page) throws IOException {
        return new BoardPage(shop.cluster().node(1).server().httpUri().resolve("/boards/" + page), Shop.OWNER);
    }

    void awaitOrdinary() {
        awaitPrices("the ordinary board", ordinary);
    }

    void awaitMirror() {
        awaitPrices("the mirror", mirror);
    }

    private void awaitPrices(String name, BoardPage page) {
        await(name)
                .atMost(Shop.TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> feed.check(page.rows().stream()));
    }

    @Override
    public void close() {
        ordinary.close();
        mirror.close();
    }
}
