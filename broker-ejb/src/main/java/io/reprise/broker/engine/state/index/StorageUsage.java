package io.reprise.broker.engine.state.index;

/**
 * The size of a VPN's log entries (one row per commit) and separately stored bodies.
 *
 * @param neededBytes the size that compaction would leave, as of each entry's last measurement
 * @param appendedBytes the running total of new entries since this server took the VPN over
 */
public record StorageUsage(long storedBytes, long neededBytes, long appendedBytes) {}
