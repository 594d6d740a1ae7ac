package io.reprise.broker.engine.deliver;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;

/**
 * From delivery to what keeps replays going. What is there to be told is said once, before anyone is served; until then nobody is.
 * Thread-safe.
 */
public final class ReplayLink {
    private volatile LongConsumer steps = endpointId -> {};
    private final Map<Long, Stall> stalls = new ConcurrentHashMap<>();

    private record Stall(String reason, long alarmMillis) {}

    /** Says who is told that an endpoint's replay may go on, or has changed: on any thread, the committer's too, so it only hands over. */
    public void onStep(LongConsumer told) {
        steps = told;
    }

    void step(long endpointId) {
        steps.accept(endpointId);
    }

    /** Records why a replay cannot advance. It is reported from {@code alarmMillis} on. */
    public void stalled(long endpointId, String reason, long alarmMillis) {
        stalls.put(endpointId, new Stall(reason, alarmMillis));
    }

    /** Records that a replay is not stalled. */
    public void advanced(long endpointId) {
        stalls.remove(endpointId);
    }

    public void forgetStallsExcept(Set<Long> endpointIds) {
        stalls.keySet().retainAll(endpointIds);
    }

    /** Returns why an endpoint's replay has not advanced for too long. */
    public Optional<String> stall(long endpointId, long nowMillis) {
        return Optional.ofNullable(stalls.get(endpointId))
                .filter(stall -> nowMillis >= stall.alarmMillis())
                .map(Stall::reason);
    }
}
