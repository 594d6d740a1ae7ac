package io.reprise.broker.web.receive;

import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.PublisherStamp;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.cloudevents.CloudEvent;
import io.reprise.broker.web.cloudevents.StructuredEvent;
import io.reprise.broker.web.json.BodyJson;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Converts received messages to JSON, with all fields set by the publisher and the broker. Unset fields are omitted. A
 * CloudEvent is written in structured mode, which replaces the body and the properties that hold its attributes.
 * Stateless.
 */
final class MessageJson {
    private MessageJson() {}

    static Map<String, Object> of(List<UnsettledMessage> messages) {
        return Map.of("messages", messages.stream().map(MessageJson::of).toList());
    }

    private static Map<String, @Nullable Object> of(UnsettledMessage unsettled) {
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        Message message = unsettled.delivery().message();
        json.put("token", unsettled.token());
        putDelivery(json, unsettled.delivery());
        putHeaders(json, message);
        Optional<CloudEvent> event = CloudEvent.of(message);
        json.put("properties", BodyJson.map(properties(message, event.isPresent())));
        event.ifPresentOrElse(
                found -> json.put("cloudEvent", StructuredEvent.write(found, message)),
                () -> BodyJson.put(json, message));
        return json;
    }

    private static Map<String, Object> properties(Message message, boolean isEvent) {
        Map<String, Object> properties = new LinkedHashMap<>(message.properties());
        if (isEvent) {
            properties.keySet().removeIf(name -> name.startsWith(CloudEvent.PROPERTY_PREFIX));
        }
        return properties;
    }

    private static void putDelivery(Map<String, @Nullable Object> json, Delivery delivery) {
        json.put("msgId", delivery.msgId());
        json.put("replicationGroupMsgId", delivery.replicationGroupMsgId().format());
        json.put("deliveryCount", delivery.deliveryCount());
        json.put("redelivered", delivery.redelivered());
        json.put("spooledTimeMillis", delivery.spooledTimeMillis());
        putUnlessZero(json, "expirationTimeMillis", delivery.expirationMillis());
        putUnlessZero(json, "replay", delivery.replay());
        delivery.deadLetter().ifPresent(deadLetter -> json.put("deadLetter", of(deadLetter)));
    }

    private static Map<String, Object> of(DeadLetter deadLetter) {
        return Map.of(
                "reason", deadLetter.reason().text(),
                "endpointName", deadLetter.endpointName(),
                "timeMillis", deadLetter.timeMillis(),
                "deliveryCount", deadLetter.deliveryCount());
    }

    private static void putHeaders(Map<String, @Nullable Object> json, Message message) {
        json.put("destination", destination(message.topic()));
        json.put("deliveryMode", message.deliveryMode().promoted().headerName());
        json.put("priority", message.priority());
        json.put("dmqEligible", message.dmqEligible());
        json.put("retained", message.retained());
        putUnlessZero(json, "timestampMillis", message.senderTimestampMillis());
        putUnlessZero(json, "timeToLiveMillis", message.ttlMillis());
        putUnlessZero(json, "deliveryTimeMillis", message.deliveryTimeMillis());
        putUnlessNull(json, "messageId", message.messageId());
        putUnlessNull(json, "correlationId", message.correlationId());
        TopicName replyTo = message.replyTo();
        putUnlessNull(json, "replyTo", replyTo == null ? null : destination(replyTo));
        putUnlessNull(json, "type", message.type());
        putUnlessNull(json, "contentType", message.contentType());
        putUnlessNull(json, "closure", message.closure());
        PublisherStamp publisher = message.publisher();
        if (publisher != null) {
            json.put("publisherId", publisher.publisherId());
            json.put("publisherSequence", publisher.sequence());
        }
    }

    /** Formats a destination as in the {@code Solace-Reply-To-Destination} header. */
    private static String destination(TopicName topic) {
        return topic.isQueueTopic() ? "/QUEUE/" + topic.queueName() : "/TOPIC/" + topic.text();
    }

    private static void putUnlessZero(Map<String, @Nullable Object> json, String name, long value) {
        if (value != 0) {
            json.put(name, value);
        }
    }

    private static void putUnlessNull(Map<String, @Nullable Object> json, String name, @Nullable String value) {
        if (value != null) {
            json.put(name, value);
        }
    }
}
