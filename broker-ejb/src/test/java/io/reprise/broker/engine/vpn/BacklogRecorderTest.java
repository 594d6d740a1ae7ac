package io.reprise.broker.engine.vpn;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.management.BacklogFile;
import io.reprise.broker.model.topic.TopicName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BacklogRecorderTest {
    private final TestVpn broker = TestVpn.start(settings -> settings);

    @AfterEach
    void close() {
        broker.close();
    }

    @Test
    void namesTheDeepestEndpointsAndSumsTheRest(@TempDir Path folder) throws IOException {
        for (int i = 0; i < BacklogRecorder.MAX_ENDPOINTS_PER_VPN + 2; i++) {
            broker.createQueue("q" + i, TestVpn.queue(), "t/all");
        }
        broker.createQueue("Bär = 1", TestVpn.queue(), "t/*");
        broker.createQueue("empty", TestVpn.queue(), "none");
        publish("t/all");
        publish("t/one");
        BacklogFile file = BacklogFile.in(folder);

        new BacklogRecorder(file, () -> List.of(broker.supervisor)).runOnce();

        assertThat(file.read())
                .hasSize(BacklogRecorder.MAX_ENDPOINTS_PER_VPN + 1)
                .containsEntry("VPN 'default', queue 'Bär = 1'", "2 messages")
                .containsEntry("VPN 'default', other endpoints", "3 messages");
    }

    @Test
    void retriesAFailedWriteAndKeepsTheCountsOfTheLastRun(@TempDir Path folder) throws IOException {
        broker.createQueue("q", TestVpn.queue(), "t");
        publish("t");
        BacklogFile file = BacklogFile.in(folder.resolve("late"));
        BacklogRecorder recorder = new BacklogRecorder(file, () -> List.of(broker.supervisor));

        recorder.runOnce();
        Files.createDirectory(folder.resolve("late"));
        recorder.runLast();
        publish("t");
        recorder.runOnce();

        assertThat(file.read().values()).containsExactly("1 message");
    }

    private void publish(String topic) {
        broker.publish(Message.to(TopicName.of(topic)).bytes(new byte[1]).build())
                .orThrow();
    }
}
