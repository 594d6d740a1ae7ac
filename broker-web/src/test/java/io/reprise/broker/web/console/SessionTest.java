package io.reprise.broker.web.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SessionTest {
    private static final String SESSION = "console/session";
    private static final String QUEUE = "SEMP/v2/config/msgVpns/default/queues/q";
    private static final String CREDENTIALS = "{\"username\":\"admin\",\"password\":\"secret\"}";
    private static final String TOKEN = ConsoleSession.TOKEN_HEADER;

    @RegisterExtension
    final HttpServer server = new HttpServer().withQueue();

    private TestResponse send(String method, String path, String body, String... headers) {
        return server.as("guest").call("", method, path, BodyPublishers.ofString(body), headers);
    }

    private TestResponse signIn() {
        return send("POST", SESSION, CREDENTIALS, TOKEN, "none");
    }

    private static String cookie(TestResponse response) {
        return response.header("Set-Cookie").replaceFirst(";.*", "");
    }

    @Test
    void changesRequireTheSessionsOwnCsrfToken() {
        TestResponse own = signIn();
        String otherToken = signIn().json().getString("csrfToken");

        assertThat(send("DELETE", QUEUE, "", "Cookie", cookie(own)).status()).isEqualTo(403);
        assertThat(send("DELETE", QUEUE, "", "Cookie", cookie(own), TOKEN, otherToken)
                        .status())
                .isEqualTo(403);
        assertThat(send(
                                "DELETE",
                                QUEUE,
                                "",
                                "Cookie",
                                cookie(own),
                                TOKEN,
                                own.json().getString("csrfToken"))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void endsAfterEightHoursEvenWhileInUse() {
        String cookie = cookie(signIn());

        server.engine().advance(Duration.ofHours(8));
        assertThat(send("GET", QUEUE, "", "Cookie", cookie).status()).isEqualTo(200);
        server.engine().advance(Duration.ofSeconds(1));
        assertThat(send("GET", QUEUE, "", "Cookie", cookie).status()).isEqualTo(401);
    }

    @Test
    void signingInAgainEndsTheOldSession() {
        String old = cookie(signIn());

        assertThat(send("POST", SESSION, CREDENTIALS, "Cookie", old, TOKEN, "none")
                        .status())
                .isEqualTo(200);
        assertThat(send("GET", QUEUE, "", "Cookie", old).status()).isEqualTo(401);
    }

    @Test
    void refusesInvalidSignIns() {
        assertThat(send("POST", SESSION, CREDENTIALS).status()).isEqualTo(403);
        assertThat(send("POST", SESSION, "{\"username\":1}", TOKEN, "none").status())
                .isEqualTo(400);
        assertThat(send("POST", SESSION, CREDENTIALS.replace("secret", "x"), TOKEN, "none")
                        .status())
                .isEqualTo(401);
    }
}
