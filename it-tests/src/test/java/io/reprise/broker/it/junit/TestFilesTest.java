package io.reprise.broker.it.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.model.json.MessageLineWriter;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import jakarta.jms.JMSException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@SuppressWarnings("NullAway.Init") // injected
class TestFilesTest extends KitFixture {
    private static final String ORDER = "{\"destination\":\"/QUEUE/orders\",\"body\":\"%s\"}\n";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"UTF-8,false,LF", "UTF-8,true,CRLF", "UTF-8,false,CR", "UTF-16LE,true,CRLF"})
    void readsFilesHoweverTheyWereSaved(Charset charset, boolean byteOrderMark, String lineEnd) throws IOException {
        UnaryOperator<String> saved = text -> (byteOrderMark ? "\uFEFF" : "")
                + text.replace("\n", lineEnd.replace("CR", "\r").replace("LF", "\n"));
        String definitions = """
                {"definitionsVersion": 1,
                 "msgVpns": [{"msgVpnName": "default", "queues": [{"queueName": "café"}]}]}
                """;

        broker.loadDefinitions(write(saved.apply(definitions), charset));
        int count = broker.loadMessages(write(saved.apply(ORDER.formatted("é\\r\\n") + ORDER.formatted("2")), charset));

        assertThat(count).isEqualTo(2);
        assertThat(broker.assertThatMessage().on("orders").bodies()).containsExactly("é\r\n", "2");
        assertThatThrownBy(() -> broker.createQueue("café")).hasMessageContaining("exists");
    }

    @Test
    void loadsAnExportWithItsPropertiesAndALargeBody() throws IOException, JMSException {
        byte[] body = new byte[2_500_000];
        Arrays.fill(body, (byte) 0xC3);
        Message logged = Message.to(TopicName.of("news"))
                .property("count", (short) 5)
                .bytes(body)
                .build();
        Path export = folder.resolve("export.jsonl");
        try (OutputStream out = Files.newOutputStream(export)) {
            new MessageLineWriter(out).write(logged, "rmid1:00000-00000000000-00000000-00000001", 1);
        }
        broker.createQueue("copy", "news");

        broker.loadMessages(export.toString());

        var received = context.createConsumer(context.createQueue("copy")).receive(TIMEOUT_MILLIS);
        assertThat(received.getBody(byte[].class)).isEqualTo(body);
        assertThat(received.getObjectProperty("count")).isEqualTo((short) 5);
        assertThat(received.getJMSMessageID()).startsWith("ID:");
    }

    @Test
    void invalidLinePublishesNothing() throws IOException {
        String file = write(ORDER.formatted("1") + "{\"body\":\"2\"}\n", StandardCharsets.UTF_8);

        assertThatThrownBy(() -> broker.loadMessages(file)).hasMessageContainingAll("line 2", "destination");

        broker.assertNothingLeft(Duration.ZERO);
    }

    @Test
    void namesAMissingFileAnInvalidDefinitionAndARefusedMessage() throws IOException {
        String invalid = write("{\"definitionsVersion\":1,\"queues\":[]}", StandardCharsets.UTF_8);
        assertThatThrownBy(() -> broker.loadDefinitions(invalid)).hasMessageContainingAll(invalid, "queues");
        assertThatThrownBy(() -> broker.loadMessages("tuesday.jsonl")).hasMessageContaining("no file tuesday.jsonl");
        String refused = write(ORDER.formatted("1").replace("orders", "nowhere"), StandardCharsets.UTF_8);
        assertThatThrownBy(() -> broker.loadMessages(refused)).hasMessageContainingAll("Message 1", "nowhere");
    }

    private String write(String text, Charset charset) throws IOException {
        return Files.writeString(Files.createTempFile(folder, "data", ".json"), text, charset)
                .toString();
    }
}
