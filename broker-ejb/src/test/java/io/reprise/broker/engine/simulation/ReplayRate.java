package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.delivery.Delivery;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Checks that a replay keeps to its rate, even after its consumers have paused. A replay without a rate must complete
 * when its last copy has left.
 */
final class ReplayRate implements Invariant {
    /** After a pause, this many copies may arrive at once, or one second's worth if that is more. */
    private static final int BURST_MESSAGES = 4;

    /** A selector that skips copies lets them accumulate for other consumers. */
    private final Set<ReplayLedger> selective = new HashSet<>();

    private final Map<ReplayLedger, Deque<Long>> firstDeliveries = new HashMap<>();
    private final Set<ExpectedCopy> delivered = new HashSet<>();

    @Override
    public void checkDelivery(World world, Client client, ExpectedCopy copy, Delivery delivery) {
        ReplayLedger replay = copy.endpoint.replay;
        if (!copy.replayed
                || replay.ratePerSecond == 0
                || selective.contains(replay)
                || copy.sent.send().delayMillis() > 0
                || !delivered.add(copy)) {
            return;
        }
        long nowMillis = world.ledger.nowMillis();
        Deque<Long> times = firstDeliveries.computeIfAbsent(replay, key -> new ArrayDeque<>());
        times.removeIf(millis -> millis <= nowMillis - 1_000);
        times.add(nowMillis);
        Violation.check(
                times.size() <= replay.ratePerSecond + Math.max(BURST_MESSAGES, replay.ratePerSecond),
                "replay rate",
                "%s got %d messages within a second at ratePerSecond=%d",
                client,
                times.size(),
                replay.ratePerSecond);
    }

    @Override
    public void checkIdle(World world) {
        for (EndpointLedger endpoint : world.ledger.endpoints()) {
            if (endpoint.bindings.stream().anyMatch(binding -> binding.request.selection() != Selection.ALL)) {
                selective.add(endpoint.replay);
            }
            Violation.check(
                    endpoint.replay == null
                            || endpoint.replay.ratePerSecond > 0
                            || endpoint.copies.stream().anyMatch(copy -> copy.replayed),
                    "replay not completed",
                    "%s has no replayed message left",
                    endpoint.name);
        }
    }
}
