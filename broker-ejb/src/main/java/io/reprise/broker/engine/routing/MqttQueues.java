package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.commit.AdmissionCheck.Rejection;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.VpnDispatch;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.room.Room;
import io.reprise.broker.engine.state.SessionTable;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.error.ErrorCode;

/**
 * Decides when the MQTT sessions of a queue end instead of failing a send, so that a dead device does not stop its publishers [ADR 26]. Used only
 * by the committer thread.
 */
record MqttQueues(SessionTable sessions, VpnDispatch dispatch, Room room) {
    /** Returns whether the queue has missed a message. It takes no later one, because its client must not read past the gap. */
    boolean hasEnded(EndpointConfig endpoint) {
        return EndpointName.isMqtt(endpoint.name()) && sessions.exists(endpoint.name());
    }

    static Rejection refusalAfterEnd(EndpointConfig queue) {
        return new Rejection(
                ErrorCode.QUEUE_QUOTA_EXCEEDED,
                /* toSender= */ true,
                queue.label() + " refused: its MQTT session has ended",
                /* keepsRoom= */ false);
    }

    /** An end deletes confirmed messages. It therefore spares a group that is being consumed, and a queue whose room another endpoint has taken. */
    boolean endsFor(EndpointConfig endpoint, Rejection refusal) {
        return EndpointName.isMqtt(endpoint.name())
                && (EndpointName.isMqttSession(endpoint.name()) || !hasConsumer(endpoint))
                && (refusal.code() != ErrorCode.VPN_QUOTA_EXCEEDED || room.takesTheMost(endpoint.id()));
    }

    private boolean hasConsumer(EndpointConfig endpoint) {
        EndpointDispatch queue = dispatch.endpoint(endpoint.id());
        return queue != null && queue.metrics().flows() > 0;
    }
}
