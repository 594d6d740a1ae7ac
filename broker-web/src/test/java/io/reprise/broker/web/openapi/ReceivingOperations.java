package io.reprise.broker.web.openapi;

import static io.reprise.broker.web.openapi.Fields.integer;

import io.reprise.broker.model.endpoint.EndpointAttribute;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.ErrorCode;
import io.swagger.v3.oas.models.media.ArraySchema;
import io.swagger.v3.oas.models.media.BooleanSchema;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Describes the operations that receive from queues and topic endpoints. */
final class ReceivingOperations {
    private static final String JSON = "application/json";

    private ReceivingOperations() {}

    static List<Description> all() {
        return List.of(
                Description.of("ConsumerResource.create", "Creates a consumer on the {endpoint}.")
                        .id("create{Endpoint}Consumer")
                        .accepts("ConsumerOptions", "{'prefetch':5,'idleTimeout':'PT30S'}")
                        .status(201)
                        .plain(JSON, Fields.reference("HttpConsumer"), "Made.", "")
                        .failsWith(
                                ErrorCode.INVALID_PARAMETER,
                                ErrorCode.PARSE_ERROR,
                                ErrorCode.INVALID_SELECTOR,
                                ErrorCode.NOT_SUPPORTED,
                                ErrorCode.EGRESS_DISABLED,
                                ErrorCode.MAX_BIND_COUNT_REACHED,
                                ErrorCode.TOO_MANY_CONSUMERS,
                                ErrorCode.VPN_STARTING),
                Description.of(
                                "ConsumerResource.delete",
                                "Deletes a consumer and returns its unsettled messages to the endpoint.")
                        .id("delete{Endpoint}Consumer")
                        .status(204)
                        .failsWith(ErrorCode.INVALID_PARAMETER),
                Description.of("ConsumerResource.receive", "Waits for messages. Returns an empty list on timeout.")
                        .id("receiveFrom{Endpoint}")
                        .accepts("ReceiveOrder", "{'max':10,'wait':'PT20S'}")
                        .plain(JSON, Fields.reference("ReceivedMessages"), "The messages.", "")
                        .failsWith(
                                ErrorCode.INVALID_PARAMETER,
                                ErrorCode.PARSE_ERROR,
                                ErrorCode.NOT_ALLOWED,
                                ErrorCode.CONSUMER_ENDED,
                                ErrorCode.DATABASE_UNAVAILABLE,
                                ErrorCode.OUTCOME_UNKNOWN),
                Description.of("ConsumerResource.unsettled", "Lists a consumer's unsettled messages.")
                        .id("get{Endpoint}ConsumerMessages")
                        .plain(JSON, Fields.reference("ReceivedMessages"), "The messages.", "")
                        .failsWith(ErrorCode.INVALID_PARAMETER),
                Description.of(
                                "ConsumerResource.settle",
                                "Accepts, releases, fails or rejects messages by their tokens.")
                        .id("settle{Endpoint}Messages")
                        .accepts("SettleOrder", "{'accept':['1','2'],'reject':['3']}")
                        .plain(JSON, Fields.reference("Settlements"), "The result for each token.", "")
                        .failsWith(
                                ErrorCode.INVALID_PARAMETER,
                                ErrorCode.MISSING_PARAMETER,
                                ErrorCode.PARSE_ERROR,
                                ErrorCode.BACK_PRESSURE,
                                ErrorCode.NOT_STORED,
                                ErrorCode.OUTCOME_UNKNOWN));
    }

    static Map<String, Schema<?>> schemas() {
        Map<String, Schema<?>> schemas = new LinkedHashMap<>();
        schemas.put("ConsumerOptions", options());
        schemas.put(
                "HttpConsumer",
                Fields.of("A consumer.")
                        .text("consumerId", "The consumer's id. Only the user who created it can use it.")
                        .flag("active", "False while the consumer stands by on an exclusive endpoint.")
                        .text("idleTimeout", "Idle time after which the consumer is closed, such as PT1M.")
                        .schema());
        schemas.put(
                "ReceiveOrder",
                Fields.of("Options for receiving.")
                        .number("max", "Maximum number of messages. The default is 1.", 1, 1_000)
                        .text("wait", "How long to wait for the first message, PT0S to PT5M. The default is PT20S.")
                        .schema());
        schemas.put(
                "ReceivedMessages",
                Fields.of("Messages of a consumer.")
                        .list("messages", "ReceivedMessage", "In the order of delivery.")
                        .schema());
        schemas.put("ReceivedMessage", message());
        schemas.put(
                "SettleOrder",
                Fields.of("The tokens to settle, by outcome.")
                        .add("accept", tokens(), "Messages to acknowledge atomically.")
                        .add("release", tokens(), "Messages to return without counting an attempt.")
                        .add("fail", tokens(), "Messages whose attempt failed. The redelivery delay and limit apply.")
                        .add("reject", tokens(), "Messages to dead-letter immediately.")
                        .schema());
        schemas.put(
                "Settlements",
                Fields.of("The results of a settlement.")
                        .add(
                                "settlements",
                                new ObjectSchema()
                                        .additionalProperties(new StringSchema()
                                                ._enum(List.of(
                                                        "accepted",
                                                        "released",
                                                        "failed",
                                                        "rejected",
                                                        "unknown",
                                                        "busy",
                                                        "gone"))),
                                "By token.")
                        .schema());
        return schemas;
    }

