package io.reprise.broker.model.endpoint;

import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.selector.SelectorParser;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeValues;
import io.reprise.broker.model.settings.InvalidSettingsException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The complete, validated {@linkplain EndpointAttributes settings} of one endpoint. Immutable. */
public record EndpointSettings(EndpointKind kind, AttributeValues values) {
    /** The number of times that a {@link #standard} endpoint delivers a message before dead-lettering it. */
    public static final int STANDARD_DELIVERIES = 10;

    private static final long BYTES_PER_MB = 1_000_000;
    private static final long TEMPORARY_MB = 500;
    private static final long SHARED_BIND_COUNT = 1_000;
    /** The attributes for which a VPN can have defaults. */
    public static final Set<String> RETRY_ATTRIBUTES = Set.of(
            EndpointAttributes.MAX_REDELIVERY.toString(),
            EndpointAttributes.REDELIVERY_DELAY_ENABLED.toString(),
            EndpointAttributes.REDELIVERY_DELAY_ORDER_ENABLED.toString(),
            EndpointAttributes.REDELIVERY_DELAY_INITIAL_INTERVAL.toString(),
            EndpointAttributes.REDELIVERY_DELAY_MAX_INTERVAL.toString());

    private static final EndpointSettings QUEUE_DEFAULTS = builtIn(EndpointKind.QUEUE);
    private static final EndpointSettings TOPIC_ENDPOINT_DEFAULTS = builtIn(EndpointKind.TOPIC_ENDPOINT);

    private static EndpointSettings builtIn(EndpointKind kind) {
        return new EndpointSettings(kind, EndpointAttributes.of(kind).defaults().withUnset(RETRY_ATTRIBUTES));
    }

    /** Returns the defaults. Such an endpoint accepts and delivers messages, and respects their time to live and their groups. */
    public static EndpointSettings defaults(EndpointKind kind) {
        return kind == EndpointKind.QUEUE ? QUEUE_DEFAULTS : TOPIC_ENDPOINT_DEFAULTS;
    }

    /** Returns the attributes whose defaults were different in the releases 1.x, with those earlier values. */
    public static Map<String, Object> formerDefaults(EndpointKind kind) {
        Map<String, Object> former = new LinkedHashMap<>();
        Stream.of(
                        EndpointAttributes.INGRESS_ENABLED,
                        EndpointAttributes.EGRESS_ENABLED,
                        EndpointAttributes.RESPECT_TTL_ENABLED,
                        EndpointAttributes.GROUP_ORDER_ENABLED,
                        EndpointAttributes.REDELIVERY_DELAY_ORDER_ENABLED)
                .forEach(attribute -> former.put(attribute.toString(), false));
        RejectToSender policy = kind == EndpointKind.QUEUE ? RejectToSender.WHEN_ENABLED : RejectToSender.NEVER;
        former.put(EndpointAttributes.REJECT_MSG_TO_SENDER.toString(), policy.sempName(kind));
        return former;
    }

    /**
     * Returns the settings for an endpoint that a bean, a client or an embedding program creates: the {@link #defaults}, except that a
     * subscription accepts large messages, because its subscriber cannot choose a limit.
     */
    public static EndpointSettings clientCreated(EndpointKind kind) {
        return kind == EndpointKind.QUEUE ? defaults(kind) : defaults(kind).withLargeMessages();
    }

    /**
     * Returns the Jakarta Messaging defaults, used for destinations declared in the application server. Any client may consume, a
     * queue is non-exclusive, large messages are accepted, and {@link #withStandardDelivery} applies.
     */
    public static EndpointSettings standard(EndpointKind kind) {
        EndpointSettings settings = defaults(kind)
                .withLargeMessages()
                .withStandardDelivery()
                .with(EndpointAttributes.PERMISSION, Permission.CONSUME);
        return kind == EndpointKind.QUEUE ? settings.shared() : settings;
    }

    private EndpointSettings withLargeMessages() {
        return with(EndpointAttributes.MAX_MSG_SIZE, (long) LargeBody.MAX_BYTES);
    }

    /** Returns these settings with priorities respected, and a limit of {@value #STANDARD_DELIVERIES} deliveries. */
    public EndpointSettings withStandardDelivery() {
        return with(EndpointAttributes.RESPECT_MSG_PRIORITY_ENABLED, true)
                .with(EndpointAttributes.MAX_REDELIVERY, (long) STANDARD_DELIVERIES)
                .withUnset(values.unset());
    }

    /** Returns the same values, of which a new endpoint's VPN may replace exactly those named. */
    public EndpointSettings withUnset(Set<String> attributes) {
        return new EndpointSettings(kind, values.withUnset(attributes));
    }

    /** Returns these settings for up to 1000 competing consumers. */
    public EndpointSettings shared() {
        return with(EndpointAttributes.ACCESS_TYPE, AccessType.NON_EXCLUSIVE)
                .with(EndpointAttributes.MAX_BIND_COUNT, SHARED_BIND_COUNT);
    }

