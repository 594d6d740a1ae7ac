package io.reprise.broker.engine.endpoint;

import io.reprise.broker.model.spi.transfer.EndpointKey;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The queues on which endpoints' new messages wait for older ones from another broker (docs/design/DRAIN.md). Thread-safe. */
public final class StagingQueues {
    private final Map<String, EndpointConfig> byName = new ConcurrentHashMap<>();

    /** Endpoint ids by the id of their staging queue. Not stored: after a restart a hold applies in full until it is released again. */
    private final Map<Long, Long> releasing = new ConcurrentHashMap<>();

    /** Returns null if the endpoint has none. */
    public @Nullable EndpointConfig of(EndpointConfig endpoint) {
        return byName.isEmpty() ? null : byName.get(new EndpointKey(endpoint.kind(), endpoint.name()).stagingQueue());
    }

    /** From now on, the queue takes new messages only while it still has earlier ones. */
    public void beginRelease(EndpointConfig staging, EndpointConfig endpoint) {
        releasing.put(staging.id(), endpoint.id());
    }

    public boolean isEmpty() {
        return byName.isEmpty();
    }

    /** Returns the id of the endpoint to which a queue is being released, or null. */
    public @Nullable Long releasedTo(long stagingId) {
        return releasing.get(stagingId);
    }

    void put(EndpointConfig endpoint) {
        if (endpoint.isStagingQueue()) {
            byName.put(endpoint.name(), endpoint);
        }
    }

    void remove(EndpointConfig endpoint) {
        if (endpoint.isStagingQueue()) {
            byName.remove(endpoint.name());
            releasing.remove(endpoint.id());
        }
    }
}
