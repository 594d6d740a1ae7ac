package io.reprise.broker.engine.state;

/**
 * The size of a VPN's log entries and uploads.
 *
 * @param neededBytes what compaction would leave, as of each entry's last measurement
 * @param appendedBytes a running total of new entries, for this ownership epoch
 */
public record StorageFigures(long storedBytes, long neededBytes, long appendedBytes) {}
