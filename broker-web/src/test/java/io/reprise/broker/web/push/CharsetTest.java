package io.reprise.broker.web.push;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageCodec;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import java.net.http.HttpRequest;
import java.nio.charset.Charset;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Text that is published over HTTP reaches a webhook with its bytes and charset. */
class CharsetTest {
    @RegisterExtension
    final HttpServer server = new HttpServer().withQueue();

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            application/xml; charset=ISO-8859-1 | ISO-8859-1     | <?xml version="1.0" encoding="ISO-8859-1"?><a>Bär</a>
            application/xml                     | ISO-8859-1     | <?xml version='1.0' encoding='iso-8859-1'?><a>Bär</a>
            text/xml                            | UTF-16         | <a>Bär</a>
            text/plain; charset=windows-1252    | windows-1252   | 5 €
            text/plain; charset=utf-16          | x-UTF-16LE-BOM | Bär
            text/plain                          | UTF-8          | Bär
            """)
    void keepsTheBytesAndStoresReadableText(String type, Charset charset, String text) {
        byte[] sent = text.getBytes(charset);

        TestResponse answer = server.as("client")
                .call(
                        "POST",
                        "rest/v1/default/QUEUE/q",
                        HttpRequest.BodyPublishers.ofByteArray(sent),
                        "Content-Type",
                        type);

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        Message stored = MessageCodec.decode(
                MessageCodec.encode(server.engine().published().get(0)));
        assertThat(stored.body()).asString(UTF_8).isEqualTo(text.replaceFirst("(?i)iso-8859-1", "UTF-8"));
        assertThat(MessageRequest.body(stored)).isEqualTo(sent);
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, text/plain, 200", "utf-8, application/json, 200", "UTF-8, text/plain; charset=UTF-16, 400"})
    void acceptsUtf8AsAContentEncodingUnlessTheTypeContradictsIt(String encoding, String type, int status) {
        TestResponse answer = server.as("client")
                .post("rest/v1/default/QUEUE/q", "12", "Content-Type", type, "Content-Encoding", encoding);

        assertThat(answer.status()).as(answer.text()).isEqualTo(status);
    }
}
