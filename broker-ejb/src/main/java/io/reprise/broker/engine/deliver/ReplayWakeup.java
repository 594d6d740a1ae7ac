package io.reprise.broker.engine.deliver;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;

/**
 * Lets delivery wake the tasks that add replayed messages to endpoints (feeders), and records stalled replays. The
 * listener is set once, before clients are served; earlier wake-ups are ignored. Thread-safe.
 */
public final class ReplayWakeup {
    private volatile LongConsumer listener = endpointId -> {};
    private final Map<Long, Stall> stalls = new ConcurrentHashMap<>();

    private final Set<Long> demanded = ConcurrentHashMap.newKeySet();

    private record Stall(String reason, long alarmMillis) {}

    /**
     * Sets the listener that is called when an endpoint's replay may continue or has changed. It runs on any thread,
     * including the commit thread, so it must only schedule work.
     */
    public void setListener(LongConsumer newListener) {
        listener = newListener;
    }

    void wake(long endpointId) {
        listener.accept(endpointId);
    }

    /** Wakes a replay for a consumer, which may be gone again before the feeder looks. */
    void demand(long endpointId) {
        demanded.add(endpointId);
        wake(endpointId);
    }

    /** Returns whether a consumer has wanted a message since the last call. */
    public boolean takeDemand(long endpointId) {
        return demanded.remove(endpointId);
    }

    /** Records why a replay cannot advance. It is reported from {@code alarmMillis} on. */
    public void stalled(long endpointId, String reason, long alarmMillis) {
        stalls.put(endpointId, new Stall(reason, alarmMillis));
    }

    public void advanced(long endpointId) {
        stalls.remove(endpointId);
    }

    public void forgetAllExcept(Set<Long> endpointIds) {
        demanded.retainAll(endpointIds);
        stalls.keySet().retainAll(endpointIds);
    }

    /** Returns why an endpoint's replay has not advanced for too long. */
    public Optional<String> stall(long endpointId, long nowMillis) {
        return Optional.ofNullable(stalls.get(endpointId))
                .filter(stall -> nowMillis >= stall.alarmMillis())
                .map(Stall::reason);
    }
}
