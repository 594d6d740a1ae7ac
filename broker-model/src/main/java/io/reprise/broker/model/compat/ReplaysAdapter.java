package io.reprise.broker.model.compat;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.replay.ReplayPreview;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.ReplayStatus;
import io.reprise.broker.model.replay.Replays;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Replay;
import java.util.Map;

/** Presents the Replay singleton as the replays of one VPN. */
@Deprecated
record ReplaysAdapter(Replay replay, Caller caller) implements Replays {
    @Override
    public ReplayRange start(EndpointKind kind, String endpointName, ReplayRequest request) {
        return replay.start(caller, kind, endpointName, request);
    }

    @Override
    public ReplayPreview preview(EndpointKind kind, String endpointName, ReplayRequest request) {
        return replay.preview(caller, kind, endpointName, request);
    }

    @Override
    public void cancel(EndpointKind kind, String endpointName) {
        replay.cancel(caller, kind, endpointName);
    }

    @Override
    public ReplayStatus status(EndpointKind kind, String endpointName) {
        return replay.status(caller, kind, endpointName);
    }

    @Override
    public Map<ReplayState, Integer> counts() {
        return replay.counts(caller);
    }

    @Override
    public ReplicationGroupMsgId copy(ReplicationGroupMsgId id, EndpointKind kind, String endpointName) {
        return replay.copy(caller, id, kind, endpointName);
    }
}
