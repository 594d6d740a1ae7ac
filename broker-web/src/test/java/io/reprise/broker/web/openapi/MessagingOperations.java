package io.reprise.broker.web.openapi;

import static io.reprise.broker.web.openapi.Parameters.header;
import static io.reprise.broker.web.openapi.Parameters.integer;
import static io.reprise.broker.web.openapi.Parameters.oneOf;
import static io.reprise.broker.web.openapi.Parameters.query;
import static io.reprise.broker.web.openapi.Parameters.text;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.error.ErrorKind;
import io.reprise.broker.web.security.Roles;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.Parameter;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Describes publishing, subjects, health checks and the OpenAPI resource. Add a new resource outside {@code SEMP/v2}
 * here.
 */
final class MessagingOperations {
    private static final String JSON = "application/json";

    private MessagingOperations() {}

    static List<Description> all() {
        return List.of(
                Description.of(
                                "PublishResource.toTopic",
                                "Publishes the body to a topic. A persistent message is on disk before the response.")
                        .id("publishToTopic")
                        .with(messageHeaders())
                        .with(List.of(header(
                                "Reprise-Retained",
                                Parameters.flag(false),
                                "Whether the message becomes the topic's snapshot.")))
                        .acceptsPayload("text/plain", "an order")
                        .plain(
                                JSON,
                                Fields.reference("Published"),
                                "The message was stored, accepted as direct, or recognised as a duplicate.",
                                "")
                        .failsWith(nacks()),
                Description.of(
                                "PublishResource.toQueue",
                                "Sends the body to a queue. A persistent message is on disk before the response.")
                        .id("publishToQueue")
                        .with(messageHeaders())
                        .acceptsPayload("text/plain", "an order")
                        .plain(
                                JSON,
                                Fields.reference("Published"),
                                "The message was stored, accepted as direct, or recognised as a duplicate.",
                                "")
                        .failsWith(nacks()),
                Description.of("BatchResource.publish", "Publishes up to 10,000 messages atomically.")
                        .id("publishBatch")
                        .accepts(
                                "MessageBatch",
                                "{\"messages\":[{\"destination\":\"/TOPIC/orders/new\",\"body\":\"an order\"}]}")
                        .plain(JSON, Fields.reference("BatchPublished"), "The messages are on disk.", "")
                        .failsWith(nacks()),
                Description.of(
                                "UploadResource.upload",
                                "Publishes one message of any size: its fields as one line of JSON, then its body.")
                        .id("uploadMessage")
                        .acceptsPayload(
                                "application/octet-stream",
                                "{\"destination\":\"/TOPIC/orders/new\",\"bodyKind\":\"text\",\"bodyLength\":8}\nan order")
                        .plain(
                                JSON,
                                Fields.reference("Published"),
                                "The message was stored, accepted as direct, or recognised as a duplicate.",
                                "")
                        .failsWith(nacks())
                        .failsWith(ErrorCode.PARSE_ERROR),
                Description.of(
                                "ProduceResource.produce",
                                "Publishes the body as the content of a message on a subject.")
                        .with(messageHeaders())
                        .with(List.of(Parameters.subject()))
                        .with(Parameters.forSubjects())
                        .with(List.of(
                                query("closure", text(), "Correlation text. The default is the time of receipt."),
                                query(
                                        "retained",
                                        Parameters.flag(true),
                                        "Whether the message becomes the subject's snapshot."),
                                query(
                                        "qos",
                                        oneOf("guaranteed", "guaranteed", "standard"),
                                        "A guaranteed message is stored before the response; a standard "
                                                + "one is best-effort.")))
                        .acceptsPayload("text/plain", "142")
                        .plain(
                                JSON,
                                Fields.reference("Produced"),
                                "Published. A rejected message (403, 413, 503) gets a response of the same form.",
                                "")
                        .roles(Roles.ADMIN, Roles.CLIENT)
                        .failsWith(nacks()),
                Description.of("ConsumeResource.consume", "Returns a subject's snapshot, history or missed messages.")
                        .with(List.of(Parameters.subject()))
                        .with(Parameters.forSubjects())
                        .with(List.of(
                                query(
                                        "history",
                                        integer(0, Integer.MAX_VALUE, 0),
                                        "Number of recent messages to return, oldest first. 0 returns the snapshot."),
                                query(
                                        "epoch",
                                        Fields.integer(0, Long.MAX_VALUE),
                                        "With seq, the position to recover from."),
                                query(
                                        "seq",
                                        Fields.integer(0, Long.MAX_VALUE),
                                        "With epoch, the position to recover from.")))
                        .plain(JSON, Fields.reference("SubjectContent"), "The messages.", "")
                        .failsWith(ErrorCode.INVALID_TOPIC, ErrorCode.MESSAGE_TOO_BIG, ErrorCode.NOT_FOUND),
                Description.of("SnapshotResource.delete", "Deletes a subject's snapshot, if it has one.")
                        .id("deleteSnapshot")
                        .with(List.of(Parameters.subject()))
                        .with(Parameters.forSubjects())
                        .plain(
                                JSON,
                                Fields.of("Whether there was a snapshot.")
                                        .text("subject", "As given in the request.")
                                        .flag("deleted", "Whether a snapshot was deleted.")
                                        .schema(),
                                "Deleted.",
                                "")
                        .failsWith(ErrorCode.INVALID_TOPIC, ErrorCode.NOT_FOUND),
                Description.of("MetricsResource.metrics", "The broker's metrics as Prometheus text.")
                        .plain("text/plain", new StringSchema(), "Prometheus text format 0.0.4.", ""),
                Description.of(
                                "HealthResource.live",
                                "Liveness check. It needs no authentication and does not query the broker"
                                        + " or the database.")
                        .id("healthLive")
                        .plain(JSON, Fields.reference("Health"), "UP.", ""),
                Description.of(
                                "HealthResource.ready",
                                "Readiness check of the server. Returns 503 if it serves no VPN, or if a failure "
                                        + "is not confined to VPNs that it does not serve.")
                        .id("healthReady")
                        .plain(JSON, Fields.reference("Health"), "UP. A 503 response has the same form.", ""),
                Description.of("HealthResource.vpnReady", "Readiness check of one VPN on this server.")
                        .id("healthVpnReady")
                        .plain(JSON, Fields.reference("Health"), "UP. A 503 response has the same form.", "")
                        .failsWith(ErrorCode.NOT_FOUND),
                Description.of(
                                "HealthResource.all",
                                "Like ready, but also DOWN while a bean waits or has paused after failures.")
                        .id("health")
                        .plain(JSON, Fields.reference("Health"), "UP. A 503 response has the same form.", ""),
                Description.of("OpenApiResource.document", "Returns this document to any authenticated user.")
                        .id("openApiDocument")
                        .plain(JSON, new ObjectSchema(), "An OpenAPI 3 document.", ""));
    }

