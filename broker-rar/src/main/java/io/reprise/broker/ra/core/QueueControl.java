package io.reprise.broker.ra.core;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.EndpointStatistics;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.management.MessageMatches;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.management.WaitReason;
import io.reprise.broker.model.search.MessageSearch;
import io.reprise.broker.model.spi.artemis.CoreFilter;
import io.reprise.broker.model.vpn.Caller;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The management operations on one queue or durable subscription. The engine checks the caller's permission for each. They block. */
record QueueControl(CoreConnection connection, Caller caller, EndpointView endpoint) {
    private static final int PAGE_SIZE = 1_000;

    @Nullable
    Object invoke(ManagementRequest request) {
        return switch (request.signature()) {
            case "getMessageCount/0" -> count("");
            case "countMessages/0", "countMessages/1" -> count(selector(request));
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
            case "removeAllMessages/0", "removeMessages/1" -> remove(selector(request));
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

    private static String selector(ManagementRequest request) {
        return CoreFilter.toSelector(request.text(0));
    }

    private long count(String selector) {
        if (selector.isEmpty()) {
            return statistics().totalMsgCount();
        }
        long newest = statistics().newestMsgId();
        long count = 0;
        for (long last = 0; last < newest; ) {
            MessageMatches page =
                    messages().search(new MessageSearch(selector, last, PAGE_SIZE, MessageSearch.DEFAULT_TIME_LIMIT));
            count += page.messages().size();
            last = page.progress().atEnd() ? newest : page.progress().lastMsgId();
        }
        return count;
    }

    private long remove(String selector) {
        long removed = messages().delete(selector);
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

    private EndpointMessages messages() {
        return connection.wire.context().broker().redelivery().messages(caller, endpoint.kind(), endpoint.name());
    }
}
