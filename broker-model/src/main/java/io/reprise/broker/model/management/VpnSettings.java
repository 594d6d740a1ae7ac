package io.reprise.broker.model.management;

import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeValues;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/** The complete, validated {@linkplain VpnAttributes settings} of a VPN. Immutable. */
public record VpnSettings(AttributeValues values) {
    private static final long BYTES_PER_MB = 1_000_000;

    /** The default settings. A VPN that is created with them is closed, and one that is changed to them stays open or closed. */
    public static final VpnSettings DEFAULTS =
            new VpnSettings(VpnAttributes.ALL.defaults().withUnset(Set.of(VpnAttributes.CLOSED.name())));

    /** The default settings, but open. The VPN {@code default} starts with these. */
    public static final VpnSettings OPEN = DEFAULTS.with(VpnAttributes.CLOSED, false);

    /**
     * Returns a copy with the attributes of a JSON object applied. The keys are the management API's names.
     *
     * @param change values are Boolean, Number or String
     * @throws io.reprise.broker.model.settings.InvalidSettingsException listing every attribute that is unknown or out
     *     of range
     */
    public VpnSettings with(Map<String, ?> change) {
        return new VpnSettings(values.with(change));
    }

    /** Returns a copy with one attribute changed. */
    public <T> VpnSettings with(Attribute<T> attribute, T value) {
        return new VpnSettings(values.with(attribute, value));
    }

    /** Returns the settings that a VPN has once these replace {@code current}: it opens or closes only if these say so. */
    public VpnSettings replacing(VpnSettings current) {
        return values.unset().contains(VpnAttributes.CLOSED.name())
                ? with(VpnAttributes.CLOSED, current.closed())
                : this;
    }

    /** Returns the JSON form, with every attribute in declaration order. */
    public Map<String, Object> toMap() {
        return values.toMap();
    }

    /** Returns whether clients may use the VPN. */
    public boolean enabled() {
        return values.get(VpnAttributes.ENABLED);
    }

    /** Returns whether the VPN refuses the users that it does not know. */
    public boolean closed() {
        return values.get(VpnAttributes.CLOSED);
    }

    /** Returns the combined quota of all endpoints; 0 means no limit. */
    public long maxSpoolBytes() {
        return values.get(VpnAttributes.MAX_SPOOL_USAGE) * BYTES_PER_MB;
    }

    /** Returns how much of the VPN's quota, and of a dead message queue's, is kept for endpoints that hold little. */
    public long spoolReservePercent() {
        return values.get(VpnAttributes.SPOOL_RESERVE_PERCENT);
    }

    /** Returns the quota for stored snapshots, or 0 for no limit. */
    public long maxSnapshotUsageBytes() {
        return values.get(VpnAttributes.MAX_SNAPSHOT_USAGE) * BYTES_PER_MB;
    }

    /** Returns whether a publish fails if no endpoint matches its topic. */
    public boolean rejectsUnmatched() {
        return values.get(VpnAttributes.REJECT_UNMATCHED);
    }

    /** Returns how direct messages for endpoints are handled when storage cannot keep up. */
    public PromotionPolicy promotionPolicy() {
        return values.get(VpnAttributes.PROMOTION_POLICY);
    }

    /** Returns the lifetime of a retained message; zero means no limit. */
    public Duration snapshotExpireTime() {
        return Duration.ofSeconds(values.get(VpnAttributes.SNAPSHOT_EXPIRE_TIME));
    }

    /** Returns the maximum number of retained messages whose content is cached in memory. */
    public long maxSnapshots() {
        return values.get(VpnAttributes.MAX_SNAPSHOTS);
    }

    /** Returns the maximum total size of the retained messages cached in memory. */
    public long maxSnapshotBytes() {
        return values.get(VpnAttributes.MAX_SNAPSHOT_BYTES);
    }

    /** Returns how long a message is kept for subscribers without a queue that ask for history or reconnect; zero keeps none. */
    public Duration cacheExpireTime() {
        return Duration.ofSeconds(values.get(VpnAttributes.CACHE_EXPIRE_TIME));
    }

    /** Returns how many recent messages are kept per topic for subscribers without a queue. */
    public int maxCachedMessagesPerSubject() {
        return Math.toIntExact(values.get(VpnAttributes.MAX_CACHED_MESSAGES));
    }

    /** Returns the maximum total size of the recent messages kept for subscribers without a queue. */
    public long maxCacheBytes() {
        return values.get(VpnAttributes.MAX_CACHE_BYTES);
    }

    /** Returns how many of the latest duplicate ids are remembered. */
    public long maxDuplicateIds() {
        return values.get(VpnAttributes.MAX_DUPLICATE_IDS);
    }

    /** Returns how long a duplicate id is remembered; zero means no limit. */
    public Duration duplicateIdWindow() {
        return Duration.ofSeconds(values.get(VpnAttributes.DUPLICATE_ID_WINDOW));
    }

    /** Returns the quota of the message history, which records what happened to each message; 0 means that it is off. */
    public long maxMsgHistoryBytes() {
        return values.get(VpnAttributes.MAX_MSG_HISTORY_USAGE) * BYTES_PER_MB;
    }

    /** Returns how long the events of the message history are kept. */
    public Duration msgHistoryExpireTime() {
        return Duration.ofSeconds(values.get(VpnAttributes.MSG_HISTORY_EXPIRE_TIME));
    }
}
