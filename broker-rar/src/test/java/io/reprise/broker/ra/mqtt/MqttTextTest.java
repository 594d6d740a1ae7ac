package io.reprise.broker.ra.mqtt;

import static io.reprise.broker.model.testing.MqttPeer.CLEAN;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.testing.MqttPeer;
import io.reprise.broker.model.topic.TopicName;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class MqttTextTest extends MqttFixture {
    @Test
    void halfAnEmojiArrivesAsValidUtf8() throws IOException {
        MqttPeer subscriber = connect(5, "sub", CLEAN, "");
        subscriber.subscribe("a", 1);

        engine.vpn()
                .commit(WorkUnit.publishing(
                        Message.to(TopicName.of("a")).text("a\uD83D").build()))
                .orThrow();

        assertThat(subscriber.receive().rest()).asHexString().isEqualTo("61EFBFBD");
    }
}
