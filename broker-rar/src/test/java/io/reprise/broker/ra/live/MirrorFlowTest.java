package io.reprise.broker.ra.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.model.topic.TopicFilter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class MirrorFlowTest {
    private final InMemoryBroker broker = InMemoryBroker.start();
    private final MirroredPrices prices = new MirroredPrices(broker);
    private final ResumePosition position = new ResumePosition();

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void reopenedFlowGetsOnlyTheChangesThatTheApplicationHasNotSeen() {
        prices.set("tea", "3.09", 4);
        prices.set("rice", "1.20", 4);
        try (LiveFlow flow = open()) {
            assertThat(present(flow, 3))
                    .containsExactlyInAnyOrder("RESET prices/*", "SNAPSHOT prices/tea", "SNAPSHOT prices/rice");
            await().until(() -> flow.take() == null && position.ofMirror.get() != null);
            prices.delete("tea");
            assertThat(take(flow).type()).isEqualTo("DELETED");
        }
        prices.set("salt", "0.40", 4);

        try (LiveFlow flow = open()) {
            assertThat(present(flow, 2)).containsExactlyInAnyOrder("DELETED prices/tea", "SNAPSHOT prices/salt");
        }
    }

    @Test
    void flowStartsAgainAfterTheVpnWasReopened() {
        prices.set("tea", "3.09", 4);
        try (LiveFlow flow = open()) {
            present(flow, 2);

            broker.reopen("default");

            assertThat(present(flow, 2)).containsExactly("RESET prices/*", "SNAPSHOT prices/tea");
        }
    }

    private LiveFlow open() {
        return LiveFlow.open(
                broker.broker().vpn("default"),
                TopicFilter.ofDirectSubscriber("prices/*"),
                LiveSubscriptionSpec.ofMirror(Duration.ZERO, false),
                "",
                "board",
                position,
                InstantSource.system());
    }

    private static LiveDelivery take(LiveFlow flow) {
        return (LiveDelivery) Objects.requireNonNull(flow.openSession().take(Duration.ofMinutes(1)));
    }

    private static List<String> present(LiveFlow flow, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> {
                    LiveDelivery delivery = take(flow);
                    flow.markPresented(delivery);
                    return delivery.type() + " " + delivery.message().topic();
                })
                .toList();
    }
}
