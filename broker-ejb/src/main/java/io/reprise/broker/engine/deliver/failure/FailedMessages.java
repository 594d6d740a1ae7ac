package io.reprise.broker.engine.deliver.failure;

import io.reprise.broker.engine.collection.PackedTable;
import java.util.Arrays;

/**
 * The messages that one bean has failed, and its latest successes. Suppose that order 7 fails, order 8 succeeds, and order 7 fails again.
 * The success shows that the service was up, so it <em>blames</em> the second failure on the message. It cannot also blame a third one.
 *
 * <p>Delivery tokens give the order in which deliveries began. A success that began before the failed delivery blames nothing, because it
 * may have got past the failing call in time. Has at most one packed row per message on the endpoint. Guarded by the {@code DispatchMonitor}.
 */
public final class FailedMessages {
    private static final int MAX_SUCCESSES = 100;

    private static final int FAILURES = 1;
    private static final int BLAMED = 2;
    private static final int LAST_TOKEN = 3;
    private static final int USED_TOKEN = 4;

    /** Rows of id, failures, blamed failures, the token of the last failure, and the token up to which successes are used up. */
    private final PackedTable byMsgId = new PackedTable(1);

    private final long[] successTokens = new long[MAX_SUCCESSES];
    private int nextSuccess;

    /** The messages that have failed for the first time since the last success. */
    private int newlyFailed;

    private long latestMsgId;

    /** @param number 1 for a message's first failure */
    public record Failure(long number, boolean blamed) {
        public boolean isFirst() {
            return number == 1;
        }
    }

    /** @param mayBlame false to keep the unused successes for a later failure */
    public Failure failed(long msgId, long token, boolean mayBlame) {
        long[] known = byMsgId.get(msgId);
        long[] row = known == null ? new long[] {msgId, 0, 0, token, token} : known;
        long success = known != null && mayBlame ? firstSuccessAfter(row[USED_TOKEN]) : 0;
        if (success != 0) {
            row[USED_TOKEN] = success;
            row[BLAMED]++;
        }
        row[FAILURES]++;
        row[LAST_TOKEN] = token;
        byMsgId.put(row);
        newlyFailed += known == null ? 1 : 0;
        latestMsgId = msgId;
        return new Failure(row[FAILURES], success != 0);
    }

    private long firstSuccessAfter(long token) {
        return Arrays.stream(successTokens)
                .filter(success -> success > token)
                .min()
                .orElse(0);
    }

    public void succeeded(long token) {
        successTokens[nextSuccess] = token;
        nextSuccess = (nextSuccess + 1) % MAX_SUCCESSES;
        newlyFailed = 0;
    }

    /** Whether several messages have begun to fail since the last success, which makes the earlier successes stale. */
    public boolean suggestOutage() {
        return newlyFailed > 1;
    }

    public int failures(long msgId) {
        return (int) column(msgId, FAILURES);
    }

    public long timesBlamed(long msgId) {
        return column(msgId, BLAMED);
    }

    /** Returns the token of the message's last failed delivery; 0 if it is untried. */
    public long lastToken(long msgId) {
        return column(msgId, LAST_TOKEN);
    }

    private long column(long msgId, int column) {
        long[] row = byMsgId.get(msgId);
        return row == null ? 0 : row[column];
    }

    /** Returns the message that failed last, or the oldest if that one is gone; 0 if there is none. */
    public long latest() {
        return lastToken(latestMsgId) == 0 ? oldest() : latestMsgId;
    }

    /** Returns 0 if there is none. */
    public long oldest() {
        long[] row = byMsgId.first();
        return row == null ? 0 : row[0];
    }

    public int size() {
        return byMsgId.size();
    }

    public void forget(long msgId) {
        if (!byMsgId.isEmpty()) {
            byMsgId.remove(msgId);
        }
    }

    public void clear() {
        byMsgId.clear();
    }
}
