package io.reprise.broker.engine.log;

import io.reprise.broker.engine.log.KeyDigest.Use;
import io.reprise.broker.model.message.KeyProperties;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a message, as its {@link MessageSlot} stores them. An XA commit, a replay and a move therefore need not
 * read the body [LOG.md L31].
 *
 * @param group its {@link GroupId}; 0 if it has none
 * @param duplicateId its duplicate id on its destination
 * @param schedule its schedule key on its destination
 * @param cancels whether it only withdraws the message with that schedule key, and goes nowhere itself
 * @param lastValues its last-value key on each endpoint that has one, by endpoint id. Only a prepared message stores them,
 *     because the index has those of a placed one
 */
public record MessageKeys(
        long group,
        @Nullable KeyDigest duplicateId,
        @Nullable KeyDigest schedule,
        boolean cancels,
        Map<Long, KeyDigest> lastValues) {
    public static final MessageKeys NONE = new MessageKeys(0, null, null, false, Map.of());

    /**
     * Returns the keys that do not depend on an endpoint's settings. A direct message can only have a group.
     *
     * @param queueIds gives the endpoint id for a queue's name, so that a new queue inherits no ids from a deleted one
     */
    public static MessageKeys of(Message message, ToLongFunction<String> queueIds) {
        if (message.properties().isEmpty()) {
            return NONE;
        }
        long group = GroupId.of(message);
        String id = message.deliveryMode().isGuaranteed() ? KeyProperties.duplicateId(message) : null;
        String cancelled = KeyProperties.text(message, KeyProperties.CANCEL_SCHEDULED);
        String schedule = cancelled == null ? KeyProperties.text(message, KeyProperties.SCHEDULE_KEY) : cancelled;
        if (group == 0 && id == null && schedule == null) {
            return NONE;
        }
        return new MessageKeys(
                group,
                id == null ? null : KeyDigest.of(Use.DUPLICATE_ID, duplicateScope(message.topic(), queueIds), id),
                schedule == null
                        ? null
                        : KeyDigest.of(Use.SCHEDULE, message.topic().text(), schedule),
                cancelled != null,
                Map.of());
    }

    private static String duplicateScope(TopicName topic, ToLongFunction<String> queueIds) {
        return topic.isQueueTopic() ? topic.text() + " " + queueIds.applyAsLong(topic.queueName()) : topic.text();
    }

    /** Returns a message's key on an endpoint whose {@code lastValueKey} is {@code property}, or null if it has none. */
    public static @Nullable KeyDigest lastValue(Message message, String property) {
        String value = switch (property) {
            case "" -> null;
            case "JMSCorrelationID" -> message.correlationId();
            case "JMSType" -> message.type();
            default -> KeyProperties.text(message, property);
        };
        return value == null ? null : KeyDigest.of(Use.LAST_VALUE, property, value);
    }

    /** Returns the {@link KeyHash} of the group, or {@code otherwise} if there is none. */
    public int groupHashOr(int otherwise) {
        return group == 0 ? otherwise : GroupId.checksum(group);
    }

    public boolean isEmpty() {
        return group == 0 && duplicateId == null && schedule == null && lastValues.isEmpty();
    }

    public MessageKeys withLastValues(Map<Long, KeyDigest> byEndpoint) {
        return new MessageKeys(group, duplicateId, schedule, cancels, byEndpoint);
    }

    /** Returns these keys for a message that is about to be moved or copied to an endpoint with this {@code lastValueKey}. */
    public MessageKeys withLastValue(Message message, long endpointId, String property) {
        KeyDigest key = lastValue(message, property);
        return key == null ? this : withLastValues(Map.of(endpointId, key));
    }

    /** Returns the keys of a moved or copied message. It is not a new send, so it has no duplicate id or schedule key. */
    public MessageKeys moved() {
        return isEmpty() ? NONE : new MessageKeys(group, null, null, false, lastValues);
    }
}
