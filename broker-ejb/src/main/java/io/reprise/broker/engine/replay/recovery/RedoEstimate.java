package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.redo.EndpointRedo;
import io.reprise.broker.model.management.FlowView;
import io.reprise.broker.model.replay.RecoveryOptions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Estimates how long a redo takes, from the recent transactions of its consumers. The restore and the application's restart are not included. */
record RedoEstimate(VpnCore core, RecoveryOptions options) {

    /** Returns nothing if an endpoint with work to redo has not been timed. */
    Optional<Duration> of(List<RecoveryPlanner.Part> parts) {
        long workMillis = 0;
        long rateMillis = 0;
        for (RecoveryPlanner.Part part : parts) {
            EndpointDispatch endpoint = core.dispatchOf(part.endpoint());
            Optional<Duration> each = EndpointRedo.of(endpoint).times().perMessage(options.batchSize());
            if (each.isEmpty() && part.toRedo() > 0) {
                return Optional.empty();
            }
            long millis = each.orElse(Duration.ZERO).multipliedBy(part.toRedo()).toMillis();
            workMillis = options.parallel() ? Math.max(workMillis, millis / sessions(endpoint)) : workMillis + millis;
            if (options.ratePerSecond() > 0) {
                rateMillis = Math.max(rateMillis, 1_000 * part.toRedo() / options.ratePerSecond());
            }
        }
        return Optional.of(Duration.ofMillis(Math.max(workMillis, rateMillis)));
    }

    private static int sessions(EndpointDispatch endpoint) {
        return Math.max(
                1, endpoint.flows().stream().mapToInt(FlowView::sessions).sum());
    }
}
