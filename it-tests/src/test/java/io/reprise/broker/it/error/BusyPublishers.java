package io.reprise.broker.it.error;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiResponse;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Clients that keep publishing while a server is unavailable. Closing them asserts that every refusal was a 503 in the API's error format. */
final class BusyPublishers implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String STORED = "stored";
    private static final String REFUSED = "503 1 application/problem+json";

    /** Enough that some request is inside the web module when it stops. */
    private static final int PUBLISHERS = 8;

    private final Api api;
    private final Set<String> responses = ConcurrentHashMap.newKeySet();
    private final List<CompletableFuture<Void>> publishers;
    private volatile boolean publishing = true;

    /** Returns when a message has been stored. */
    BusyPublishers(Api api) {
        this.api = api;
        publishers = Stream.generate(
                        () -> CompletableFuture.runAsync(this::keepPublishing, task -> new Thread(task).start()))
                .limit(PUBLISHERS)
                .toList();
        await().atMost(TIMEOUT).until(() -> responses.contains(STORED));
    }

    /** Asserts that each kind of path is refused in its own format. */
    void assertUnavailable() {
        assertThat(publish()).isEqualTo(REFUSED);
        assertThat(api.get("health/ready").text()).contains("\"code\":\"vpn-down\"", "\"retryable\":true");
        for (Api context : List.of(api, api.atServerRoot())) {
            ApiResponse response = context.get("SEMP/v2/monitor/msgVpns");
            assertThat(summary(response)).isEqualTo("503 1 application/json");
            assertThat(response.text()).contains("\"responseCode\":503");
        }
    }

    void awaitService() {
        await().atMost(TIMEOUT).ignoreExceptions().until(() -> publish().equals(STORED));
    }

    @Override
    public void close() {
        publishing = false;
        publishers.forEach(CompletableFuture::join);
        assertThat(responses).containsExactlyInAnyOrder(STORED, REFUSED);
    }

    private void keepPublishing() {
        while (publishing) {
            try {
                String response = publish();
                responses.add(response);
                if (!response.equals(STORED)) {
                    backOff();
                }
            } catch (UncheckedIOException notListening) {
                backOff();
            }
        }
    }

    private static void backOff() {
        LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
    }

    private String publish() {
        return summary(api.post("rest/v1/default/TOPIC/t", "x"));
    }

    private static String summary(ApiResponse response) {
        return response.status() / 100 == 2
                ? STORED
                : response.status() + " " + response.header("Retry-After") + " " + response.header("Content-Type");
    }
}
