package io.reprise.broker.engine.store;

import io.reprise.broker.model.format.FormatLevel;

/** The stored format level [LOG.md L37]. Thread-safe. The methods that use the database throw a {@code BrokerException} if it fails. */
public interface LevelTable {

    /** Returns the highest level read so far. Never blocks. */
    FormatLevel level();

    /** Never blocks. */
    UpgradePolicy policy();

    /** Reads the level again, and returns it. */
    FormatLevel refresh();

    /** Returns whether any broker has completed {@link #excludeOlderBrokers}. */
    boolean excludesOlderBrokers();

    /** Prevents brokers of the previous release from starting and from taking over a VPN. May be repeated. */
    void excludeOlderBrokers();

    /** Runs the remaining migrations, and then stores the latest level. May be repeated. */
    void raise();
}
