package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.CommitListener;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.publish.BranchId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the redelivery delay of a message whose prepared acknowledgement is rolled back. A consumer's overrides are kept
 * in memory while its branch is in doubt; after a restart the endpoint's settings apply. Thread-safe.
 */
public final class RollbackDelays {
    private final Map<BranchId, Map<AckRef, RedeliveryOverride>> overrides = new ConcurrentHashMap<>();
    private final EndpointDirectory directory;

    public RollbackDelays(VpnCore core) {
        directory = core.directory();
    }

    public void prepared(BranchId branch, List<EngineDelivery> deliveries) {
        for (EngineDelivery delivery : deliveries) {
            if (!delivery.redeliveryOverride().equals(RedeliveryOverride.NONE)) {
                overrides
                        .computeIfAbsent(branch, unused -> new HashMap<>())
                        .put(delivery.ref(), delivery.redeliveryOverride());
            }
        }
    }

    /** Returns the time before which the message must not be delivered again, or 0 if it need not wait. */
    public long dueMillis(@Nullable BranchId branch, AckRef ack, int attempts, long nowMillis) {
        EndpointConfig endpoint = directory.byId(ack.endpointId());
        if (endpoint == null) {
            return 0;
        }
        RedeliveryOverride override = branch == null
                ? RedeliveryOverride.NONE
                : overrides.getOrDefault(branch, Map.of()).getOrDefault(ack, RedeliveryOverride.NONE);
        long delayMillis = new ConsumerPolicy(endpoint, override, CommitListener.NONE).backoffMillis(attempts);
        return delayMillis == 0 ? 0 : nowMillis + delayMillis;
    }

    public void decided(BranchId branch) {
        overrides.remove(branch);
    }
}
