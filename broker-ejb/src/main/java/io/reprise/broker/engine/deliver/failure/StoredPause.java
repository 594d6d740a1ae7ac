package io.reprise.broker.engine.deliver.failure;

/**
 * The part of a bean's pause that survives a restart.
 *
 * @param outage whether the bean has reported an outage, and not only failed several times
 */
public record StoredPause(String cause, boolean outage, long sinceMillis) {}
