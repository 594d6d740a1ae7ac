package io.reprise.broker.engine.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.LogLines;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class LiveOutageTest {
    private static final int ATTEMPTS = 5;

    @Test
    void aSubscriberThatKeepsReconnectingDoesNotFloodTheLog() {
        LiveRequest request = LiveRequest.of(TestVpn.filters("t"), new LiveStart.Snapshot(), "test");
        try (TestVpn broker = TestVpn.start();
                LogLines log = new LogLines(LiveStream.class)) {
            Message uploaded = Message.to(TopicName.of("t"))
                    .bytes(new byte[400_000])
                    .retained(true)
                    .build();
            broker.publish(uploaded).orThrow();
            broker.core().reader().clear();
            broker.rows().failReads(true);

            for (int i = 0; i < ATTEMPTS; i++) {
                try (LiveSubscription stream = broker.vpn.live().subscribe(request, () -> {})) {
                    InMemoryCluster.soon().until(() -> stream.poll() == null && stream.isEnded());
                    assertThat(stream.endReason()).contains("can't be read");
                }
            }

            log.assertNoFlood(ATTEMPTS);
        }
    }

    @Test
    void aTapSkipsWhatItCannotReadAndDeliversDirectMessages() {
        try (TestVpn broker = TestVpn.start();
                Tap tap = (Tap) broker.vpn.live().openTap("test", () -> {})) {
            tap.change(TestVpn.filters("t"), List.of(), List.of());
            for (int i = 0; i < ATTEMPTS; i++) {
                broker.publish(Message.to(TopicName.of("t"))
                                .bytes(new byte[400_000])
                                .build())
                        .orThrow();
            }
            InMemoryCluster.soon().until(() -> broker.vpn.live().statistics().cachedMsgs() == ATTEMPTS);
            tap.dropDirect();
            broker.rows().failReads(true);

            broker.vpn.live().publish(LiveEngineFixture.message("t", "direct", false, DeliveryMode.DIRECT));

            assertThat(InMemoryCluster.soon().until(tap::poll, Objects::nonNull))
                    .extracting(LiveEngineFixture::text)
                    .isEqualTo("direct");
            assertThat(broker.vpn.live().statistics().directDiscards()).isEqualTo(ATTEMPTS);
        }
    }
}