    private static Schema<?> tokens() {
        return new ArraySchema().items(new StringSchema());
    }

    private static Schema<?> options() {
        Fields options = Fields.of("Consumer options. Omitted settings are inherited from the endpoint.")
                .text("clientName", "A display name.")
                .text("selector", "A Jakarta Messaging selector.")
                .text("idleTimeout", "Idle time after which the consumer is closed, PT1S to PT1H. The default is PT1M.")
                .add(name(EndpointAttributes.PREFETCH), new Schema<>(), EndpointAttributes.PREFETCH.text())
                .add(
                        name(EndpointAttributes.REDELIVERY_DELAY_ENABLED),
                        new BooleanSchema(),
                        EndpointAttributes.REDELIVERY_DELAY_ENABLED.text());
        for (EndpointAttribute<Long> attribute : List.of(
                EndpointAttributes.MAX_REDELIVERY,
                EndpointAttributes.REDELIVERY_DELAY_INITIAL_INTERVAL,
                EndpointAttributes.REDELIVERY_DELAY_MAX_INTERVAL,
                EndpointAttributes.REDELIVERY_DELAY_MULTIPLIER)) {
            options.add(name(attribute), integer(0, 10_800_000), attribute.text());
        }
        return options.schema();
    }

    private static String name(EndpointAttribute<?> attribute) {
        return attribute.required(EndpointKind.QUEUE).name();
    }

    private static Schema<?> message() {
        return Fields.of("A message. Fields without a value are omitted.")
                .text("token", "Identifies the delivery for settlement.")
                .number("msgId", "Its id in the VPN.")
                .text("replicationGroupMsgId", "The id that is the same on every endpoint and in the replay log.")
                .number("deliveryCount", "1 at the first delivery.")
                .flag("redelivered", "Whether the message was delivered before.")
                .number("spooledTimeMillis", "When the broker received it.")
                .number("expirationTimeMillis", "When it expires.")
                .number("replay", "Which of the endpoint's replays delivered it, counting from 1. Absent if none did.")
                .add("deadLetter", new ObjectSchema(), "The details of dead-lettering, on a dead message queue.")
                .text("destination", "Where it was sent: /TOPIC/… or /QUEUE/….")
                .oneOf("deliveryMode", "As sent.", "Direct", "Non-Persistent", "Persistent")
                .number("priority", "As sent.", 0, 9)
                .flag("dmqEligible", "As sent.")
                .flag("retained", "As sent.")
                .number("timestampMillis", "When it was sent.")
                .number("timeToLiveMillis", "As sent.")
                .number("deliveryTimeMillis", "The earliest delivery time.")
                .text("messageId", "JMSMessageID.")
                .text("correlationId", "JMSCorrelationID.")
                .text("replyTo", "/TOPIC/… or /QUEUE/….")
                .text("type", "JMSType.")
                .text("contentType", "The type of its body.")
                .text("closure", "The publisher's correlation text.")
                .text("publisherId", "The publisher id.")
                .number("publisherSequence", "The publisher's sequence number.")
                .add("properties", new ObjectSchema(), "User properties by name.")
                .oneOf("bodyKind", "The kind of body.", "none", "text", "bytes", "map", "stream", "object")
                .add("body", new Schema<>(), "Text, an object for a map, a list for a stream, or Base64.")
                .oneOf("encoding", "Present if the body is Base64.", "base64")
                .add("cloudEvent", new ObjectSchema(), "A CloudEvent in structured mode. It replaces the body.")
                .schema();
    }
}
