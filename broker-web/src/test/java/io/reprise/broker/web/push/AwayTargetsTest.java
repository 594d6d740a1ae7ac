package io.reprise.broker.web.push;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests that unreachable or disabled targets get no requests, and how they are retried. */
class AwayTargetsTest extends PushStage {
    @AutoClose
    private final ClosedPort closed;

    AwayTargetsTest() throws IOException {
        closed = new ClosedPort();
    }

    @Test
    void nothingIsPostedForTheRetryDelayToATargetThatIsAway() throws IOException {
        queue.put(text("one"));
        queue.put(text("two"));
        configure(closed.port(), Map.of("retryDelay", 300L));
        start("127.0.0.1");
        eventually(() -> figures(CONSUMER).unreachedMsgs() == 1);

        passSeconds(299);
        assertThat(figures(CONSUMER).inFlightMsgs()).isZero();

        assertThat(figures(CONSUMER).unreachedMsgs()).isEqualTo(1);
        assertThat(settled()).containsExactly("returned 1");
        passSeconds(1);
        eventually(() -> figures(CONSUMER).unreachedMsgs() == 2);
    }

    @Test
    void oneMessageAloneTriesATargetThatWasAway() throws IOException {
        int port = closed.port();
        List.of("one", "two", "three").forEach(body -> queue.put(text(body)));
        configure(port, Map.of("outgoingConnectionCount", 3L));
        start("127.0.0.1");
        eventually(() -> figures(CONSUMER).unreachedMsgs() >= 3);

        try (WebHook back = closed.open()) {
            back.hold();
            retryUntil(() -> !back.requests().isEmpty());
            passSeconds(2);
            assertThat(figures(CONSUMER).inFlightMsgs()).isEqualTo(1);
            assertThat(back.most()).as("before it has answered").isEqualTo(1);
            back.open();

            eventually(() -> queue.events().containsAll(List.of("accepted 1", "accepted 2", "accepted 3")));
        }
    }

    @Test
    void aConsumerThatIsSwitchedOffGetsNothingUntilItIsOn() {
        queue.put(text("an order"));
        configure(hook.port(), Map.of("enabled", false));
        start("127.0.0.1");
        eventually(() -> figures(BINDING).up());

        passSeconds(3);

        assertThat(hook.requests()).isEmpty();
        assertThat(settled()).isEmpty();
        assertThat(figures(POINT).lastFailureReason()).isEqualTo("no REST consumer is enabled");
        change(CONSUMER, Map.of("enabled", true));
        retryUntil(() -> settled().contains("accepted 1"));
    }
}
