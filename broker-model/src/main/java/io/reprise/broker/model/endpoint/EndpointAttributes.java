package io.reprise.broker.model.endpoint;

import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.endpoint.EndpointAttribute.Declaration;
import io.reprise.broker.model.endpoint.EndpointAttribute.KindVariant;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.selector.SelectorParser;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.AttributeType;
import io.reprise.broker.model.settings.SempDefaults;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Declares every endpoint setting, with its name, range and default in the management API. Validation, the JSON form
 * and {@code docs/reference/settings.md} are derived from these declarations. An endpoint's name is its identity, not a
 * setting.
 */
public final class EndpointAttributes {
    /** The value of {@code expiryMsgQueue} that refers to {@code deadMsgQueue}. Users cannot create a queue of this name. */
    static final String SAME_AS_DEAD_MSG_QUEUE = "#deadMsgQueue";

    private static final List<EndpointAttribute<?>> DECLARED = new ArrayList<>();
    private static final Map<EndpointKind, AttributeList> LISTS = createLists();
    private static final long UNSIGNED_INT_MAX = 4_294_967_295L;

    public static final EndpointAttribute<AccessType> ACCESS_TYPE = declare(choice(
            "accessType",
            AccessType.class,
            AccessType.EXCLUSIVE,
            "Whether one consumer is active while the others stand by, or all consumers share the messages."));
    public static final EndpointAttribute<Permission> PERMISSION = declare(choice(
            "permission", Permission.class, Permission.NO_ACCESS, "Access level of clients other than the owner."));
    public static final EndpointAttribute<String> OWNER = declare(Declaration.of(
            "owner",
            new AttributeType.Text(ClientIdentity.LONGEST_USERNAME),
            "",
            "",
            "Client username with full access."));
    public static final EndpointAttribute<Boolean> INGRESS_ENABLED =
            declare(flagOn("ingressEnabled", "Whether the endpoint accepts messages."));
    public static final EndpointAttribute<Boolean> EGRESS_ENABLED =
            declare(flagOn("egressEnabled", "Whether the endpoint delivers messages."));
    public static final EndpointAttribute<Long> MAX_SPOOL_USAGE = declare(wholeNumber(
                    "maxMsgSpoolUsage",
                    "MB",
                    0,
                    6_000_000,
                    5000,
                    "Quota for bodies, properties and topics, in 10^6 bytes. 0 keeps only the newest message.")
            .onTopicEndpoints(new KindVariant<>("maxSpoolUsage", new AttributeType.Whole(0, 6_000_000), 5000L)));
    public static final EndpointAttribute<Long> MAX_SPOOL_BYTES = declare(wholeNumber(
            "maxMsgSpoolBytes",
            "bytes",
            0,
            6_000_000_000_000L,
            0,
            "An exact quota, which replaces the one in MB until that is set again; 0 means none."));

    static final int DEFAULT_MAX_MSG_SIZE = 10_000_000;

