package io.reprise.broker.engine.traffic;

import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.Statistic;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLongArray;

/** The traffic of one endpoint, or of a VPN as a whole. Thread-safe. */
public final class Traffic {
    private static final int STATISTICS = Statistic.values().length;

    private final Meter received = new Meter();
    private final Meter sent = new Meter();
    private final Meter binds = new Meter();
    private final AtomicLongArray values = new AtomicLongArray(STATISTICS);
    private Map<Statistic, Long> cleared = Map.of();

    /** The outcome for a message that expired or could not be delivered. */
    public enum Disposal {
        DELETED,
        MOVED,
        MOVE_FAILED
    }

    public Meter received() {
        return received;
    }

    public Meter sent() {
        return sent;
    }

    public Meter binds() {
        return binds;
    }

    public void add(Statistic counter, long amount) {
        values.addAndGet(counter.ordinal(), amount);
    }

    /** Raises a high-water mark. */
    public void raise(Statistic mark, long value) {
        values.accumulateAndGet(mark.ordinal(), value, Math::max);
    }

    public long get(Statistic statistic) {
        return values.get(statistic.ordinal());
    }

    /** Counts a message that the endpoint did not admit. */
    public void refused(ErrorCode cause) {
        switch (cause) {
            case INGRESS_DISABLED -> add(Statistic.DISABLED_DISCARDED_MSG_COUNT, 1);
            case MESSAGE_TOO_BIG -> add(Statistic.MAX_MSG_SIZE_EXCEEDED_DISCARDED_MSG_COUNT, 1);
            case LOW_PRIORITY_REJECTED -> add(Statistic.LOW_PRIORITY_MSG_CONGESTION_DISCARDED_MSG_COUNT, 1);
            case QUEUE_QUOTA_EXCEEDED, VPN_QUOTA_EXCEEDED ->
                add(Statistic.MAX_MSG_SPOOL_USAGE_EXCEEDED_DISCARDED_MSG_COUNT, 1);
            default -> {}
        }
    }

    public void disposed(DeathReason reason, Disposal disposal) {
        if (disposal == Disposal.MOVED) {
            add(Statistic.DEAD_LETTERED_MSGS, 1);
        }
        Optional<Statistic> counter = switch (reason) {
            case TTL -> Optional.of(counter(true, disposal));
            case REDELIVERY, CONSUMER_LOST -> Optional.of(counter(false, disposal));
            case OVERFLOW, ADMIN, REJECTED -> Optional.empty();
        };
        counter.ifPresent(statistic -> add(statistic, 1));
    }

    private static Statistic counter(boolean expired, Disposal disposal) {
        return switch (disposal) {
            case DELETED ->
                expired
                        ? Statistic.MAX_TTL_EXPIRED_DISCARDED_MSG_COUNT
                        : Statistic.MAX_REDELIVERY_EXCEEDED_DISCARDED_MSG_COUNT;
            case MOVED ->
                expired
                        ? Statistic.MAX_TTL_EXPIRED_TO_DMQ_MSG_COUNT
                        : Statistic.MAX_REDELIVERY_EXCEEDED_TO_DMQ_MSG_COUNT;
            case MOVE_FAILED ->
                expired
                        ? Statistic.MAX_TTL_EXPIRED_TO_DMQ_FAILED_MSG_COUNT
                        : Statistic.MAX_REDELIVERY_EXCEEDED_TO_DMQ_FAILED_MSG_COUNT;
        };
    }

    /** Sets the baseline of the resettable counters. The totals keep growing, as Prometheus requires. */
    public synchronized void clear(Map<Statistic, Long> totals) {
        cleared = totals;
    }

    public synchronized Map<Statistic, Long> sinceCleared(Map<Statistic, Long> totals) {
        Map<Statistic, Long> result = new EnumMap<>(totals);
        result.replaceAll((statistic, total) ->
                statistic.isResettable() ? Math.max(0, total - cleared.getOrDefault(statistic, 0L)) : total);
        return result;
    }
}
