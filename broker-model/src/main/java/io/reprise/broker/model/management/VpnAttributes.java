package io.reprise.broker.model.management;

import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.AttributeType;
import io.reprise.broker.model.settings.SempDefaults;

/** Declares the settings of a VPN. {@code docs/reference/settings.md} is generated from this class. */
public final class VpnAttributes {
    public static final AttributeList ALL = SempDefaults.listFor("VPN");

    public static final Attribute<Boolean> ENABLED = ALL.declare(
            "enabled",
            new AttributeType.Flag(),
            "",
            true,
            "Whether clients may use the VPN. Disabling it closes consumers and streams. Messages are "
                    + "kept, and administrators retain access.");
    public static final Attribute<Long> MAX_SPOOL_USAGE = ALL.declare(
                    "maxMsgSpoolUsage",
                    new AttributeType.Whole(0, 6_000_000),
                    "MB",
                    0L,
                    "Quota for all endpoints together, excluding the replay log, in 10^6 bytes; 0 means no limit.")
            .unlimitedAtZero();
    public static final Attribute<Boolean> REJECT_UNMATCHED = ALL.declare(
            "rejectMsgToSenderOnNoSubscriptionMatchEnabled",
            new AttributeType.Flag(),
            "",
            false,
            "Whether a send fails if no endpoint matches its topic.");

    public static final Attribute<PromotionPolicy> PROMOTION_POLICY = ALL.declare(
            "promotionPolicy",
            new AttributeType.Choice<>(PromotionPolicy.class, PromotionPolicy::word),
            "",
            PromotionPolicy.DISCARD,
            "Whether direct messages for endpoints are discarded, or their publishers "
                    + "wait, when storage cannot keep up.");
    public static final Attribute<Long> SNAPSHOT_EXPIRE_TIME = ALL.declare(
                    "snapshotExpireTime",
                    new AttributeType.Whole(0, 315_360_000),
                    "s",
                    0L,
                    "Lifetime of a snapshot, measured from arrival; 0 means no limit.")
            .unlimitedAtZero();
    public static final Attribute<Long> MAX_SNAPSHOTS = ALL.declare(
            "maxSnapshots",
            new AttributeType.Whole(0, 100_000_000),
            "",
            100_000L,
            "Maximum number of snapshots cached in memory. Others are read from the database.");
    public static final Attribute<Long> MAX_SNAPSHOT_BYTES = ALL.declare(
            "maxSnapshotBytes",
            new AttributeType.Whole(0, 1_000_000_000_000L),
            "B",
            64_000_000L,
            "Maximum total size of the snapshots cached in memory.");
    public static final Attribute<Long> CACHE_EXPIRE_TIME = ALL.declare(
            "cacheExpireTime",
            new AttributeType.Whole(0, 86_400),
            "s",
            180L,
            "How long a guaranteed message is kept for history and recovery; 0 keeps none.");
    public static final Attribute<Long> MAX_CACHED_MESSAGES = ALL.declare(
            "maxCachedMessagesPerSubject",
            new AttributeType.Whole(0, 1_000_000),
            "",
            1_000L,
            "Maximum number of guaranteed messages kept per subject for history and recovery.");
    public static final Attribute<Long> MAX_CACHE_BYTES = ALL.declare(
            "maxCacheBytes",
            new AttributeType.Whole(0, 1_000_000_000_000L),
            "B",
            64_000_000L,
            "Maximum total size of the history, counting each message's size plus 64 bytes.");

    public static final Attribute<Long> MAX_DUPLICATE_IDS = ALL.declare(
            "maxDuplicateIds",
            new AttributeType.Whole(1, 100_000_000),
            "",
            500_000L,
            "How many of the latest duplicate ids are remembered, for all destinations together.");
    public static final Attribute<Long> DUPLICATE_ID_WINDOW = ALL.declare(
            "duplicateIdWindow",
            new AttributeType.Whole(0, 315_360_000),
            "s",
            0L,
            "How long a duplicate id is remembered; 0 means until maxDuplicateIds newer ones have arrived.");

    public static final Attribute<Long> MAX_MSG_HISTORY_USAGE = ALL.declare(
            "maxMsgHistoryUsage",
            new AttributeType.Whole(0, 10_000),
            "MB",
            0L,
            "Quota for the record of what happened to each message, in 10^6 bytes; 0 records nothing and deletes the record.");

    public static final Attribute<Long> MSG_HISTORY_EXPIRE_TIME = ALL.declare(
            "msgHistoryExpireTime",
            new AttributeType.Whole(1, 315_360_000),
            "s",
            604_800L,
            "How long the events of a message's history are kept.");

    public static final Attribute<Boolean> EXPIRE_WHILE_DISABLED = ALL.declare(
            "expireWhileDisabled",
            new AttributeType.Flag(),
            "",
            true,
            "Whether messages expire while the VPN is disabled. A move back to Artemis turns it off, and the next move to Reprise turns it on.");

    public static final Attribute<Long> DEFAULT_MAX_REDELIVERY = ALL.declare(
            "defaultMaxRedelivery",
            new AttributeType.Whole(0, 256),
            "deliveries",
            0L,
            "The maxRedelivery of new endpoints that do not set their own; 0 gives them no default.");

    public static final Attribute<Long> DEFAULT_REDELIVERY_DELAY_INITIAL_INTERVAL = ALL.declare(
            "defaultRedeliveryDelayInitialInterval",
            new AttributeType.Whole(0, 3_600_000),
            "ms",
            0L,
            "The first redelivery delay of new endpoints; 0 gives them no default. "
                    + "They also get redeliveryDelayEnabled.");

    public static final Attribute<Long> DEFAULT_REDELIVERY_DELAY_MAX_INTERVAL = ALL.declare(
            "defaultRedeliveryDelayMaxInterval",
            new AttributeType.Whole(0, 10_800_000),
            "ms",
            0L,
            "The maximum redelivery delay of new endpoints; 0 gives them no default.");

    public static final Attribute<Boolean> CLOSED = ALL.declare(
            "closed",
            new AttributeType.Flag(),
            "",
            true,
            "Whether the VPN admits only administrators, the server's own applications and the users that have a role for it or a client username in it. "
                    + "An existing VPN keeps its value unless a request names this attribute. The VPN default starts open.");

    public static final Attribute<Long> MAX_SNAPSHOT_USAGE = ALL.declare(
                    "maxSnapshotUsage",
                    new AttributeType.Whole(0, 6_000_000),
                    "MB",
                    0L,
                    "Quota for stored snapshots, in 10^6 bytes; 0 means no limit. Delayed topic messages count while they wait.")
            .unlimitedAtZero();

    public static final Attribute<Long> SPOOL_RESERVE_PERCENT = ALL.declare(
            "spoolReservePercent",
            new AttributeType.Whole(0, 50),
            "%",
            0L,
            "The last part of the VPN's quota, and of each dead message queue's, that only endpoints that hold little may use; 0 reserves nothing.");

    private VpnAttributes() {}
}
