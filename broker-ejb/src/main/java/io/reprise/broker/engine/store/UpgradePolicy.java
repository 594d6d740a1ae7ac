package io.reprise.broker.engine.store;

/** Whether a starting broker raises the format level of its database. */
public enum UpgradePolicy {
    /** It does, as soon as no other broker serves the database. For a single server. */
    AUTOMATIC,
    /** It does only if the database is empty, or too old for a rolling upgrade. For a cluster node. */
    ROLLING,
    /** It never does. An empty or older database gets the oldest level. */
    HOLD
}
