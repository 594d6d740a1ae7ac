package io.reprise.broker.engine.vpn;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.engine.fixture.ReplayLogs;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.management.BacklogFile;
import io.reprise.broker.model.topic.TopicName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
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

        assertThatThrownBy(recorder::runOnce).isInstanceOf(UncheckedIOException.class);
        Files.createDirectory(folder.resolve("late"));
        recorder.runLast();
        publish("t");
        recorder.runOnce();

        assertThat(file.read().values()).containsExactly("1 message");
    }

    @Test
    void countsTheMessagesThatAReplayHasSetAside(@TempDir Path folder) throws IOException {
        ReplayLogs.enable(broker);
        broker.createQueue("q", TestVpn.queue(), "t");
        IntStream.range(0, 100).forEach(n -> publish("t"));
        broker.replay()
                .start(
                        MANAGEMENT,
                        EndpointKind.QUEUE,
                        "q",
                        new ReplayRequest(new ReplayStart.Beginning(), new ReplayEnd.WholeLog(), 1, "", false));
        broker.awaitCommitter();
        BacklogFile file = BacklogFile.in(folder);

        new BacklogRecorder(file, () -> List.of(broker.supervisor)).runOnce();

        assertThat(file.read().get("VPN 'default', queue 'q'"))
                .as("100, and the copies so far")
                .matches("1\\d\\d messages");
    }

    private void publish(String topic) {
        broker.publish(Message.to(TopicName.of(topic)).bytes(new byte[1]).build())
                .orThrow();
    }
}
