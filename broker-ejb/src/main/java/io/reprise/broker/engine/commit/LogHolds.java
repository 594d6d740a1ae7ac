package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The positions in the replay log that a recovery or a starting replay still needs [LOG.md L52]. Running replays need no entry here, because
 * their cursors are in the state. There is one for each unfinished recovery and each call in progress. Thread-safe, except where noted.
 */
public final class LogHolds {
    /** Holds whatever the log has. */
    public static final long WHOLE_LOG = 0;

    /** Holds no message. */
    public static final long NOTHING = Long.MAX_VALUE;

    private final Map<String, Long> recoveries = new ConcurrentSkipListMap<>();
    private final AtomicInteger calls = new AtomicInteger();

    /** Holds the messages after an id for an unfinished recovery, in place of its earlier position. */
    public void hold(String recovery, long afterMsgId) {
        recoveries.put(recovery, afterMsgId);
    }

    public void release(String recovery) {
        recoveries.remove(recovery);
    }

    /** Holds the whole log during an action. */
    public <T> T during(Supplier<T> action) {
        calls.incrementAndGet();
        try {
            return action.get();
        } finally {
            calls.decrementAndGet();
        }
    }

    /** Returns the id through which trimming takes nothing that is needed. Runs on the committer thread. */
    public long unneededThroughMsgId(VpnState state) {
        return calls.get() > 0 ? WHOLE_LOG : lowest(state, false);
    }

    /** Refuses a change that would trim a message which a recovery needs. Runs on the committer thread. */
    public Optional<Rejected> refusalOfTrim(String change, VpnState state, LongSupplier throughMsgId) {
        return refusal(change + ", because that removes messages needed by ")
                .filter(refusal -> lowest(state, true) < throughMsgId.getAsLong());
    }

    /** Refuses the log's deletion during a recovery, which can neither redo nor be repeated without it. */
    public Optional<Rejected> refusalOfDeletion(String logLabel) {
        return refusal("delete " + logLabel + " during ");
    }

    private Optional<Rejected> refusal(String text) {
        return Optional.of(String.join(" or ", recoveries.keySet()))
                .filter(labels -> !labels.isEmpty())
                .map(labels -> new Rejected(
                        ErrorCode.NOT_ALLOWED, "Cannot " + text + labels + ". Finish or cancel that first"));
    }

    private long lowest(VpnState state, boolean onlyRecoveries) {
        long lowest = NOTHING;
        for (long afterMsgId : recoveries.values()) {
            lowest = Math.min(lowest, afterMsgId);
        }
        for (EndpointState endpoint : state.endpointsReadingLog()) {
            if ((!onlyRecoveries || endpoint.replay().scope().isRecovery())
                    && !endpoint.replay().isOvertakenBy(state.log().trimmedThroughMsgId())) {
                lowest = Math.min(lowest, endpoint.replay().cursorMsgId());
            }
        }
        return lowest;
    }
}
