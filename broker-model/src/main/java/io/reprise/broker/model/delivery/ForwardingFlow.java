package io.reprise.broker.model.delivery;

import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import java.util.Optional;

/**
 * A base class for decorators, which forwards every call to another flow. As thread-safe as that flow.
 *
 * @deprecated Still works, but gets no new operations. Consume with Jakarta Messaging or another protocol.
 */
@Deprecated
public abstract class ForwardingFlow implements Flow {
    private final Flow flow;

    protected ForwardingFlow(Flow flow) {
        this.flow = flow;
    }

    /** Returns the flow that all wrappers forward to. */
    public static Flow unwrap(Flow flow) {
        return flow instanceof ForwardingFlow wrapper ? unwrap(wrapper.flow) : flow;
    }

    @Override
    public DeliverySession openSession() {
        return flow.openSession();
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
    public String endReason() {
        return flow.endReason();
    }

    @Override
    public Optional<FlowEnd> end() {
        return flow.end();
    }

    @Override
    public void close() {
        flow.close();
    }
}
