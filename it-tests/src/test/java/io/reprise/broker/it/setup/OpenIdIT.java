package io.reprise.broker.it.setup;

import static io.reprise.broker.it.setup.LoginServer.anonymous;
import static io.reprise.broker.it.setup.LoginServer.manual;
import static io.reprise.broker.it.setup.LoginServer.signIn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.console.Playwright;
import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.wire.HiveClient;
import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Tests tokens and single sign-on against Keycloak, as docs/logins.md sets them up, on a server where the bearer script of 1.0.0 has run. */
@Tag("system")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OpenIdIT {
    private static final String CONSOLE = ShippedServer.HTTP_URI + "/reprise/console/";
    private static final Tokens FIXED_KEY = Tokens.withNewKey();

    @AutoClose
    private static Keycloak provider;

    @AutoClose
    private static LoginServer broker;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        broker = new LoginServer(folder);
        provider = new Keycloak(CONSOLE);
        broker.installation.properties().setProperty("reprise.token.key", FIXED_KEY.publicKey());
        broker.start(Files.readString(ShippedServer.HOME.resolve("reprise-server/reprise-bearer.cli")));
        LoginServer.restrict("till");
        provider.awaitReady();
    }

    @Test
    @Order(1)
    void bearerScriptLeavesOtherApplicationsTheirLoginAndCanBeRepeated() throws Exception {
        String token = FIXED_KEY.token("bob", "reprise-client");
        assertThat(publish(token, "open").status()).isEqualTo(200);
        assertThat(broker.installAgain(Installation.USER)).contains("alice exists");

        broker.installation.online("reprise-bearer.cli").assertSuccess();
        broker.reload(Installation.USER);

        assertThat(LoginServer.otherApplication().text()).isEqualTo("the login form");
        assertThat(publish(token, "open").status()).isEqualTo(200);
    }

    @Test
    @Order(2)
    void acceptsTheProvidersTokensWithMappedRoles() throws IOException {
        broker.installation.online("reprise-bearer-undo.cli").assertSuccess();
        broker.configure(manual("login.issuer").replace("https://login.example.com/realms/shop", provider.issuer())
                + manual("clientId"));
        broker.awaitReady(Installation.USER);
        String till = provider.token("shop", "till");
        String olga = provider.token("shop", "olga");

        assertThat(publish(till, "open").status()).isEqualTo(200);
        assertThat(publish(till, "closed").text()).contains("publishing as 'till'");
        assertThat(publish(olga, "open").status()).isEqualTo(403);
        assertThat(anonymous()
                        .atServerRoot()
                        .get(Api.QUEUES, "Authorization", "Bearer " + olga)
                        .status())
                .isEqualTo(200);
        assertThat(anonymous().get("rest/consume?subject=open&token=" + till).text())
                .contains("as 'till'");
        assertThat(anonymous().get("health").response().headers().allValues("WWW-Authenticate"))
                .hasSize(2);
        assertThat(LoginServer.otherApplication().text()).isEqualTo("the login form");
    }

    @Test
    @Order(3)
    void tokenIsAPasswordOnTheListeners() throws JMSException {
        String token = provider.token("shop", "till");

        assertThat(broker.listenersThatPublish("vpn:default:token", token, "open"))
                .hasSize(3);
        assertThat(broker.listenersThatPublish(Installation.USER, token, "closed"))
                .isEmpty();
        assertThat(broker.listenersThatPublish("token", provider.token("shop", "olga"), "open"))
                .isEmpty();
    }

    @Test
    void expiryClosesConnectionsAndDoesNotBlockTheNextToken() throws JMSException {
        String token = provider.token("short-lived", "till");
        Set<Connection> closed = ConcurrentHashMap.newKeySet();
        HiveClient mqtt = broker.connectMqtt("token", token);
        try (Connection amqp = broker.connect("amqp", "token", token);
                Connection core = broker.connect("core", "token", token)) {
            for (Connection connection : List.of(amqp, core)) {
                connection.setExceptionListener(failure -> closed.add(connection));
                connection.start();
            }
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> closed.size() == 2 && !mqtt.mqtt().getState().isConnected());
        }

        assertThat(publish(token, "open").text()).contains("expired");
        for (int attempt = 0; attempt < 3; attempt++) {
            assertThat(broker.listenersThatPublish("token", token, "open")).isEmpty();
        }
        assertThat(broker.listenersThatPublish("token", provider.token("shop", "till"), "open"))
                .hasSize(3);
    }

    @Test
    void refusalIsExplainedAndLogged() {
        String token = provider.token("unrelated", "till");

        ApiResponse refused = publish(token, "open");

        assertThat(refused.status()).isEqualTo(401);
        assertThat(refused.text()).contains("its audience");
        assertThat(LoginServer.log()).content().contains("its audience").doesNotContain(token);
    }

    @Test
    void followsAKeyRotation() {
        String before = provider.token("shop", "till");
        provider.rotateKey();
        String after = provider.token("shop", "till");

        assertThat(after).doesNotStartWith(before.substring(0, before.indexOf('.')));
        assertThat(publish(after, "open").status()).isEqualTo(200);
        assertThat(publish(before, "open").status()).isEqualTo(200);
    }

    @Test
    void consoleSignsInThroughTheProvider() throws IOException {
        assertThat(signIn("{'code':'stale','codeVerifier':'" + "v".repeat(43) + "','redirectUri':'" + CONSOLE + "'}")
                        .status())
                .isEqualTo(401);

        Playwright.test(
                "src/test/browser/single-sign-on.config.js",
                Map.of("REPRISE_URL", ShippedServer.HTTP_URI + "/reprise"));
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void outageOfTheProviderMattersOnlyAfterARestart() throws IOException {
        String token = provider.token("shop", "till");
        provider.close();
        assertThat(publish(token, "open").status()).isEqualTo(200);

        broker.reload(Installation.USER);

        assertThat(publish(token, "open").status()).isEqualTo(503);
    }

    private static ApiResponse publish(String token, String topic) {
        return anonymous().post("rest/v1/default/TOPIC/" + topic, "x", "Authorization", "Bearer " + token);
    }
}
