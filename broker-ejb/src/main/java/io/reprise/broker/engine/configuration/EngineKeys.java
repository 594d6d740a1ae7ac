package io.reprise.broker.engine.configuration;

import io.reprise.broker.model.definition.OnConflict;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeList;
import io.reprise.broker.model.settings.AttributeType;
import io.reprise.broker.model.spi.memory.MemoryBudget;
import java.util.regex.Pattern;

/**
 * Declares the engine's configuration properties. {@code docs/reference/system-properties.md} is generated from them.
 */
public final class EngineKeys {
    static final AttributeList ALL = new AttributeList("broker");

    public static final Attribute<Long> PUBLISH_TIMEOUT = number(
            "reprise.engine.publishTimeout",
            "ms",
            1,
            600_000,
            30_000,
            "Timeout for a publish, acknowledgement or configuration change. After it, the operation is "
                    + "withdrawn or its outcome is unknown.");
    public static final Attribute<Long> INTAKE_SIZE = number(
            "reprise.engine.intakeSize",
            "KiB",
            1_024,
            1_048_576,
            65_536,
            "Buffer per VPN for messages waiting to be stored. Publishers block when it is full.");
    public static final Attribute<Long> PROMOTION_SIZE = number(
            "reprise.engine.promotionSize",
            "KiB",
            64,
            1_048_576,
            8_192,
            "Buffer per VPN for direct messages waiting to be stored. When it is full, they are "
                    + "discarded, or publishers block with promotionPolicy=backpressure.");
    public static final Attribute<Long> CACHE_SIZE = number(
            "reprise.engine.cacheSize",
            "MiB",
            0,
            65_536,
            0,
            "Read cache per VPN. 0 uses a tenth of the heap, between 16 and 256 MiB.");
    public static final Attribute<Long> MEMORY_BUDGET = number(
            MemoryBudget.SETTING,
            "MiB",
            0,
            1_048_576,
            0,
            "Memory for the buffers and caches of all protocols and VPNs (docs/sizing.md). 0 uses a quarter of the heap.");
    public static final Attribute<Long> BACKLOG_MEMORY = number(
            "reprise.engine.backlogMemory",
            "MiB",
            0,
            1_048_576,
            0,
            "Heap for the backlogs, keys and subjects of all VPNs, beyond which sends to the large holders are refused (docs/sizing.md). 0 derives it from the heap.");
    public static final Attribute<Long> MAX_PUBLISHER_IDS = number(
            "reprise.engine.maxPublisherIds",
            "",
            0,
            1_000_000_000,
            0,
            "Publisher ids kept per VPN for duplicate detection. Beyond it, the least recently used are "
                    + "forgotten. 0 keeps all.");

    public static final Attribute<Long> CHECKPOINT_INTERVAL = number(
            "reprise.engine.checkpointInterval",
            "ms",
            10,
            60_000,
            200,
            "Interval between checkpoints. Recovery applies the log entries after the last one.");
    public static final Attribute<Long> BACKGROUND_TASK_INTERVAL = number(
            "reprise.engine.maintenanceInterval",
            "ms",
            100,
            60_000,
            1_000,
            "Interval of the background tasks for expiry, reclaiming space, compaction and ownership checks.");
    public static final Attribute<Long> LEAST_MARK_AGE = number(
            "reprise.engine.leastMarkAge",
            "ms",
            0,
            60_000,
            1,
            "Age at which an unsettled delivery is recorded with the next commit.");
    public static final Attribute<Long> FORCED_MARK_AGE = number(
            "reprise.engine.forcedMarkAge",
            "ms",
            1,
            60_000,
            5,
            "Age at which an unsettled delivery is recorded with a commit of its own, so that it counts "
                    + "after a crash.");
    public static final Attribute<Long> MAX_FAILURE_PAUSE = number(
            "reprise.engine.maxFailurePause",
            "ms",
            0,
            60_000,
            3_000,
            "Longest pause of a consumer whose message keeps failing without a redelivery delay; 0 means no pause.");
    public static final Attribute<Long> STUCK_DELIVERY_AGE = number(
            "reprise.engine.stuckDeliveryAge",
            "ms",
            1_000,
            86_400_000,
            30_000,
            "Time for which a consumer may hold a message without progress before its endpoint is reported as stuck.");
    public static final Attribute<PollWait> POLL_WAIT = ALL.declare(
            "reprise.engine.pollWait",
            new AttributeType.Choice<>(PollWait.class, PollWait::word),
            "",
            PollWait.LIMITED,
            "Which non-persistent sends a receive waits for, if they have returned but are not on disk yet "
                    + "(docs/guarantees.md). With limited, its own and those before its consumer's first receive. "
                    + "With always, all; a loop that receives until it gets null may then never end. "
                    + "With never, a receive or a statistic can miss a message that was just sent.");
    public static final Attribute<Long> REPLAY_LOG_WAIT = number(
            "reprise.engine.replayLogWait",
            "ms",
            0,
            60_000,
            1_000,
            "How long a publish waits for room in the replay log before it is rejected.");
    public static final Attribute<Long> SNAPSHOT_FLUSH_INTERVAL = number(
            "reprise.engine.snapshotFlushInterval",
            "ms",
            10,
            60_000,
            1_000,
            "Interval between writes of retained direct messages. A crash loses those not yet written.");
    public static final Attribute<Long> LIVE_OWNER_WAIT = number(
            "reprise.engine.liveOwnerWait",
            "ms",
            0,
            600_000,
            5_000,
            "How long a starting broker waits for the previous owner to release a VPN. Not used in a cluster or on Galera.");
    public static final Attribute<Long> OWNER_SILENCE = number(
            "reprise.engine.ownerSilence",
            "s",
            1,
            600,
            10,
            "How long an owner may be unresponsive before another broker can take over. Halved once it has left the cluster view.");
    public static final Attribute<Long> ANSWER_TIMEOUT = number(
            "reprise.engine.answerTimeout",
            "ms",
            1_000,
            600_000,
            15_000,
            "Timeout for a database statement, after which its connection is discarded.");
    public static final Attribute<Long> IDLE_TRANSACTION = number(
            "reprise.engine.idleTransaction",
            "s",
            1,
            600,
            5,
            "How long a write transaction may be idle before the database rolls it back.");

    public static final Attribute<String> DEFINITIONS_FILE = ALL.declare(
            "reprise.engine.definitionsFile",
            new AttributeType.Text(4_096),
            "",
            "",
            "Definitions file (docs/definitions.md) to apply whenever a VPN that it names starts. Missing"
                    + " VPNs are created. Empty for none.");
    public static final Attribute<String> DEFINITIONS_CONFLICT = ALL.declare(
            "reprise.engine.definitionsConflict",
            new AttributeType.Form(Pattern.compile("fail|replace|keep|merge"), "fail, replace, keep, merge"),
            "",
            OnConflict.KEEP.word(),
            "How to handle an existing object that differs from the definitions file: keep it, replace "
                    + "it, merge the settings that the file names, or fail and apply nothing.");

    private EngineKeys() {}

    private static Attribute<Long> number(
            String name, String unit, long min, long max, long defaultValue, String text) {
        return ALL.declare(name, new AttributeType.Whole(min, max), unit, defaultValue, text);
    }
}
