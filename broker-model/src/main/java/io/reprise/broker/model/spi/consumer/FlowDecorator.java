package io.reprise.broker.model.spi.consumer;

import io.reprise.broker.model.delivery.FlowEnd;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import java.util.Optional;

/** Forwards every call to another flow. */
public abstract class FlowDecorator implements ConsumerFlow {

    private final ConsumerFlow flow;

    protected FlowDecorator(ConsumerFlow flow) {
        this.flow = flow;
    }

    /** Returns the flow that all decorators forward to. */
    public static ConsumerFlow unwrap(ConsumerFlow flow) {
        return flow instanceof FlowDecorator decorator ? unwrap(decorator.flow) : flow;
    }

    @Override
    public ConsumerSession openSession() {
        return flow.openSession();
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
