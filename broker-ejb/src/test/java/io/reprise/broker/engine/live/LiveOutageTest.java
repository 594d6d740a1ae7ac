package io.reprise.broker.engine.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.LogLines;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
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
}
