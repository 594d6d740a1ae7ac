package io.reprise.broker.it.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.cli.Cli;
import io.reprise.broker.it.console.Playwright;
import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.fixture.ManagementSuite;
import io.reprise.broker.it.suite.SharedBroker;
import io.reprise.broker.it.suite.SuiteUsers;
import java.io.IOException;
import java.net.CookieManager;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The command, the API, live streams and the console's session, through real proxies. */
@Tag("system")
class BehindProxyIT extends ManagementSuite {
    private final String authorization = Api.as("admin").authorization();
    private Path folder;
    private HttpProxies proxies;
    private HttpClient http;
    private String base;

    @BeforeEach
    void startProxies(@TempDir Path temporary) throws Exception {
        folder = temporary;
        proxies = new HttpProxies(folder, SharedBroker.httpUri());
        base = proxies.manualUrl();
        http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(proxies.certificate().clientContext())
                .cookieHandler(new CookieManager())
                .build();
    }

    @AfterEach
    void stopProxies() {
        proxies.close();
    }

    @Test
    void theCommandKeepsPropertiesWithEveryKindOfBody() throws Exception {
        Api.createQueue("proxied");
        String latin1 = Files.write(folder.resolve("latin1.txt"), new byte[] {(byte) 0xE4})
                .toString();
        String publish = "publish -q proxied -p order_id=7 -p customerId:long=8 -p ship.to=Łódź";
        for (String url : List.of(proxies.nginxUrl(), proxies.haproxyUrl())) {
            Cli cli = new Cli("admin").with("REPRISE_URL", url);

            cli.run(publish, "text").ok();
            cli.pipe("one line", publish).ok();
            cli.pipe("two\nlines", publish).ok();
            cli.run(publish, "-p", "JMSXGroupID=g", "grouped").ok();
            cli.run(publish, "-f", latin1).ok();
            cli.run(publish, "-f", latin1, "--content-type", "text/plain; charset=ISO-8859-1")
                    .ok();

            String received =
                    cli.run("consume proxied --count 7 --timeout 30s --json").ok();
            assertThat(received).contains("\"body\":\"ä\"");
            assertThat(received.lines())
                    .hasSize(7)
                    .allSatisfy(message -> assertThat(message)
                            .contains("\"order_id\":\"7\"", "\"customerId\":8", "\"ship.to\":\"Łódź\""));
        }
    }

    @Test
    void theSessionCookieIsSecureAndHasThePublicPath() throws Exception {
        String credentials = "{\"username\":\"admin\",\"password\":\"%s\"}".formatted(SuiteUsers.password("admin"));

        ApiResponse signIn = send(HttpRequest.newBuilder(URI.create(base + "/console/session"))
                .header("X-CSRF-Token", "none")
                .POST(BodyPublishers.ofString(credentials)));

        assertThat(signIn.header("Set-Cookie").toLowerCase(Locale.ROOT))
                .contains("path=/broker;", "; secure", "samesite=strict");
        assertThat(send(HttpRequest.newBuilder(URI.create(base + "/" + Api.QUEUES))
                                .header("X-CSRF-Token", signIn.json().getString("csrfToken")))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void theConsoleWorksInABrowser() throws IOException {
        for (String url : List.of(base, proxies.nginxUrl())) {
            Playwright.test(
                    "src/test/browser/behind-proxy.config.js",
                    Map.of("REPRISE_URL", url, "REPRISE_PASSWORD_client", SuiteUsers.password("client")));
        }
    }

    @Test
    void linksLeadThroughTheProxy() throws Exception {
        Api.createQueue("linked/eu");
        String queue = base + "/" + Api.QUEUES + "/linked%2Feu";

        assertThat(send(request(queue)).json().getJsonObject("links").getString("uri"))
                .isEqualTo(queue);
        assertThat(send(request(queue + "x")).text()).contains(queue + "x");
        ApiResponse page = send(request(base + "/" + Api.QUEUES + "?count=1"));
        assertThat(page.text()).doesNotContain("http://", "/reprise");
        assertThat(send(request(page.meta().getJsonObject("paging").getString("nextPageUri")))
                        .status())
                .isEqualTo(200);
        String consumer =
                post("/rest/v1/default/QUEUE/linked%2Feu/consumers", "{}").header("Location");
        assertThat(consumer).startsWith(base);
        assertThat(send(request(consumer).DELETE()).status()).isEqualTo(204);
        assertThat(send(request(base + "/openapi.json")).json().getJsonArray("servers"))
                .hasToString("[{\"url\":\"/broker\"}]");
    }

    @Test
    void otherProxiesHeadersGiveTheSameLinks() {
        assertThat(linkWith("Forwarded", "for=a;proto=https;host=\"a.test:8443\", for=b"))
                .startsWith("https://a.test:8443/reprise/SEMP");
        assertThat(linkWith("X-Forwarded-Host", "a.test, b.test", "X-Forwarded-Port", "81", "X-Forwarded-Prefix", "/"))
                .startsWith("http://a.test:81/SEMP");
        assertThat(linkWith(
                        "X-Forwarded-Host",
                        "[::1]",
                        "X-Forwarded-Port",
                        "443",
                        "X-Forwarded-Proto",
                        "HTTPS",
                        "X-Forwarded-Prefix",
                        "/a%20b/c/"))
                .startsWith("https://[::1]/a%20b/c/SEMP");
        assertThat(linkWith("X-Forwarded-Host", "a b", "X-Forwarded-Prefix", "/a; Domain=b"))
                .isEqualTo(linkWith());
    }

    @Test
    void streamsAndLargeBodiesPass() throws Exception {
        assertThat(post("/rest/v1/default/TOPIC/large", "1".repeat(2_000_000)).status())
                .isEqualTo(200);
        try (Stream<String> events = http.send(
                        request(base + "/rest/subscribe?subject=/proxied").build(), BodyHandlers.ofLines())
                .body()) {
            post("/rest/produce?subject=/proxied", "142");
            assertThat(events.anyMatch(line -> line.contains("\"content\":\"142\"")))
                    .isTrue();
        }
        StringBuffer frames = new StringBuffer();
        WebSocket socket = http.newWebSocketBuilder()
                .header("Authorization", authorization)
                .header("Origin", base.replace("/broker", ""))
                .buildAsync(URI.create(base.replace("https", "wss") + "/rest/ws"), new WebSocket.Listener() {
                    @Override
                    public CompletionStage<?> onText(WebSocket from, CharSequence text, boolean last) {
                        frames.append(text);
                        return WebSocket.Listener.super.onText(from, text, last);
                    }
                })
                .join();
        socket.sendText("{\"type\":\"subscribe\",\"subject\":\"/proxied\"}", true)
                .join();
        await().untilAsserted(() -> assertThat(frames).contains("\"content\":\"142\""));
        socket.abort();
    }

    private static String linkWith(String... headers) {
        return Api.as("admin")
                .get("SEMP/v2/config/msgVpns/default", headers)
                .json()
                .getJsonObject("links")
                .getString("uri");
    }

    private ApiResponse post(String path, String json) throws IOException, InterruptedException {
        return send(
                request(base + path).header("Content-Type", "application/json").POST(BodyPublishers.ofString(json)));
    }

    private HttpRequest.Builder request(String url) {
        return HttpRequest.newBuilder(URI.create(url)).header("Authorization", authorization);
    }

    private ApiResponse send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return new ApiResponse(http.send(request.build(), BodyHandlers.ofString()));
    }
}
