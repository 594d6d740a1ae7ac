package io.reprise.broker.engine.deliver.statistics;

/**
 * The delivery metrics summed over all endpoints of a VPN.
 *
 * @param counters the totals since this server began serving the VPN, including deleted endpoints
 */
public record DispatchTotals(
        long buffered, long inFlight, long inDoubt, long held, long delayed, DispatchCounters counters) {}
