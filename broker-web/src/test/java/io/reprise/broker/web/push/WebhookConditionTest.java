package io.reprise.broker.web.push;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.DeadLetterFilter;
import io.reprise.broker.model.management.EndpointCondition;
import io.reprise.broker.model.management.EndpointHealth;
import io.reprise.broker.model.management.EndpointMessages;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WebhookConditionTest extends PushFixture {
    private EndpointHealth health() {
        return engine.vpn().endpointHealth(EndpointKind.QUEUE, "orders");
    }

    /** Binds without the fixture's spy, whose proxies would hide the flow's type. */
    private void startUnobserved() {
        start(() -> broker, "127.0.0.1", InetAddress::getAllByName);
    }

    @Test
    void anUnreachableTargetIsDownUntilItAnswers() throws IOException {
        try (ClosedPort closed = new ClosedPort()) {
            queue.put(text("one"));
            configure(closed.port(), Map.of());
            startUnobserved();
            eventually(() -> health().condition() == EndpointCondition.WEBHOOK_DOWN);
            assertThat(health().reason()).startsWith("The webhook is down: no connection");

            try (WebHook recovered = closed.open()) {
                retryUntil(() -> !recovered.requests().isEmpty());
                eventually(() -> health().condition() == EndpointCondition.OK);
            }
        }
    }

    @Test
    void aTargetThatFailsEverythingIsDownAndItsAnswerIsKept() {
        queue.change(Map.of("maxRedelivery", 2));
        queue.put(text("one"));
        queue.put(text("two"));
        configure(hook.port(), Map.of());
        hook.respondWith(500, "Kein Lager für " + "x".repeat(200_000));
        EndpointMessages dead = engine.vpn().messages(EndpointKind.QUEUE, "#DEAD_MSG_QUEUE");

        startUnobserved();

        eventually(() -> dead.count() == 2);
        assertThat(health().condition()).isEqualTo(EndpointCondition.WEBHOOK_DOWN);
        DeliveryFailure failure = dead.after(0, 1).get(0).lastFailure().orElseThrow();
        assertThat(failure.httpStatus()).isEqualTo(500);
        assertThat(failure.response()).hasSize(500);
        assertThat(failure.summary()).startsWith("answered 500: Kein Lager für xxx");

        hook.respondWith(200, "");
        dead.retryGroup(dead.countDeadLetters(DeadLetterFilter.NONE, Duration.ofMinutes(5))
                .groups()
                .get(0)
                .id());
        eventually(() -> statistics(BINDING).ackedMsgs() == 2);
        assertThat(health().condition()).isEqualTo(EndpointCondition.OK);
    }

    @Test
    void aTargetThatAnswers401IsFailingUntilItAccepts() {
        queue.put(text("one"));
        configure(hook.port(), Map.of());
        hook.respondWith(401, "");
        startUnobserved();

        eventually(() -> statistics(BINDING).failedMsgs() >= 3);
        assertThat(List.of(POINT, CONSUMER, BINDING)).map(this::statistics).allSatisfy(failing -> {
            assertThat(failing.up()).isFalse();
            assertThat(failing.lastHttpStatus()).isEqualTo(401);
            assertThat(failing.failingSince()).isEqualTo(engine.now().getEpochSecond());
        });

        eventually(() -> health().condition() == EndpointCondition.WEBHOOK_DOWN);
        assertThat(health().reason()).contains("answered 401 at");

        change(POINT, Map.of("paused", true));
        eventually(() -> health().reason().endsWith("its webhook 'shop' is paused."));
        hook.respondWith(200, "");
        change(POINT, Map.of("paused", false));
        retryUntil(() -> statistics(POINT).ackedMsgs() == 1 && statistics(POINT).up());
    }
}
