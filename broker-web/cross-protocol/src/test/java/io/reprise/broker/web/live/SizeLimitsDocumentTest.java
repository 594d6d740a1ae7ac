package io.reprise.broker.web.live;

import io.reprise.broker.model.documentation.CheckedInDocument;
import io.reprise.broker.model.documentation.MarkdownTable;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.ra.wire.WireSettings;
import io.reprise.broker.web.request.PayloadType;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Generates the message sizes in docs/reference/limits.md. */
class SizeLimitsDocumentTest {
    private static final String STREAMED = megabytes(LargeBody.MAX_BYTES);
    private static final String WHOLE = megabytes(LargeBody.MAX_WHOLE_BYTES);
    private static final int LISTENER_BYTES = WireSettings.read(Map.of()).maxMessageBytes();

    @Test
    void thePageIsCurrent() {
        CheckedInDocument.named("reference/limits.md").assertSectionEquals("Message sizes", """
                A message must fit the sender's protocol, the endpoint and the receiver's protocol. The smallest limit decides. For example,
                a declared queue takes %s, but an AMQP client can send it only %s by default. 1 MB is 1,000,000 bytes.

                ### By protocol

                %s
                ¹ The default of [`reprise.wire.maxMessageSize`](system-properties.md#listeners). Raising it allows bodies of up to %s.

                A direct message has the limit of a topic. [Large messages](../large-messages.md) explains streaming, and what happens to a
                message that is too large for its receiver.

                ### By endpoint

                An endpoint's [`maxMsgSize`](settings.md#queues-and-topic-endpoints) can be raised to %1$s. The message must also fit the quotas of
                the endpoint, the VPN and the replay log.

                %s""".formatted(
                        STREAMED, megabytes(LISTENER_BYTES), protocols(), WHOLE, endpoints()));
    }

    private static MarkdownTable protocols() {
        String listener = megabytes(LISTENER_BYTES) + " ¹";
        String text = characters(LISTENER_BYTES) + " ¹";
        String request = megabytes(PayloadType.MAX_BYTES);
        return new MarkdownTable("Client", "Sends to a queue", "Sends to a topic", "Receives")
                .row("Beans and Jakarta Messaging in the server", STREAMED, WHOLE, STREAMED)
                .row("Remote WildFly client, `BytesMessage`", STREAMED, listener, STREAMED)
                .row("Remote WildFly client, `TextMessage`", text, text, WHOLE)
                .row("Remote WildFly client, other types", listener, listener, WHOLE)
                .row("AMQP", listener, listener, WHOLE)
                .row("MQTT", "", listener, WHOLE)
                .row("HTTP: one message, or a whole batch", request, request, WHOLE)
                .row(
                        "HTTP: an [upload](../message-files.md#over-http), or the download of a payload",
                        STREAMED,
                        WHOLE,
                        STREAMED)
                .row(
                        "Live stream over a WebSocket",
                        "",
                        characters(IncomingFrames.MAX_CHARACTERS) + " per frame",
                        WHOLE)
                .row("Server-sent events and webhooks", "", "", WHOLE);
    }

    private static MarkdownTable endpoints() {
        EndpointSettings created = EndpointSettings.defaults(EndpointKind.QUEUE);
        return new MarkdownTable("Endpoint", "Default limit")
                .row("A queue that is declared in WildFly", size(EndpointSettings.standard(EndpointKind.QUEUE)))
                .row(
                        "A subscription that a client or a bean creates",
                        size(EndpointSettings.clientCreated(EndpointKind.TOPIC_ENDPOINT)))
                .row("A temporary queue", size(EndpointSettings.temporary(EndpointKind.QUEUE, false, "")))
                .row("An endpoint from the management API or a definitions file", size(created))
                .row("A queue from a bean's `autoCreate`", size(EndpointSettings.clientCreated(EndpointKind.QUEUE)))
                .row("A dead message queue, for dead letters", megabytes(created.maxDeadLetterBytes()));
    }

    private static String size(EndpointSettings settings) {
        return megabytes(settings.maxMsgSizeBytes());
    }

    private static String megabytes(long bytes) {
        return BigDecimal.valueOf(bytes, 6).stripTrailingZeros().toPlainString() + " MB";
    }

    private static String characters(int count) {
        return String.format(Locale.ROOT, "%,d characters", count);
    }
}
