package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The positions in the replay log that a recovery or a starting replay still needs [LOG.md L52]. Running replays need no entry here, because
 * their cursors are in the state. There is one for each unfinished recovery and each call in progress. Thread-safe, except where noted.
 */
public final class LogHolds {
    /** Holds whatever the log has. */
    public static final long WHOLE_LOG = 0;

    private final Map<Object, Long> afterMsgIds = new ConcurrentHashMap<>();

    /** Holds the messages after an id, in place of the holder's earlier position. */
    public void hold(Object holder, long afterMsgId) {
        afterMsgIds.put(holder, afterMsgId);
    }

    public void release(Object holder) {
        afterMsgIds.remove(holder);
    }

    /** Holds the whole log during an action. */
    public <T> T during(Supplier<T> action) {
        Object holder = new Object();
        hold(holder, WHOLE_LOG);
        try {
            return action.get();
        } finally {
            release(holder);
        }
    }

    /** Returns the id through which trimming takes nothing that is needed. Runs on the committer thread. */
    public long unneededThroughMsgId(VpnState state) {
        long lowest = Long.MAX_VALUE;
        for (long afterMsgId : afterMsgIds.values()) {
            lowest = Math.min(lowest, afterMsgId);
        }
        for (EndpointState endpoint : state.endpointsReadingLog()) {
            if (!endpoint.replay().isOvertakenBy(state.log().trimmedThroughMsgId())) {
                lowest = Math.min(lowest, endpoint.replay().cursorMsgId());
            }
        }
        return lowest;
    }
}
