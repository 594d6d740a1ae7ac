package io.reprise.broker.web.push;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StoredSecretTest extends PushFixture {
    private final String alias = "http://127.0.0.1:" + hook.port() + "/key";

    @Test
    void sendsTheStoredSecretAndPicksUpANewOneAfterAMinute() {
        secrets.put(alias, "first");
        startWithOneMessage();
        eventually(() -> settled().size() == 1);

        secrets.put(alias, "second");
        advanceSeconds(60);
        queue.put(text("another"));

        eventually(() -> settled().size() == 2);
        assertThat(hook.requests())
                .extracting(request -> request.header("X-api-key"))
                .containsExactly("first", "second");
    }

    @Test
    void doesNotSendASecretThatWasStoredForAnotherTarget() {
        for (String other : List.of(
                "key",
                alias.replace("http:", "https:"),
                alias.replace("127.0.0.1", "a.example"),
                "http://127.0.0.1:1/key")) {
            secrets.put(other, "private");
        }

        startWithOneMessage();

        assertNothingIsPosted("Cannot read the secret '" + alias + "'");
    }

    @Test
    void doesNotSendASecretThatWouldBreakTheHeader() {
        secrets.put(alias, "private\r\nX-Other: 1");

        startWithOneMessage();

        assertNothingIsPosted("characters of ASCII");
    }

    private void startWithOneMessage() {
        queue.put(text("an order"));
        configure(
                hook.port(),
                Map.of(
                        "authenticationScheme",
                        "http-header",
                        "authenticationHttpHeaderName",
                        "X-Api-Key",
                        "authenticationCredentialName",
                        "Key"));
        start("127.0.0.1");
    }

    private void assertNothingIsPosted(String reason) {
        eventually(() -> statistics(CONSUMER).lastFailureReason().contains(reason));
        assertThat(statistics(CONSUMER).lastFailureReason()).doesNotContain("private");
        assertThat(isAlarmActive()).isTrue();
        assertThat(hook.requests()).isEmpty();
    }
}
