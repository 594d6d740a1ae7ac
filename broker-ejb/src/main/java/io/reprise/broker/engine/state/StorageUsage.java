package io.reprise.broker.engine.state;

/**
 * The size of a VPN's log entries and uploads.
 *
 * @param neededBytes the size that compaction would leave, as of each entry's last measurement
 * @param appendedBytes the running total of new entries in this ownership epoch
 */
public record StorageUsage(long storedBytes, long neededBytes, long appendedBytes) {}
