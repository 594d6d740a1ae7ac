package io.reprise.broker.web.undertow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.spi.access.AllowedOrigins;
import io.reprise.broker.web.HttpCalls;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import io.reprise.broker.web.settings.WebSettings;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.Headers;
import io.undertow.util.HttpString;
import io.undertow.util.Methods;
import jakarta.servlet.ServletException;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class OriginGuardTest {
    private static final String PROPERTY = "reprise.web.allowedOrigins";
    private static final String TOPIC = "rest/v1/default/TOPIC/a";
    private static final String SHOP = "https://shop.example";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | Host: mq.example
            200 | Host: mq.example:8080~Origin: http://mq.example:8080
            200 | Host: MQ.example:443~Origin: https://mq.example
            200 | Host: [::1]:8080~Origin: http://[::1]:8080
            200 | Host: my_broker~Origin: https://my_broker
            200 | Host: node~Origin: https://mq.example~Sec-Fetch-Site: same-origin
            200 | Host: node~Origin: https://mq.example~X-Forwarded-Host: mq.example, inner
            200 | Host: mq.example~Origin: https://mq.example:8443~X-Forwarded-Port: 8443
            200 | Host: node~Origin: https://mq.example:8443~Forwarded: for=192.0.2.1;host="mq.example:8443"
            403 | Host: mq.example~Origin: https://shop.example
            403 | Host: mq.example~Origin: https://mq.example.shop.example
            403 | Host: mq.example:8080~Origin: http://mq.example:3000
            403 | Host: mq.example~Origin: http://mq.example:3000
            403 | Host: mq.example~Origin: http://mq.example~X-Forwarded-Proto: https
            403 | Host: mq.example~Origin: http://mq.example~Sec-Fetch-Site: cross-site
            403 | Host: mq.example~Origin: null
            """)
    void publishesOnlyForTheSameOrigin(int status, String headers) throws IOException {
        String answer = server.as("client").raw("POST", TOPIC, headers.split("~"));

        assertThat(answer).startsWith("HTTP/1.1 " + status).doesNotContain("Access-Control-");
        assertThat(server.engine().published()).hasSize(status == 200 ? 1 : 0);
    }

    @Test
    void refusesAForeignWebSocketAndManagementRequest() throws IOException {
        String upgrade = server.as("client")
                .raw(
                        "GET",
                        "rest/ws",
                        "Host: mq.example",
                        "Origin: " + SHOP,
                        "Upgrade: websocket",
                        "Connection: Upgrade",
                        "Sec-WebSocket-Version: 13",
                        "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==");
        TestResponse semp = server.as("admin").delete("SEMP/v2/config/msgVpns/other", "Origin", SHOP);

        assertThat(upgrade).startsWith("HTTP/1.1 403").contains(PROPERTY);
        assertThat(semp.sempError()).isEqualTo("72 UNAUTHORIZED");
        assertThat(server.broker().vpnNames()).contains("other");
    }

    @Test
    void givesAListedOriginCorsAndStillRequiresCredentials() throws ServletException {
        System.setProperty(PROPERTY, "http://localhost:3000, HTTPS://Shop.example:443/");
        try {
            server.redeploy(WebSettings.DEFAULTS);
        } finally {
            System.clearProperty(PROPERTY);
        }
        HttpCalls client = server.as("client");

        TestResponse preflight = client.call(
                "",
                "OPTIONS",
                TOPIC,
                HttpRequest.BodyPublishers.noBody(),
                "Origin",
                SHOP,
                "Access-Control-Request-Method",
                "POST",
                "Access-Control-Request-Headers",
                "authorization,solace-priority");
        TestResponse anonymous = client.call("", "POST", TOPIC, HttpRequest.BodyPublishers.noBody(), "Origin", SHOP);
        TestResponse published = client.post(TOPIC, "x", "Origin", SHOP);
        TestResponse unlisted = client.post(TOPIC, "x", "Origin", "http://shop.example");
        server.undeploy();

        assertThat(List.of(preflight, anonymous, published, unlisted))
                .map(TestResponse::status)
                .containsExactly(204, 401, 200, 403);
        assertThat(List.of(preflight, anonymous, published, unlisted))
                .map(answer -> answer.header("Access-Control-Allow-Origin"))
                .containsExactly(SHOP, SHOP, SHOP, "");
        assertThat(preflight.header("Access-Control-Allow-Headers")).isEqualTo("authorization,solace-priority");
        assertThat(published.header("Vary")).isEqualTo("Origin");
    }

    @ParameterizedTest
    @ValueSource(strings = {"*", "null", "shop.example", "https://*.example", "https://shop.example/app"})
    void refusesAListEntryThatIsNotAnOrigin(String entry) {
        assertThatThrownBy(() -> WebSettings.read(Map.of(PROPERTY, entry))).hasMessageContainingAll(PROPERTY, entry);
    }

    @ParameterizedTest
    @CsvSource({"same-site, false", "same-origin, true"})
    void aListedOriginCannotUseTheConsoleSession(String site, boolean keepsCookie) throws Exception {
        HttpServerExchange exchange = new HttpServerExchange(null).setRequestMethod(Methods.GET);
        exchange.getRequestHeaders()
                .put(Headers.ORIGIN, SHOP)
                .put(Headers.COOKIE, "REPRISE_SESSION=1")
                .put(new HttpString("Sec-Fetch-Site"), site);
        List<Boolean> passed = new ArrayList<>();

        new OriginGuard(
                        AllowedOrigins.parse(SHOP),
                        next -> passed.add(next.getRequestHeaders().contains(Headers.COOKIE)))
                .handleRequest(exchange);

        assertThat(passed).containsExactly(keepsCookie);
    }
}