    /**
     * Returns the settings for a temporary endpoint: those of {@link #clientCreated}. A queue has a quota of 500 MB,
     * is non-exclusive, respects priorities and accepts large messages. Only the owner may use the endpoint, unless it is shared.
     *
     * @param shared whether a topic endpoint is non-exclusive and open to up to 1000 consumers
     * @param selector selects the messages that a topic endpoint stores; empty for all
     */
    public static EndpointSettings temporary(EndpointKind kind, boolean shared, String selector) {
        EndpointSettings settings = clientCreated(kind);
        if (kind == EndpointKind.QUEUE) {
            return settings.withLargeMessages()
                    .with(EndpointAttributes.MAX_SPOOL_USAGE, TEMPORARY_MB)
                    .with(EndpointAttributes.RESPECT_MSG_PRIORITY_ENABLED, true)
                    .with(EndpointAttributes.ACCESS_TYPE, AccessType.NON_EXCLUSIVE);
        }
        SelectorParser.requireStorableLength(selector);
        EndpointSettings withSelector = settings.with(EndpointAttributes.SELECTOR, selector);
        return shared ? withSelector.shared().with(EndpointAttributes.PERMISSION, Permission.CONSUME) : withSelector;
    }

    /**
     * Returns a copy with the attributes of a JSON object applied. The keys are the management API's names for this
     * endpoint kind.
     *
     * @param change values are Boolean, Number or String
     * @throws InvalidSettingsException listing every attribute that is unknown, out of range, or set to an unsupported
     *     value
     */
    public EndpointSettings with(Map<String, ?> change) {
        return new EndpointSettings(kind, new SettingsChange(kind, change).applyTo(values)).withoutStaleQuota(this);
    }

    /** Returns a copy with one attribute changed, or throws {@link InvalidSettingsException}. */
    public <T> EndpointSettings with(EndpointAttribute<T> attribute, T value) {
        Attribute<T> kindAttribute = attribute.on(kind);
        return kindAttribute == null
                ? with(Map.of(attribute.toString(), String.valueOf(value)))
                : new EndpointSettings(kind, values.with(kindAttribute, value)).withoutStaleQuota(this);
    }

    /**
     * Drops the exact quota if it is unchanged while the quota in MB has changed. A program that knows only the latter writes the
     * former back as it read it.
     */
    public EndpointSettings withoutStaleQuota(EndpointSettings before) {
        long exact = get(EndpointAttributes.MAX_SPOOL_BYTES);
        boolean stale = exact > 0
                && exact == before.get(EndpointAttributes.MAX_SPOOL_BYTES)
                && !get(EndpointAttributes.MAX_SPOOL_USAGE).equals(before.get(EndpointAttributes.MAX_SPOOL_USAGE));
        return stale ? with(EndpointAttributes.MAX_SPOOL_BYTES, 0L) : this;
    }

    /**
     * Returns the JSON form: every attribute of this endpoint kind in declaration order, plus the two derived from
     * {@code maxRedelivery}.
     */
    public Map<String, Object> toMap() {
        Map<String, Object> result = new LinkedHashMap<>();
        values.toMap().forEach((name, value) -> {
            result.put(name, value);
            if (name.equals(EndpointAttributes.MAX_REDELIVERY.toString())) {
                result.put(RedeliveryView.ENABLED, RedeliveryView.enabled(maxRedelivery()));
                result.put(RedeliveryView.COUNT, RedeliveryView.count(maxRedelivery()));
            }
        });
        return result;
    }

    /** Returns an attribute's value, or its default if this endpoint kind does not have it. */
    public <T> T get(EndpointAttribute<T> attribute) {
        Attribute<T> kindAttribute = attribute.on(kind);
        return kindAttribute == null ? attribute.defaultValue() : values.get(kindAttribute);
    }

    public AccessType accessType() {
        return get(EndpointAttributes.ACCESS_TYPE);
    }

    public Permission permission() {
        return get(EndpointAttributes.PERMISSION);
    }

    public String owner() {
        return get(EndpointAttributes.OWNER);
    }

    public boolean ingressEnabled() {
        return get(EndpointAttributes.INGRESS_ENABLED);
    }

    public boolean egressEnabled() {
        return get(EndpointAttributes.EGRESS_ENABLED);
    }

    /** Returns the quota; 0 for a last-value queue. */
    public long maxSpoolBytes() {
        long exact = get(EndpointAttributes.MAX_SPOOL_BYTES);
        return exact > 0 && !isLastValueQueue() ? exact : get(EndpointAttributes.MAX_SPOOL_USAGE) * BYTES_PER_MB;
    }

    /** Returns whether the endpoint keeps only the newest message. */
    public boolean isLastValueQueue() {
        return get(EndpointAttributes.MAX_SPOOL_USAGE) == 0;
    }

    /** Returns a warning for a quota of 0, which is easily taken to mean no limit. */
    public Optional<String> quotaWarning() {
        return isLastValueQueue()
                ? Optional.of("It keeps only its newest message, because "
                        + EndpointAttributes.MAX_SPOOL_USAGE.required(kind) + " is 0. That does not mean unlimited.")
                : Optional.empty();
    }

