package io.reprise.broker.ra.fake;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Records the replay requests of an endpoint's consumers and injects refusals. Thread-safe. */
public final class ObservedReplays {
    private final Map<String, ReplayRequest> accepted = new HashMap<>();
    private final List<String> requests = new ArrayList<>();
    private @Nullable ErrorCode refusal;
    private boolean anyStart;

    /**
     * Ignores the requested start and replays from the beginning, so that a test can request a start that is not in the
     * log.
     */
    public synchronized void acceptAnyStart() {
        anyStart = true;
    }

    /** Rejects all further requests, including those with an id that was already accepted. */
    public synchronized void refuse(ErrorCode code) {
        refusal = code;
    }

    public synchronized void stopRefusing() {
        refusal = null;
    }

    /** Returns the request that was accepted for a replay id, or null. */
    public synchronized @Nullable ReplayRequest acceptedRequest(String replayId) {
        return accepted.get(replayId);
    }

    public synchronized int acceptedCount() {
        return accepted.size();
    }

    /** Returns each request in order, as its replay id and the endpoint's session count at that time. */
    public synchronized List<String> requests() {
        return List.copyOf(requests);
    }

    synchronized Optional<ReplayRange> start(
            ConsumerFlow flow, String replayId, ReplayRequest request, int openSessions) {
        requests.add(replayId + " with " + openSessions + " sessions");
        if (refusal != null) {
            throw new BrokerException(refusal, "refused by a test");
        }
        Optional<ReplayRange> range =
                flow.startReplay(replayId, anyStart ? ReplayRequest.from(new ReplayStart.Beginning()) : request);
        if (range.isPresent() && accepted.put(replayId, request) != null) {
            throw new AssertionError("Replay '" + replayId + "' was started twice");
        }
        return range;
    }
}