    public static final EndpointAttribute<Long> MAX_MSG_SIZE = declare(wholeNumber(
            "maxMsgSize",
            "bytes",
            0,
            LargeBody.MAX_BYTES,
            DEFAULT_MAX_MSG_SIZE,
            "Maximum message size. The default does not limit dead letters."));
    public static final EndpointAttribute<Long> MAX_BIND_COUNT =
            declare(wholeNumber("maxBindCount", "", 0, 10_000, 1000, "Maximum number of bound consumers.")
                    .onTopicEndpoints(new KindVariant<>("maxBindCount", new AttributeType.Whole(0, 10_000), 1L)));
    public static final EndpointAttribute<Long> MAX_DELIVERED_UNACKED_MSGS_PER_FLOW = declare(wholeNumber(
            "maxDeliveredUnackedMsgsPerFlow",
            "messages",
            1,
            1_000_000,
            10_000,
            "Maximum number of unacknowledged messages per consumer."));
    public static final EndpointAttribute<Prefetch> PREFETCH = declare(Declaration.of(
            "prefetch",
            new PrefetchCount(1_000_000),
            "messages",
            Prefetch.INHERIT,
            "Messages prefetched per session. 0 uses the default of 5 for queues and 64 for topic "
                    + "endpoints; none disables prefetch."));
    public static final EndpointAttribute<Long> MAX_REDELIVERY = declare(wholeNumber(
                    "maxRedelivery",
                    "deliveries",
                    0,
                    256,
                    0,
                    "Maximum total deliveries before a message is dead-lettered; 0 means no limit. "
                            + "redeliveryEnabled and maxRedeliveryCount are views of it."))
            .unlimitedAtZero();
    public static final EndpointAttribute<Boolean> REDELIVERY_DELAY_ENABLED =
            declare(flag("redeliveryDelayEnabled", "Whether redelivery of a failed message is delayed."));
    public static final EndpointAttribute<Long> REDELIVERY_DELAY_INITIAL_INTERVAL = declare(
            wholeNumber("redeliveryDelayInitialInterval", "ms", 1, 3_600_000, 1000, "Delay after the first failure."));
    public static final EndpointAttribute<Long> REDELIVERY_DELAY_MAX_INTERVAL = declare(
            wholeNumber("redeliveryDelayMaxInterval", "ms", 1, 10_800_000, 64_000, "Maximum redelivery delay."));
    public static final EndpointAttribute<Long> REDELIVERY_DELAY_MULTIPLIER = declare(wholeNumber(
            "redeliveryDelayMultiplier",
            "× 0.01",
            100,
            500,
            200,
            "Growth of the delay after each failure; 200 doubles it."));
    public static final EndpointAttribute<Long> DELIVERY_DELAY = declare(wholeNumber(
            "deliveryDelay", "s", 0, UNSIGNED_INT_MAX, 0, "How long a message waits before it is first delivered."));
    public static final EndpointAttribute<Long> MAX_TTL = declare(wholeNumber(
                    "maxTtl",
                    "s",
                    0,
                    UNSIGNED_INT_MAX,
                    0,
                    "Maximum time to live, measured from arrival; 0 means no limit."))
            .unlimitedAtZero();
    public static final EndpointAttribute<Long> DEFAULT_TTL = declare(wholeNumber(
            "defaultTtl",
            "ms",
            0,
            UNSIGNED_INT_MAX * 1000,
            0,
            "Time to live of messages that arrive without one; 0 means none. Requires respectTtlEnabled."));

    public static final EndpointAttribute<Boolean> RESPECT_TTL_ENABLED = declare(
            flagOn("respectTtlEnabled", "Whether messages expire according to the sender's time to live and maxTtl."));
    public static final EndpointAttribute<String> DEAD_MSG_QUEUE = declare(
            Declaration.of(
                    "deadMsgQueue",
                    new QueueNameOrNone(),
                    "",
                    EndpointName.DEAD_MESSAGE_QUEUE.text(),
                    "Queue that receives dead messages. If empty, they are deleted, except that #DEAD_MSG_QUEUE holds its failed messages."));
    public static final EndpointAttribute<String> EXPIRY_MSG_QUEUE = declare(
            Declaration.of(
                    "expiryMsgQueue",
                    new QueueNameOrNone(),
                    "",
                    SAME_AS_DEAD_MSG_QUEUE,
                    "Queue that receives expired messages. By default they go where other dead messages go. If empty, they are deleted."));

    public static final EndpointAttribute<Boolean> COUNT_LOST_DELIVERIES = declare(
            flagOn(
                    "countLostDeliveries",
                    "Whether repeatedly losing an AMQP, MQTT or core connection counts as a failed attempt at the message that was sent alone."));
    public static final EndpointAttribute<Boolean> RESPECT_DMQ_ELIGIBLE_ENABLED = declare(flag(
            "respectDmqEligibleEnabled",
            "Whether messages marked as ineligible are deleted instead of dead-lettered."));
    public static final EndpointAttribute<RejectToSender> REJECT_MSG_TO_SENDER = declare(choice(
                    "rejectMsgToSenderOnDiscardBehavior",
                    RejectToSender.class,
                    RejectToSender.ALWAYS,
                    "When a send fails because this endpoint cannot accept the message. Otherwise the "
                            + "endpoint is skipped.")
            .onTopicEndpoints(new KindVariant<>(
                    "rejectMsgToSenderOnDiscardBehavior",
                    choiceType(RejectToSender.class, EndpointKind.TOPIC_ENDPOINT),
                    RejectToSender.ALWAYS)));
    public static final EndpointAttribute<Boolean> REJECT_LOW_PRIORITY_MSG_ENABLED = declare(flag(
            "rejectLowPriorityMsgEnabled",
            "Whether messages with a priority below 4 are rejected once rejectLowPriorityMsgLimit is reached."));
    public static final EndpointAttribute<Long> REJECT_LOW_PRIORITY_MSG_LIMIT = declare(wholeNumber(
            "rejectLowPriorityMsgLimit",
            "messages",
            0,
            UNSIGNED_INT_MAX,
            0,
            "Backlog size at which low-priority messages are rejected."));
    public static final EndpointAttribute<Boolean> RESPECT_MSG_PRIORITY_ENABLED =
            declare(flag("respectMsgPriorityEnabled", "Whether messages of higher priority are delivered first."));
    public static final EndpointAttribute<OverflowPolicy> OVERFLOW_POLICY = declare(choice(
            "overflowPolicy",
            OverflowPolicy.class,
            OverflowPolicy.REJECT,
            "Whether a full endpoint rejects new messages or dead-letters its oldest."));
    public static final EndpointAttribute<Long> PARTITION_COUNT = declare(wholeNumber(
                    "partitionCount",
                    "",
                    0,
                    1000,
                    0,
                    "Number of partitions; 0 disables partitioning. Messages with the same JMSXGroupID "
                            + "are delivered in order, to one session at a time. Requires accessType non-exclusive,"
                            + " and can change only while the queue is empty.")
            .onQueuesOnly());

