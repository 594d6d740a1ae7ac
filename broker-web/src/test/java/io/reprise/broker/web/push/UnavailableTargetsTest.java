package io.reprise.broker.web.push;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests that unreachable or disabled targets get no requests, and how they are retried. */
class UnavailableTargetsTest extends PushFixture {
    @AutoClose
    private final ClosedPort closed;

    UnavailableTargetsTest() throws IOException {
        closed = new ClosedPort();
    }

    @Test
    void unreachableTargetIsRetriedOnlyAfterTheRetryDelay() throws IOException {
        queue.put(text("one"));
        queue.put(text("two"));
        configure(closed.port(), Map.of("retryDelay", 300L));
        start("127.0.0.1");
        eventually(() -> statistics(CONSUMER).unreachedMsgs() == 1);

        advanceSeconds(299);
        assertThat(statistics(CONSUMER).inFlightMsgs()).isZero();

        assertThat(statistics(CONSUMER).unreachedMsgs()).isEqualTo(1);
        assertThat(settled()).containsExactly("returned 1");
        advanceSeconds(1);
        eventually(() -> statistics(CONSUMER).unreachedMsgs() == 2);
    }

    @Test
    void unreachableTargetIsProbedWithASingleMessage() throws IOException {
        int port = closed.port();
        List.of("one", "two", "three").forEach(body -> queue.put(text(body)));
        configure(port, Map.of("outgoingConnectionCount", 3L));
        start("127.0.0.1");
        eventually(() -> statistics(CONSUMER).unreachedMsgs() >= 3);

        try (WebHook recovered = closed.open()) {
            recovered.hold();
            retryUntil(() -> !recovered.requests().isEmpty());
            advanceSeconds(2);
            assertThat(statistics(CONSUMER).inFlightMsgs()).isEqualTo(1);
            assertThat(recovered.maxConcurrent()).as("before it has answered").isEqualTo(1);
            recovered.resume();

            eventually(() -> queue.events().containsAll(List.of("accepted 1", "accepted 2", "accepted 3")));
        }
    }

    @Test
    void disabledConsumerGetsNothingUntilItIsEnabled() {
        queue.put(text("an order"));
        configure(hook.port(), Map.of("enabled", false));
        start("127.0.0.1");
        eventually(() -> statistics(BINDING).up());

        advanceSeconds(3);

        assertThat(hook.requests()).isEmpty();
        assertThat(settled()).isEmpty();
        assertThat(statistics(POINT).lastFailureReason()).isEqualTo("no REST consumer is enabled");
        change(CONSUMER, Map.of("enabled", true));
        retryUntil(() -> settled().contains("accepted 1"));
    }
}
