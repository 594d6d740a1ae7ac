package io.reprise.broker.engine.deliver.failure;

import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.spi.consumer.DeliveryEnding;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The last exception of each message that recently failed on one endpoint. It is kept in memory only, and becomes
 * durable when the message is dead-lettered. Thread-safe.
 */
public final class RecentFailures {
    private static final int MAX_MESSAGES = 1_000;
    /** About a million characters. */
    private static final int MAX_STORED_BYTES = 3 << 20;

    private static final DeliveryFailure INTERRUPTED =
            new DeliveryFailure("", "A crash or failover of the broker interrupted the delivery");

    private final Map<Long, DeliveryFailure> byMsgId = new LinkedHashMap<>();

    /** Those of them that have not failed since a replay last replaced the backlog. The others' failures may have been uncounted. */
    private final Set<Long> beforeReplay = new HashSet<>();

    /** Those of them whose failure is only a {@link DeliveryEnding} or an interruption. */
    private final Set<Long> endings = new HashSet<>();

    /** A session that closes ends all its deliveries alike, so they share this object. */
    private @Nullable DeliveryFailure lastEnding;

    private int storedBytes;

    public synchronized void record(long msgId, DeliveryFailure failure) {
        forget(msgId);
        byMsgId.put(msgId, failure);
        storedBytes += failure.maxStoredBytes();
        while (byMsgId.size() > MAX_MESSAGES || storedBytes > MAX_STORED_BYTES) {
            forget(byMsgId.keySet().iterator().next());
        }
    }

    /** Records a {@link DeliveryEnding}, unless it would hide an exception, or the cause with which the message was dead-lettered. */
    public synchronized void recordEnding(MessageSlot slot, int attempts, DeliveryFailure ending) {
        DeliveryFailure known = of(slot, attempts);
        if (slot.deadLetter() == null && (known == null || endings.contains(slot.msgId()))) {
            if (lastEnding == null || !lastEnding.equals(ending)) {
                lastEnding = ending;
            }
            record(slot.msgId(), lastEnding);
            endings.add(slot.msgId());
        }
    }

    /** Records that the VPN's last owner stopped while a consumer had the message. */
    public synchronized void recordInterruption(long msgId) {
        record(msgId, INTERRUPTED);
        endings.add(msgId);
    }

    /** Returns the status with which a webhook last refused the message; 0 if there is none. */
    public synchronized int httpStatus(long msgId) {
        DeliveryFailure failure = byMsgId.get(msgId);
        return failure == null ? 0 : failure.httpStatus();
    }

    /** Returns the {@link DeliveryFailure#kind} of the message's last failure; empty if there is none. */
    public synchronized String kind(long msgId) {
        DeliveryFailure failure = byMsgId.get(msgId);
        return failure == null ? "" : failure.kind();
    }

    public synchronized void erase(LongPredicate erased) {
        List.copyOf(byMsgId.keySet()).stream().filter(erased::test).forEach(this::forget);
    }

    public synchronized void backlogReplaced() {
        beforeReplay.addAll(byMsgId.keySet());
    }

    private void forget(long msgId) {
        beforeReplay.remove(msgId);
        endings.remove(msgId);
        DeliveryFailure forgotten = byMsgId.remove(msgId);
        storedBytes -= forgotten == null ? 0 : forgotten.maxStoredBytes();
    }

    /**
     * Returns the message's last exception here, or else the one it was dead-lettered with.
     *
     * @param attempts its deliveries here; a replayed copy starts at 0 and has the id of the original
     */
    public synchronized @Nullable DeliveryFailure of(MessageSlot slot, int attempts) {
        DeliveryFailure recent =
                attempts == 0 && beforeReplay.contains(slot.msgId()) ? null : byMsgId.get(slot.msgId());
        DeliveryFailure stored = slot.alias() == null ? null : slot.alias().failure();
        return recent == null || (stored != null && recent.equals(INTERRUPTED)) ? stored : recent;
    }

    /** An upper bound on what the message's exception adds to a commit. */
    public int maxStoredBytes(MessageSlot slot) {
        DeliveryFailure failure = of(slot, 1);
        return failure == null ? 0 : failure.maxStoredBytes();
    }
}
