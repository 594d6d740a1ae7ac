package io.reprise.broker.model.compat;

import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import java.util.Optional;

/**
 * Implements the {@link Flow} API of earlier versions on top of {@link ConsumerFlow}.
 *
 * @deprecated kept for applications built against earlier versions
 */
@Deprecated
public record FlowAdapter(ConsumerFlow flow) implements Flow {

    @Override
    public DeliverySession openSession() {
        return new SessionAdapter(flow.openSession());
    }

    @Override
    public Optional<FlowEnd> end() {
        return flow.end();
    }

    @Override
    public String endReason() {
        return end().map(FlowEnd::reason).orElse("");
    }

    @Override
    public boolean isActive() {
        return flow.isActive();
    }

    @Override
    public Optional<ReplayRange> startReplay(String replayId, ReplayRequest request) {
        return flow.startReplay(replayId, request);
    }

    @Override
    public void close() {
        flow.close();
    }
}
