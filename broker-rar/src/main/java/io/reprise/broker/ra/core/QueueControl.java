package io.reprise.broker.ra.core;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.EndpointStatistics;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.management.WaitReason;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.artemis.QueueMessages;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The management operations on one queue or durable subscription. The engine checks the caller's permission for each. They block. */
record QueueControl(CoreConnection connection, Caller caller, EndpointView endpoint) {
    @Nullable
    Object invoke(ManagementRequest request) {
        return switch (request.signature()) {
            case "getMessageCount/0" -> messages().count("");
            case "countMessages/0", "countMessages/1" -> messages().count(request.text(0));
            case "getConsumerCount/0" -> statistics().bindCount();
            case "getScheduledCount/0" -> statistics().delayedMsgCount();
            case "getDeliveringCount/0" -> {
                EndpointStatistics now = statistics();
                yield now.inFlightMsgCount() + now.bufferedMsgCount();
            }
            case "getPaused/0" -> isPaused();
            case "pause/0", "pause/1", "resume/0" -> {
                setPaused(request.operation().equals("pause"));
                yield null;
            }
            case "removeAllMessages/0", "removeMessages/1" -> remove(request.text(0));
            default -> throw request.unsupported();
        };
    }

    void destroy(boolean removeConsumers) {
        if (!removeConsumers && statistics().bindCount() > 0) {
            throw new BrokerException(ErrorCode.NOT_ALLOWED, "'" + endpoint.name() + "' has consumers");
        }
        endpoints().deleteEndpoint(endpoint.kind(), endpoint.name());
        log("deleted");
    }

    private long remove(String filter) {
        long removed = messages().remove(filter);
        log("removed " + removed + " messages from");
        return removed;
    }

    private void setPaused(boolean paused) {
        connection
                .wire
                .context()
                .broker()
                .administration(caller.vpnName())
                .setPaused(caller, endpoint.kind(), endpoint.name(), paused);
        log(paused ? "paused" : "resumed");
    }

    private void log(String action) {
        connection.wire.log(
                System.Logger.Level.INFO, action + " '" + endpoint.name() + "' through the management address");
    }

    private boolean isPaused() {
        Set<WaitReason> reasons =
                endpoints().endpointHealth(endpoint.kind(), endpoint.name()).waitReasons();
        return reasons.contains(WaitReason.EGRESS_DISABLED) || reasons.contains(WaitReason.RESTORE_POINT);
    }

    private EndpointStatistics statistics() {
        return endpoints().endpointStatistics(endpoint.kind(), endpoint.name());
    }

    private VpnEndpoints endpoints() {
        return connection.wire.context().broker().routing().endpoints(caller);
    }

    private QueueMessages messages() {
        return new QueueMessages(connection.wire.context().broker(), caller, endpoint.kind(), endpoint.name());
    }
}
