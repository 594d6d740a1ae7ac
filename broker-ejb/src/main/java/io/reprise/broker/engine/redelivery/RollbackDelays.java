package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.CommitListener;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.deliver.failure.FailureVerdict;
import io.reprise.broker.engine.endpoint.EndpointConfig;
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
    private final VpnCore core;

    public RollbackDelays(VpnCore core) {
        this.core = core;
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

    /** Asks the message's bean, if it still has the delivery, whether the rollback counts. */
    public FailureVerdict judge(AckRef ack) {
        EndpointDispatch dispatch = core.dispatch().endpoint(ack.endpointId());
        return dispatch == null ? FailureVerdict.COUNTED : dispatch.judgeRollback(ack);
    }

    /** Returns the redelivery delay after a counted rollback. */
    public long backoffMillis(@Nullable BranchId branch, AckRef ack, int attempts) {
        EndpointConfig endpoint = core.directory().byId(ack.endpointId());
        if (endpoint == null) {
            return 0;
        }
        RedeliveryOverride override = branch == null
                ? RedeliveryOverride.NONE
                : overrides.getOrDefault(branch, Map.of()).getOrDefault(ack, RedeliveryOverride.NONE);
        return new ConsumerPolicy(endpoint, override, CommitListener.NONE).backoffMillis(attempts);
    }

    public void decided(BranchId branch) {
        overrides.remove(branch);
    }
}
