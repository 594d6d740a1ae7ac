package io.reprise.broker.web.messaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.json.MessageDocument;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.Envelope;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UploadResourceTest {
    private static final String HEAD = "{'destination':'/QUEUE/q','bodyKind':'object','properties':{'n':{'long':1}}";

    @RegisterExtension
    final HttpServer server = new HttpServer().withQueue();

    @ParameterizedTest
    @CsvSource({"3, false", "2500000, true"})
    void storesTheBodyThatFollowsTheDocument(int length, boolean inChunks) {
        TestResponse answer = upload("client", HEAD + ",'bodyLength':" + length + "}\r\n" + "\n".repeat(length));

        assertThat(answer.json()).containsKey("msgId");
        Message message = server.engine().published().get(0);
        assertThat(message.bodyKind()).isEqualTo(BodyKind.OBJECT);
        assertThat(message.properties()).isEqualTo(Map.of("n", 1L));
        assertThat(message.bodyLength()).isEqualTo(length);
        assertThat(message.largeBody() != null).isEqualTo(inChunks);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {",'bodyLength':4} | shorter", ",'bodyLength':2} | longer", "} | no bodyLength"})
    void publishesNothingUnlessTheLengthIsRight(String end, String cause) {
        TestResponse answer = upload("client", HEAD + end + "\nabc");

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.text()).contains(cause);
        assertThat(server.engine().published()).isEmpty();
    }

    @Test
    void onlyAnAdministratorMayRestoreAnEnvelope() {
        String document = MessageDocument.write(Message.to(TopicName.queueTopic("q"))
                        .envelope(new Envelope(Envelope.Protocol.MQTT, new byte[] {0}))
                        .build())
                .toString();
        String request = "{'bodyLength':0," + document.substring(1);

        assertThat(upload("client", request).status()).isEqualTo(403);
        assertThat(upload("admin", request).status()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"client, JMSXUserID, 403", "client, JMSXGroupID, 200", "admin, JMSXUserID, 200"})
    void onlyAnAdministratorMayRestoreAReservedProperty(String user, String name, int status) {
        assertThat(upload(user, HEAD.replace("'n'", "'" + name + "'") + ",'bodyLength':0}")
                        .status())
                .isEqualTo(status);
    }

    private TestResponse upload(String user, String request) {
        return server.as(user).post("rest/upload/default", request.replace('\'', '"'));
    }
}