    public static final EndpointAttribute<Boolean> GROUP_ORDER_ENABLED = declare(flagOn(
            "groupOrderEnabled",
            "Whether messages with the same JMSXGroupID are delivered in order, to one session at a time. "
                    + "A change applies to messages that arrive afterwards."));
    public static final EndpointAttribute<String> LAST_VALUE_KEY = declare(Declaration.of(
            "lastValueKey",
            new AttributeType.Text(200),
            "",
            "",
            "Name of a message property, such as _AMQ_LVQ_NAME. A new message replaces the waiting one that "
                    + "has the same value. If empty, nothing is replaced."));
    public static final EndpointAttribute<String> SELECTOR = declare(Declaration.of(
            "selector",
            new AttributeType.Text(SelectorParser.MAX_STORED_LENGTH),
            "",
            "",
            "Jakarta Messaging selector applied when messages are published. If empty, all messages are kept."));

    public static final EndpointAttribute<Long> MAX_MSG_AGE = declare(wholeNumber(
                            "maxMsgAge",
                            "s",
                            0,
                            UNSIGNED_INT_MAX,
                            0,
                            "Time on this queue after which a message is deleted, not dead-lettered; 0 means no limit. "
                                    + "Meant for dead message queues. It also applies to the messages that are already there.")
                    .onQueuesOnly())
            .unlimitedAtZero();

    public static final EndpointAttribute<Boolean> REDELIVERY_DELAY_ORDER_ENABLED = declare(flagOn(
            "redeliveryDelayOrderEnabled",
            "Whether later messages wait for one whose redelivery is delayed. "
                    + "It applies to the one session of an exclusive endpoint's consumer, and to a bean with maxSession=1 "
                    + "that is the only consumer of an endpoint without partitions."));

    /** All endpoint attributes, in the order in which the management API writes them. */
    public static final List<EndpointAttribute<?>> ALL = List.copyOf(DECLARED);

    private EndpointAttributes() {}

    /** Returns the attributes of one endpoint kind. */
    static AttributeList of(EndpointKind kind) {
        return Objects.requireNonNull(LISTS.get(kind));
    }

    private static Map<EndpointKind, AttributeList> createLists() {
        Map<EndpointKind, AttributeList> result = new EnumMap<>(EndpointKind.class);
        for (EndpointKind kind : EndpointKind.values()) {
            result.put(kind, SempDefaults.listFor(kind.text()));
        }
        return result;
    }

    private static <T> EndpointAttribute<T> declare(Declaration<T> declaration) {
        EndpointAttribute<T> attribute = new EndpointAttribute<>(declaration, LISTS);
        DECLARED.add(attribute);
        return attribute;
    }

    private static Declaration<Boolean> flag(String name, String text) {
        return Declaration.of(name, new AttributeType.Flag(), "", false, text);
    }

    private static Declaration<Boolean> flagOn(String name, String text) {
        return Declaration.of(name, new AttributeType.Flag(), "", true, text);
    }

    private static Declaration<Long> wholeNumber(
            String name, String unit, long min, long max, long defaultValue, String text) {
        return Declaration.of(name, new AttributeType.Whole(min, max), unit, defaultValue, text);
    }

    private static <E extends Enum<E> & SempName> Declaration<E> choice(
            String name, Class<E> type, E defaultValue, String text) {
        return Declaration.of(name, choiceType(type, EndpointKind.QUEUE), "", defaultValue, text);
    }

    private static <E extends Enum<E> & SempName> AttributeType<E> choiceType(Class<E> type, EndpointKind kind) {
        return new AttributeType.Choice<>(type, value -> value.sempName(kind));
    }
}