    public int maxMsgSizeBytes() {
        return get(EndpointAttributes.MAX_MSG_SIZE).intValue();
    }

    /** Returns the size of the largest dead letter. Their sources have accepted them, so the default sets no limit. */
    public int maxDeadLetterBytes() {
        return maxMsgSizeBytes() == EndpointAttributes.DEFAULT_MAX_MSG_SIZE ? LargeBody.MAX_BYTES : maxMsgSizeBytes();
    }

    public int maxBindCount() {
        return get(EndpointAttributes.MAX_BIND_COUNT).intValue();
    }

    public int maxDeliveredUnackedMsgsPerFlow() {
        return get(EndpointAttributes.MAX_DELIVERED_UNACKED_MSGS_PER_FLOW).intValue();
    }

    public Prefetch prefetch() {
        return get(EndpointAttributes.PREFETCH);
    }

    /** Returns the maximum total number of deliveries; 0 means no limit. */
    public int maxRedelivery() {
        return get(EndpointAttributes.MAX_REDELIVERY).intValue();
    }

    public boolean redeliveryDelayEnabled() {
        return get(EndpointAttributes.REDELIVERY_DELAY_ENABLED);
    }

    public Duration redeliveryDelayInitialInterval() {
        return Duration.ofMillis(get(EndpointAttributes.REDELIVERY_DELAY_INITIAL_INTERVAL));
    }

    public Duration redeliveryDelayMaxInterval() {
        return Duration.ofMillis(get(EndpointAttributes.REDELIVERY_DELAY_MAX_INTERVAL));
    }

    /** Returns the multiplier in percent; 200 doubles the delay. */
    public int redeliveryDelayMultiplierPercent() {
        return get(EndpointAttributes.REDELIVERY_DELAY_MULTIPLIER).intValue();
    }

    public Duration deliveryDelay() {
        return Duration.ofSeconds(get(EndpointAttributes.DELIVERY_DELAY));
    }

    /** Returns the maximum time to live; zero means no limit. */
    public Duration maxTtl() {
        return Duration.ofSeconds(get(EndpointAttributes.MAX_TTL));
    }

    /** Returns the time on the queue after which a message is deleted; zero means no limit. */
    public Duration maxMsgAge() {
        return Duration.ofSeconds(get(EndpointAttributes.MAX_MSG_AGE));
    }

    /** Returns the time to live of a message that arrives without one; zero means none. */
    public Duration defaultTtl() {
        return Duration.ofMillis(get(EndpointAttributes.DEFAULT_TTL));
    }

    public boolean respectTtlEnabled() {
        return get(EndpointAttributes.RESPECT_TTL_ENABLED);
    }

    /** Returns the dead message queue; empty if dead messages are deleted. */
    public Optional<EndpointName> deadMsgQueue() {
        String name = get(EndpointAttributes.DEAD_MSG_QUEUE);
        return name.isEmpty() ? Optional.empty() : Optional.of(EndpointName.of(name));
    }

    /** Returns the queue that receives expired messages, which by default is the dead message queue; empty if they are deleted. */
    public Optional<EndpointName> expiryMsgQueue() {
        String name = get(EndpointAttributes.EXPIRY_MSG_QUEUE);
        if (name.equals(EndpointAttributes.SAME_AS_DEAD_MSG_QUEUE)) {
            return deadMsgQueue();
        }
        return name.isEmpty() ? Optional.empty() : Optional.of(EndpointName.of(name));
    }

    public boolean respectDmqEligibleEnabled() {
        return get(EndpointAttributes.RESPECT_DMQ_ELIGIBLE_ENABLED);
    }

    public boolean countLostDeliveries() {
        return get(EndpointAttributes.COUNT_LOST_DELIVERIES);
    }

    public RejectToSender rejectMsgToSender() {
        return get(EndpointAttributes.REJECT_MSG_TO_SENDER);
    }

    public boolean rejectLowPriorityMsgEnabled() {
        return get(EndpointAttributes.REJECT_LOW_PRIORITY_MSG_ENABLED);
    }

    public long rejectLowPriorityMsgLimit() {
        return get(EndpointAttributes.REJECT_LOW_PRIORITY_MSG_LIMIT);
    }

    public boolean respectMsgPriorityEnabled() {
        return get(EndpointAttributes.RESPECT_MSG_PRIORITY_ENABLED);
    }

    public OverflowPolicy overflowPolicy() {
        return get(EndpointAttributes.OVERFLOW_POLICY);
    }

    /** Returns the selector for the published messages that the endpoint stores; empty for all. */
    public String selector() {
        return get(EndpointAttributes.SELECTOR);
    }

    public boolean groupOrderEnabled() {
        return get(EndpointAttributes.GROUP_ORDER_ENABLED);
    }

    /** Returns the name of the property by which a new message replaces a waiting one; empty if none is replaced. */
    public String lastValueKey() {
        return get(EndpointAttributes.LAST_VALUE_KEY);
    }

    public int partitionCount() {
        return get(EndpointAttributes.PARTITION_COUNT).intValue();
    }
}
