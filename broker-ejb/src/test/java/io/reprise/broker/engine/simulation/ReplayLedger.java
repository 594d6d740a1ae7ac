package io.reprise.broker.engine.simulation;

import java.util.ArrayList;
import java.util.List;

/**
 * The expected state of a running replay. The ledger expects its copies from the start, regardless of when the broker
 * adds them to the endpoint.
 */
final class ReplayLedger {
    final List<ExpectedCopy> setAside;
    final int ratePerSecond;

    /** Whether the broker still holds live messages back. */
    boolean holdsBack = true;

    /** Whether the log was trimmed since the start, which may fail the replay. */
    boolean trimmed;

    private ReplayLedger(List<ExpectedCopy> setAside, int ratePerSecond) {
        this.setAside = new ArrayList<>(setAside);
        this.ratePerSecond = ratePerSecond;
    }

    static void start(EndpointLedger endpoint, List<ConfirmedMessage> range, int ratePerSecond) {
        if (endpoint.replay != null) {
            fail(endpoint);
        }
        endpoint.copies.forEach(ExpectedCopy::voidDelivery);
        endpoint.replay = new ReplayLedger(endpoint.copies, ratePerSecond);
        endpoint.copies.clear();
        range.stream()
                .filter(sent -> endpoint.matches(sent.send()) && !endpoint.ledger.withdrawn.contains(sent))
                .forEach(sent -> endpoint.copies.add(ExpectedCopy.replayed(endpoint, sent)));
    }

    /** Removes the replayed copies and restores the old backlog. */
    static void fail(EndpointLedger endpoint) {
        endpoint.copies.stream().filter(copy -> copy.replayed).toList().forEach(endpoint::discard);
        endpoint.copies.forEach(ExpectedCopy::voidDelivery);
        endpoint.copies.addAll(0, endpoint.replay.setAside);
        endpoint.replay = null;
    }

    static void complete(EndpointLedger endpoint) {
        List.copyOf(endpoint.replay.setAside).forEach(endpoint::discard);
        endpoint.replay = null;
    }
}
