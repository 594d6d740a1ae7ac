package io.reprise.broker.engine.store;

import io.reprise.broker.model.format.FormatLevel;

/** The format level of an in-memory database. All brokers see a change at once. Thread-safe. */
public final class InMemoryLevelTable implements LevelTable {

    private volatile FormatLevel level = FormatLevel.LATEST;
    private volatile boolean excluded;
    private volatile Runnable afterExclusion = () -> {};

    public void set(FormatLevel stored) {
        level = stored;
    }

    /** Runs an action between the two steps of finalizing. */
    public void afterExclusion(Runnable action) {
        afterExclusion = action;
    }

    @Override
    public FormatLevel level() {
        return level;
    }

    @Override
    public UpgradePolicy policy() {
        return UpgradePolicy.HOLD;
    }

    @Override
    public FormatLevel refresh() {
        return level;
    }

    @Override
    public boolean excludesOlderBrokers() {
        return excluded;
    }

    @Override
    public void excludeOlderBrokers() {
        if (!excluded) {
            afterExclusion.run();
            excluded = true;
        }
    }

    @Override
    public void raise() {
        level = FormatLevel.LATEST;
    }
}
