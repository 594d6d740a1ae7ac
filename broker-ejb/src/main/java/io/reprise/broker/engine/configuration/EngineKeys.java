package io.reprise.broker.engine.configuration;

import io.reprise.broker.model.definition.OnConflict;
import java.util.Arrays;
import java.util.List;

/** Everything an operator may set of the engine; {@code docs/configuration.md} comes from here. */
public final class EngineKeys {
    public static final Key PUBLISH_TIMEOUT = new Key(
            "reprise.engine.publishTimeout",
            "ms",
            1,
            600_000,
            30_000,
            "Timeout for a publish, acknowledgement or configuration change. After it, the operation is "
                    + "withdrawn or its outcome is unknown.");
    public static final Key INTAKE_SIZE = new Key(
            "reprise.engine.intakeSize",
            "KiB",
            1_024,
            1_048_576,
            65_536,
            "Buffer per VPN for messages waiting to be stored. Publishers block when it is full.");
    public static final Key PROMOTION_SIZE = new Key(
            "reprise.engine.promotionSize",
            "KiB",
            64,
            1_048_576,
            8_192,
            "Buffer per VPN for direct messages waiting to be stored. When it is full, they are "
                    + "discarded, or publishers block with promotionPolicy=backpressure.");
    public static final Key CACHE_SIZE = new Key(
            "reprise.engine.cacheSize",
            "MiB",
            0,
            65_536,
            0,
            "Read cache per VPN. 0 uses a tenth of the heap, between 16 and 256 MiB.");
    public static final Key CHECKPOINT_INTERVAL = new Key(
            "reprise.engine.checkpointInterval",
            "ms",
            10,
            60_000,
            200,
            "Interval between checkpoints. Recovery applies the log entries after the last one.");
    public static final Key DUTY_INTERVAL = new Key(
            "reprise.engine.dutyInterval",
            "ms",
            100,
            60_000,
            1_000,
            "Interval of the background tasks for expiry, reclaiming space, compaction and ownership checks.");
    public static final Key LEAST_MARK_AGE = new Key(
            "reprise.engine.leastMarkAge",
            "ms",
            0,
            60_000,
            1,
            "Age at which an unsettled delivery is recorded with the next commit.");
    public static final Key FORCED_MARK_AGE = new Key(
            "reprise.engine.forcedMarkAge",
            "ms",
            1,
            60_000,
            5,
            "Age at which an unsettled delivery is recorded with a commit of its own, so that it counts "
                    + "after a crash.");
    public static final Key REPLAY_LOG_WAIT = new Key(
            "reprise.engine.replayLogWait",
            "ms",
            0,
            60_000,
            1_000,
            "How long a publish waits for room in the replay log before it is rejected.");
    public static final Key SNAPSHOT_FLUSH_INTERVAL = new Key(
            "reprise.engine.snapshotFlushInterval",
            "ms",
            10,
            60_000,
            1_000,
            "Interval between writes of retained direct messages. A crash loses those not yet written.");
    public static final Key LIVE_OWNER_WAIT = new Key(
            "reprise.engine.liveOwnerWait",
            "ms",
            0,
            600_000,
            5_000,
            "How long a starting broker waits for the previous owner to release a VPN.");
    public static final Key OWNER_SILENCE = new Key(
            "reprise.engine.ownerSilence",
            "s",
            1,
            600,
            10,
            "How long an owner may be unresponsive before another broker can take over.");
    public static final Key ANSWER_TIMEOUT = new Key(
            "reprise.engine.answerTimeout",
            "ms",
            1_000,
            600_000,
            15_000,
            "Timeout for a database statement, after which its connection is discarded.");
    public static final Key IDLE_TRANSACTION = new Key(
            "reprise.engine.idleTransaction",
            "s",
            1,
            600,
            5,
            "How long a write transaction may be idle before the database rolls it back.");

    public static final TextKey DEFINITIONS_FILE = new TextKey(
            "reprise.engine.definitionsFile",
            List.of(),
            "",
            "Definitions file (docs/definitions.md) to apply whenever a VPN that it names starts. Missing"
                    + " VPNs are created. Empty for none.");
    public static final TextKey DEFINITIONS_CONFLICT = new TextKey(
            "reprise.engine.definitionsConflict",
            Arrays.stream(OnConflict.values()).map(OnConflict::word).toList(),
            OnConflict.KEEP.word(),
            "How to handle an existing object that differs from the definitions file: keep it, replace "
                    + "it, or fail and apply nothing.");

    /** Those that are texts, in the order of the documents. */
    public static final List<TextKey> TEXTS = List.of(DEFINITIONS_FILE, DEFINITIONS_CONFLICT);

    /** Those that are numbers, in the order of the documents. */
    public static final List<Key> ALL = List.of(
            PUBLISH_TIMEOUT,
            INTAKE_SIZE,
            PROMOTION_SIZE,
            CACHE_SIZE,
            CHECKPOINT_INTERVAL,
            DUTY_INTERVAL,
            LEAST_MARK_AGE,
            FORCED_MARK_AGE,
            REPLAY_LOG_WAIT,
            SNAPSHOT_FLUSH_INTERVAL,
            LIVE_OWNER_WAIT,
            OWNER_SILENCE,
            ANSWER_TIMEOUT,
            IDLE_TRANSACTION);

    private EngineKeys() {}
}