    static ErrorCode[] nacks() {
        return Arrays.stream(ErrorCode.values())
                .filter(code -> code.kind() == ErrorKind.NACK
                        || code == ErrorCode.OUTCOME_UNKNOWN
                        || code == ErrorCode.INVALID_TOPIC
                        || code == ErrorCode.NOT_SUPPORTED
                        || code == ErrorCode.PARSE_ERROR)
                .toArray(ErrorCode[]::new);
    }

    private static List<Parameter> messageHeaders() {
        return List.of(
                header(
                        "Solace-Delivery-Mode",
                        oneOf("Persistent", "Persistent", "Non-Persistent", "Direct"),
                        "The delivery mode. Direct messages are best-effort."),
                header("Solace-Time-To-Live-In-ms", integer(0, Long.MAX_VALUE, 0), "Time to live; 0 means no limit."),
                header("Solace-Priority", integer(0, 255, 4), "The priority. Values above 9 become 9."),
                header("Solace-DMQ-Eligible", Parameters.flag(true), "Whether it may go to a dead message queue."),
                header("Solace-Correlation-ID", text(), "JMSCorrelationID."),
                header("Solace-Message-ID", text(), "JMSMessageID. Generated if omitted."),
                header(
                        "Solace-Timestamp",
                        Fields.integer(0, Long.MAX_VALUE),
                        "JMSTimestamp in milliseconds. The default is the current time."),
                header("Solace-Reply-To-Destination", text(), "/TOPIC/… or /QUEUE/…, not encoded."),
                header(
                        "Reprise-Delivery-Time",
                        integer(0, Long.MAX_VALUE, 0),
                        "The earliest delivery time in Unix milliseconds; 0 means no delay."),
                header("Reprise-Duplicate-Id", text(), "A repeated id is confirmed but not stored again."),
                header("Reprise-Schedule-Key", text(), "Replaces the scheduled message with this key."),
                header(
                        "Reprise-Cancel-Scheduled",
                        text(),
                        "Withdraws the scheduled message with this key. The request's own message is not delivered."),
                header("Reprise-Publisher-Id", text(), "The publisher id. Requires Reprise-Publisher-Sequence."),
                header(
                        "Reprise-Publisher-Sequence",
                        Fields.integer(0, Long.MAX_VALUE),
                        "The publisher's sequence number. A duplicate is confirmed but not stored again."));
    }

