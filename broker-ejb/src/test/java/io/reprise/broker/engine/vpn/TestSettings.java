package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.configuration.EngineSettings;
import java.time.Duration;

/** Builds engine settings for tests, including values outside the configurable ranges. */
public final class TestSettings {
    private final String node;
    private final EngineSettings defaults = EngineSettings.defaults("");
    private Duration publishTimeout = defaults.publishTimeout();
    private int intakeKib = defaults.intakeKib();
    private int promotionKib = defaults.promotionKib();
    private long cacheBytes = defaults.cacheBytes();
    private long maxPublisherIds = defaults.maxPublisherIds();
    private long memoryBytes = defaults.memoryBytes();
    private Duration checkpointInterval = defaults.checkpointInterval();
    private Duration dutyInterval = defaults.dutyInterval();
    private Duration replayLogWait = defaults.replayLogWait();
    private Duration snapshotFlushInterval = defaults.snapshotFlushInterval();
    private Duration leastMarkAge = defaults.leastMarkAge();
    private Duration forcedMarkAge = defaults.forcedMarkAge();

    private TestSettings(String node) {
        this.node = node;
    }

    public static TestSettings defaults(String node) {
        return new TestSettings(node);
    }

    public TestSettings withPublishTimeout(Duration value) {
        publishTimeout = value;
        return this;
    }

    public TestSettings withIntakeKib(int value) {
        intakeKib = value;
        return this;
    }

    public TestSettings withPromotionKib(int value) {
        promotionKib = value;
        return this;
    }

    public TestSettings withCacheBytes(long value) {
        cacheBytes = value;
        return this;
    }

    public TestSettings withCheckpointInterval(Duration value) {
        checkpointInterval = value;
        return this;
    }

    public TestSettings withDutyInterval(Duration value) {
        dutyInterval = value;
        return this;
    }

    public TestSettings withReplayLogWait(Duration value) {
        replayLogWait = value;
        return this;
    }

    public TestSettings withSnapshotFlushInterval(Duration value) {
        snapshotFlushInterval = value;
        return this;
    }

    public TestSettings withMarkAges(Duration least, Duration forced) {
        leastMarkAge = least;
        forcedMarkAge = forced;
        return this;
    }

    public TestSettings withMaxPublisherIds(long value) {
        maxPublisherIds = value;
        return this;
    }

    public TestSettings withMemoryBytes(long value) {
        memoryBytes = value;
        return this;
    }

    public EngineSettings build() {
        return new EngineSettings(
                node,
                publishTimeout,
                intakeKib,
                promotionKib,
                cacheBytes,
                checkpointInterval,
                dutyInterval,
                leastMarkAge,
                forcedMarkAge,
                replayLogWait,
                snapshotFlushInterval,
                maxPublisherIds,
                memoryBytes);
    }
}
