package io.reprise.broker.engine.vpn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls a VPN at each of the reads with which it loads its state and its snapshots. */
class HalfOpenedVpnTest {
    private static final TopicName TEA = TopicName.of("prices/tea");

    private final TestVpn test = TestVpn.start();
    private final LiveSubjects live = test.vpn.live();
    private final Set<String> answers = ConcurrentHashMap.newKeySet();

    @AfterEach
    void stop() {
        test.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void vpnThatIsReopenedOrTakenOverAnswersOnlyOnceItsSnapshotsAreLoaded(boolean takenOver) {
        test.vpn
                .commit(WorkUnit.publishing(
                        Message.to(TEA).text("3.09").retained(true).build()))
                .orThrow();
        OwnedVpn before = test.supervisor.epoch();
        test.script.onHeadRead(this::askEverything);

        if (takenOver) {
            before.stepDown("it was taken over by another broker");
        } else {
            before.restart();
        }
        await().ignoreExceptions()
                .until(() ->
                        test.supervisor.epoch() != before && live.snapshot(TEA).isPresent());

        assertThat(answers).containsExactlyInAnyOrder("try again", "active: false", "healthy: false", "ready: false");
    }

    private void askEverything() {
        LiveRequest request =
                LiveRequest.of(List.of(TopicFilter.ofDirectSubscriber("prices/*")), new LiveStart.Snapshot(), "board");
        ask("snapshot", () -> live.snapshot(TEA));
        ask("subscription", () -> live.subscribe(request, () -> {}));
        ask("tap", () -> live.openTap("device", () -> {}));
        ask("active", test::isActive);
        ask("healthy", () -> test.supervisor.health(Duration.ofHours(1)).up());
        ask("ready", test.supervisor::isReady);
    }

    private void ask(String question, Supplier<Object> call) {
        try {
            answers.add(question + ": " + call.get());
        } catch (BrokerException refusal) {
            answers.add(refusal.code().retryable() ? "try again" : refusal.toString());
        }
    }
}
