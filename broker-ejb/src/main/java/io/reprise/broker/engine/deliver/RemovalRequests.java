package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.state.RemovalRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The messages in flight that an administrator wants to remove. Each is reserved in the same step that returns it to the endpoint, so
 * that no session can take it again. Guarded by the {@link DispatchMonitor}.
 */
final class RemovalRequests {
    /** Every change to the endpoint checks all requests, so there must be few. */
    static final int MAX_REQUESTS = 256;

    private final Map<Long, RemovalRequest> byMsgId = new HashMap<>(0);

    /** Replaces any earlier request for the message. Returns false if there are too many. */
    boolean add(long msgId, RemovalRequest request) {
        if (byMsgId.size() >= MAX_REQUESTS && !byMsgId.containsKey(msgId)) {
            return false;
        }
        RemovalRequest earlier = byMsgId.put(msgId, request);
        if (earlier != null) {
            earlier.onCancelled("a later action replaced it");
        }
        return true;
    }

    @Nullable
    RemovalRequest of(long msgId) {
        return byMsgId.get(msgId);
    }

    /** Reserves the messages that are no longer in flight, and returns their requests. */
    List<RemovalRequest> reserveReturned(MessageStateTable messages) {
        if (byMsgId.isEmpty()) {
            return List.of();
        }
        List<RemovalRequest> reserved = new ArrayList<>(0);
        byMsgId.entrySet()
                .removeIf(request -> messages.reserveReturned(request.getKey()) && reserved.add(request.getValue()));
        return reserved;
    }

    void removed(long msgId) {
        RemovalRequest request = byMsgId.isEmpty() ? null : byMsgId.remove(msgId);
        if (request != null) {
            request.onGone();
        }
    }

    void cancelAll(String reason) {
        byMsgId.values().forEach(request -> request.onCancelled(reason));
        byMsgId.clear();
    }
}
