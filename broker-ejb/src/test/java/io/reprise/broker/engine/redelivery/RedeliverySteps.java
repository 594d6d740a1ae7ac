package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.model.publish.PendingOutcome;
import java.util.List;

/** Queues single operations, for tests that need the outcome of exactly one commit. */
public final class RedeliverySteps {
    private RedeliverySteps() {}

    public static PendingOutcome retry(VpnCore core, EndpointDispatch source, List<DeadMessage> messages) {
        return core.offer(new RetryOperation(source, messages, core));
    }

    public static PendingOutcome releaseDelayed(VpnCore core, EndpointDispatch endpoint, List<Long> msgIds) {
        return MessageActions.endDelays(core, endpoint, msgIds);
    }
}
