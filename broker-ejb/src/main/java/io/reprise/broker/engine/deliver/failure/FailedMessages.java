package io.reprise.broker.engine.deliver.failure;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * The latest 1,000 messages that one bean has failed and that are still on the endpoint. A message is <em>overtaken</em> when a delivery
 * that began after the failed one succeeds. If it then fails again, it is probably poison. Delivery tokens give the order of events. Guarded by
 * the {@code DispatchMonitor}.
 */
public final class FailedMessages {
    private static final int MAX_MESSAGES = 1_000;

    /** In the order of their latest failures. */
    private final Map<Long, Failed> byMsgId = new LinkedHashMap<>(0);

    private long latestSuccessToken;

    /** @param token that of its first failed delivery since it was last overtaken */
    private record Failed(long token, int timesOvertaken) {}

    /** Records a failure, and returns how often the message has been overtaken and has failed again. */
    public int failed(long msgId, long deliveryToken) {
        Failed failed = byMsgId.remove(msgId);
        if (failed == null) {
            failed = new Failed(deliveryToken, 0);
        } else if (latestSuccessToken > failed.token()) {
            failed = new Failed(deliveryToken, failed.timesOvertaken() + 1);
        }
        byMsgId.put(msgId, failed);
        if (byMsgId.size() > MAX_MESSAGES) {
            forget(byMsgId.keySet().iterator().next());
        }
        return failed.timesOvertaken();
    }

    public void succeeded(long deliveryToken) {
        latestSuccessToken = Math.max(latestSuccessToken, deliveryToken);
    }

    /** Whether several messages have failed and were never overtaken. */
    public boolean suggestOutage() {
        return byMsgId.values().stream()
                        .filter(failed -> failed.timesOvertaken() == 0 && failed.token() > latestSuccessToken)
                        .count()
                > 1;
    }

    /** Returns the candidate whose latest failure is the oldest. There must be a candidate. */
    public long leastRecentOf(Set<Long> candidates) {
        return byMsgId.keySet().stream()
                .filter(candidates::contains)
                .findFirst()
                .orElseGet(candidates.iterator()::next);
    }

    /** Returns the message that failed last; 0 if there is none. */
    public long latest() {
        return byMsgId.keySet().stream().reduce(0L, (earlier, later) -> later);
    }

    public boolean contains(long msgId) {
        return byMsgId.containsKey(msgId);
    }

    public boolean isEmpty() {
        return byMsgId.isEmpty();
    }

    public void forget(long msgId) {
        byMsgId.remove(msgId);
    }

    public void clear() {
        byMsgId.clear();
    }
}
