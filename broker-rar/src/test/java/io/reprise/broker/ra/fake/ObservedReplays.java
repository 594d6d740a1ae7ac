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
    private final Map<String, ReplayRequest> granted = new HashMap<>();
    private final List<String> asked = new ArrayList<>();
    private @Nullable ErrorCode refusal;
    private boolean anyStart;

    /** Replays from the beginning whatever the request says, so that a test can name a start that the log does not hold. */
    public synchronized void acceptAnyStart() {
        anyStart = true;
    }

    /** Refuses what is asked for from now on, also by names that were granted. */
    public synchronized void refuse(ErrorCode code) {
        refusal = code;
    }

    public synchronized void refuseNoMore() {
        refusal = null;
    }

    /** What was granted to a name. */
    public synchronized @Nullable ReplayRequest granted(String replayId) {
        return granted.get(replayId);
    }

    public synchronized int grantedCount() {
        return granted.size();
    }

    /** Each request, in order: its name, and how many sessions the endpoint had then. */
    public synchronized List<String> asked() {
        return List.copyOf(asked);
    }

    synchronized Optional<ReplayRange> start(
            ConsumerFlow flow, String replayId, ReplayRequest request, int openSessions) {
        asked.add(replayId + " with " + openSessions + " sessions");
        if (refusal != null) {
            throw new BrokerException(refusal, "refused by a test");
        }
        Optional<ReplayRange> range =
                flow.startReplay(replayId, anyStart ? ReplayRequest.from(new ReplayStart.Beginning()) : request);
        if (range.isPresent() && granted.put(replayId, request) != null) {
            throw new AssertionError("Replay '" + replayId + "' was started twice");
        }
        return range;
    }
}