    static Map<String, Schema<?>> schemas() {
        Map<String, Schema<?>> schemas = new LinkedHashMap<>();
        schemas.put(
                "Published",
                Fields.of("The result of a send. Exactly one of msgId, direct and duplicate is present.")
                        .number("msgId", "The id under which it is stored.")
                        .flag("discarded", "The message was sent to a queue, and no endpoint kept it.")
                        .flag("direct", "The message was accepted as direct.")
                        .flag("duplicate", "This publisher sequence was already stored.")
                        .schema());
        schemas.put(
                "BatchMessage",
                Fields.of("A message. It may have all fields of a message file.")
                        .text("destination", "/TOPIC/… or /QUEUE/…, not encoded.")
                        .text("body", "Text, or any body in Base64.")
                        .oneOf("encoding", "Present if the body is Base64.", "base64")
                        .text("contentType", "The body's media type.")
                        .text("correlationId", "JMSCorrelationID.")
                        .text("publisherId", "With publisherSequence, for duplicate detection.")
                        .number("publisherSequence", "With publisherId, for duplicate detection.")
                        .add("properties", new ObjectSchema(), "The user properties.")
                        .required("destination")
                        .schema());
        schemas.put(
                "MessageBatch",
                Fields.of("The messages of one commit.")
                        .list("messages", "BatchMessage", "In the order of publishing.")
                        .required("messages")
                        .schema());
        schemas.put(
                "BatchPublished",
                Fields.of("The result of a batch.")
                        .number("publishedMsgCount", "The messages that were stored.")
                        .number("duplicateMsgCount", "The messages that were already stored.")
                        .number(
                                "discardedMsgCount",
                                "Those of the stored messages that were sent to a queue, and kept by no endpoint. Absent if 0.")
                        .number("firstMsgId", "The id of the first stored message, if any. The others follow it.")
                        .schema());
        schemas.put(
                "Produced",
                Fields.of("The result of publishing to a subject.")
                        .text("subject", "As given in the request.")
                        .text("closure", "The message's closure.")
                        .oneOf(
                                "status",
                                "OK, or the kind of failure.",
                                "OK",
                                "FAILED",
                                "DENY",
                                "MESSAGE_SIZE_LIMIT_EXCEEDED")
                        .text("code", "The error's code, if it is not OK.")
                        .text("detail", "A description of the failure.")
                        .schema());
        schemas.put("SubjectMessage", subjectMessage());
        schemas.put(
                "SubjectContent",
                Fields.of("A subject's messages.")
                        .text("subject", "As given in the request.")
                        .list("messages", "SubjectMessage", "The oldest first.")
                        .oneOf("status", "The result of the requested recovery.", "DATA_SYNC", "DATA_RESYNC")
                        .schema());
        schemas.put(
                "HealthCheck",
                Fields.of("The health of one component.")
                        .text("name", "E.g. database.")
                        .oneOf("status", "The component's status.", "UP", "DOWN")
                        .add(
                                "data",
                                new ObjectSchema().additionalProperties(new StringSchema()),
                                "Details reported by the component.")
                        .schema());
        schemas.put(
                "Health",
                Fields.of("The broker's health.")
                        .oneOf("status", "UP if every component is up.", "UP", "DOWN")
                        .list("checks", "HealthCheck", "The component checks.")
                        .schema());
        return schemas;
    }

    private static Schema<?> subjectMessage() {
        return Fields.of("A message of a subject.")
                .oneOf("message_type", "The message type.", "UPDATE", "SNAPSHOT", "RECOVERED", "HISTORICAL")
                .text("content", "The text, or bytes in Base64.")
                .oneOf("encoding", "Present if the content is Base64.", "base64")
                .text("content_type", "The content type, if any.")
                .text("body_kind", "Present for a map, stream or object message.")
                .text("closure", "The publisher's correlation text, or the time of receipt in milliseconds.")
                .text("traceparent", "The publisher's W3C trace context, if any.")
                .text("tracestate", "The vendor entries of that context, if any.")
                .number("published_millis", "When the broker received the message, in Unix milliseconds.")
                .flag("retained", "As published.")
                .flag("compressed", "Always false.")
                .number("epoch", "The epoch of the subject's sequence.")
                .number("seq", "The sequence number, consecutive within an epoch.")
                .number("head_epoch", "The subject's latest position, if it differs from the message's.")
                .number("head_seq", "The subject's latest position, if it differs from the message's.")
                .oneOf("qos", "As published.", "GUARANTEED", "STANDARD")
                .number("discarded_before", "In streams: how many standard messages were lost before it.")
                .schema();
    }
}
