package io.reprise.broker.model.compat;

import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import java.util.Optional;

/**
 * An application's own {@link Flow} as a flow of the consumer SPI.
 *
 * @deprecated kept for applications built against earlier versions
 */
@Deprecated
record ApplicationFlow(Flow flow) implements ConsumerFlow {

    @Override
    public ConsumerSession openSession() {
        return ApplicationSession.of(flow.openSession());
    }

    @Override
    public Optional<FlowEnd> end() {
        return flow.end();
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
