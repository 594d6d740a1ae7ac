package io.reprise.broker.model.management;

import java.util.Map;

/**
 * The result of retrying dead messages.
 *
 * @param retried the number moved back to their source endpoints
 * @param stayed the number left on the dead message queue, by reason; zero counts are omitted
 */
public record RetryResult(long retried, Map<RetryObstacle, Long> stayed) {
    public RetryResult {
        stayed = Map.copyOf(stayed);
    }

    public long stayedMsgs() {
        return stayed.values().stream().mapToLong(Long::longValue).sum();
    }
}
