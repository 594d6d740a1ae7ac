package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.collection.PackedMap;
import io.reprise.broker.engine.deliver.state.ConsumerAnnotations;
import io.reprise.broker.model.message.LargeBody;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;

/**
 * Records the lost connections and releases of an endpoint's messages at remote consumers. A message gets a
 * <em>strike</em> each time it is the oldest unsettled delivery on a lost connection; see docs/guarantees.md. Guarded
 * by the {@link DispatchMonitor}.
 */
final class RemoteDeliveryHistory {
    private static final int ALARM_STRIKES = 10;

    private final PackedMap strikes = new PackedMap();
    private final Set<Long> suspects = new HashSet<>(0);
    private final TreeSet<Long> overAlarmThreshold = new TreeSet<>();
    private final TreeSet<Long> oversized = new TreeSet<>();
    private final Map<Long, Map<EngineSession, Refusals>> refusals = new HashMap<>(0);

    private final ConsumerAnnotations annotations = new ConsumerAnnotations();

    private static final class Refusals {
        int releases;
        boolean withheld;
    }

    void markDoubted(long msgId, int newStrikes) {
        if (strikes.raise(msgId, newStrikes) >= ALARM_STRIKES) {
            overAlarmThreshold.add(msgId);
        }
    }

    /** Returns a message's strikes; empty if it was never unsettled on a lost connection or in a failed batch. */
    OptionalInt strikes(long msgId) {
        int known = (int) strikes.getOrDefault(msgId, -1);
        return known < 0 ? OptionalInt.empty() : OptionalInt.of(known);
    }

    Optional<Long> oldestOverAlarmThreshold() {
        return overAlarmThreshold.stream().findFirst();
    }

    Optional<String> describeStrikeAlarm() {
        return oldestOverAlarmThreshold()
                .map(msgId -> "Message " + msgId + " was the oldest open delivery of " + strikes.getOrDefault(msgId, 0)
                        + " lost connections");
    }

    void markOversized(long msgId) {
        oversized.add(msgId);
    }

    Optional<String> describeSkipAlarm() {
        return oversized.stream()
                .findFirst()
                .map(msgId -> "Message " + msgId + " exceeds the " + LargeBody.MAX_WHOLE_BYTES
                        + " bytes that its consumer can receive; " + oversized.size() + " skipped in all");
    }

    /** Counts a release, and returns how often this session has released the message. */
    int released(EngineDelivery delivery) {
        return ++refusalsOf(delivery.session(), delivery.msgId()).releases;
    }

    void withhold(EngineSession session, long msgId) {
        refusalsOf(session, msgId).withheld = true;
    }

    boolean isWithheld(EngineSession session, long msgId) {
        Refusals known = refusals.getOrDefault(msgId, Map.of()).get(session);
        return known != null && known.withheld;
    }

    void markSuspect(long msgId) {
        suspects.add(msgId);
    }

    /** Whether a consumer on another node had the message when the link to that node ended. */
    boolean isSuspect(long msgId) {
        return !suspects.isEmpty() && suspects.contains(msgId);
    }

    ConsumerAnnotations annotations() {
        return annotations;
    }

    void forget(long msgId) {
        annotations.forget(msgId);
        suspects.remove(msgId);
        oversized.remove(msgId);
        if (strikes.remove(msgId)) {
            overAlarmThreshold.remove(msgId);
        }
        refusals.remove(msgId);
    }

    void forget(EngineSession session) {
        refusals.values().removeIf(bySession -> bySession.remove(session) != null && bySession.isEmpty());
    }

    private Refusals refusalsOf(EngineSession session, long msgId) {
        return refusals.computeIfAbsent(msgId, id -> new HashMap<>(2)).computeIfAbsent(session, none -> new Refusals());
    }
}
