package io.reprise.broker.model.management;

import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeValues;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/** The complete, validated {@linkplain ReplayLogAttributes settings} of a replay log. Immutable. */
public record ReplayLogSettings(AttributeValues values) {
    private static final long BYTES_PER_MB = 1_000_000;

    public static final ReplayLogSettings DEFAULTS = new ReplayLogSettings(ReplayLogAttributes.ALL.defaults());

    /** Returns the names of the attributes whose defaults were different in the releases 1.x. */
    public static Set<String> changedDefaults() {
        return Set.of(
                ReplayLogAttributes.INGRESS_ENABLED.name(),
                ReplayLogAttributes.EGRESS_ENABLED.name(),
                ReplayLogAttributes.MAX_SPOOL_USAGE.name());
    }

    /**
     * Returns a copy with the attributes of a JSON object applied. The keys are the management API's names.
     *
     * @param change values are Boolean, Number or String
     * @throws io.reprise.broker.model.settings.InvalidSettingsException listing every attribute that is unknown or out
     *     of range
     */
    public ReplayLogSettings with(Map<String, ?> change) {
        return new ReplayLogSettings(values.with(change));
    }

    /** Returns a copy with one attribute changed. */
    public <T> ReplayLogSettings with(Attribute<T> attribute, T value) {
        return new ReplayLogSettings(values.with(attribute, value));
    }

    /** Returns the JSON form, with every attribute in declaration order. */
    public Map<String, Object> toMap() {
        return values.toMap();
    }

    /** Returns whether new messages are logged. */
    public boolean ingressEnabled() {
        return values.get(ReplayLogAttributes.INGRESS_ENABLED);
    }

    /** Returns whether replays are allowed. */
    public boolean egressEnabled() {
        return values.get(ReplayLogAttributes.EGRESS_ENABLED);
    }

    public long maxSpoolBytes() {
        return values.get(ReplayLogAttributes.MAX_SPOOL_USAGE) * BYTES_PER_MB;
    }

    /** Returns whether only messages that match the topic filters are logged. */
    public boolean topicFilterEnabled() {
        return values.get(ReplayLogAttributes.TOPIC_FILTER_ENABLED);
    }

    /** Returns the age at which messages are trimmed; zero means no limit. */
    public Duration maxMsgAge() {
        return Duration.ofSeconds(values.get(ReplayLogAttributes.MAX_MSG_AGE));
    }
}
