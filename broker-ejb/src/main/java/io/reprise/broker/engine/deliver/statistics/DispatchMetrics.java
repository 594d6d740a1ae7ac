package io.reprise.broker.engine.deliver.statistics;

/**
 * An endpoint's delivery metrics at one moment.
 *
 * @param buffered messages that are prefetched and not yet passed to the application
 * @param inFlight unsettled messages that the application has, or that are being read
 * @param inDoubt messages acknowledged in prepared XA branches
 * @param held messages that are corrupt or cannot be dead-lettered
 * @param delayed messages that wait for their delivery time
 * @param flows the number of bound flows
 * @param activeFlows the number of flows that receive messages
 * @param counters the totals since the broker started
 */
public record DispatchMetrics(
        int buffered,
        int inFlight,
        int inDoubt,
        int held,
        int delayed,
        int flows,
        int activeFlows,
        DispatchCounters counters) {
    /** Returns how many of the endpoint's messages wait only for a consumer. */
    public long waiting(long messages) {
        return Math.max(0, messages - inFlight - inDoubt - held - delayed);
    }
}
