package io.reprise.broker.cli.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.cli.MockBroker;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DeadEditTest {
    @RegisterExtension
    private final MockBroker broker = new MockBroker().answer("/", 200, request -> """
            {"data":{"msgId":8,"deadMsgQueue":"dead","deathEndpointName":"orders","deathEndpointType":"queue"},"meta":{}}""");

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void theByteOrderMarkOfAFileIsNoPartOfTheBody(Charset charset, @TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("order.txt"), "\uFEFF6,juice", charset);

        broker.run(0, "dead edit orders --id 7 --file " + file);

        assertThat(broker.requests())
                .last()
                .extracting(MockBroker.Request::body)
                .isEqualTo("{\"text\":\"6,juice\"}");
    }
}
