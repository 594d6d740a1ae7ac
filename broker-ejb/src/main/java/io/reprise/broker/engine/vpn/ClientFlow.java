package io.reprise.broker.engine.vpn;

import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.delivery.ForwardingFlow;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import java.util.Optional;

/**
 * A client's flow: what it asks for by it is refused once it may not consume any more, also before {@link AccessWatch} has ended it
 * [spec 5.4]. Thread-safe.
 */
final class ClientFlow extends ForwardingFlow {
    private final Runnable check;

    /** @param check throws if the client may not be bound any more */
    ClientFlow(Flow flow, Runnable check) {
        super(flow);
        this.check = check;
    }

    @Override
    public DeliverySession openSession() {
        if (endReason().isEmpty()) {
            check.run();
        }
        return super.openSession();
    }

    @Override
    public Optional<ReplayRange> startReplay(String replayId, ReplayRequest request) {
        check.run();
        return super.startReplay(replayId, request);
    }
}
