package io.reprise.broker.engine.store;

/** Whether a starting broker raises its database to the latest format level. It always raises it to the minimum. */
public enum UpgradePolicy {
    /** It does, as soon as no other broker serves the database. For a single server. */
    AUTOMATIC,
    /** It does only if the database is empty, or below the minimum level. For a cluster node. */
    ROLLING,
    /** It never does. */
    HOLD
}
