package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.MessageState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Remembers the latest messages of an endpoint that a time to live or the age limit removes before they are due. It is not stored. Thread-safe;
 * its monitor is taken before the {@link DispatchMonitor}.
 */
public final class OverlongDelays {
    private static final int MAX_REMEMBERED = 100;

    /** A report outlasts the removal by this much, so that an alert can fire however short the limit is. */
    private static final long RECENT_MILLIS = Duration.ofMinutes(5).toMillis();

    private final EndpointDispatch endpoint;
    private final Deque<Arrival> latest = new ArrayDeque<>(0);

    /** @param ttlSource what set {@code expirationMillis} */
    private record Arrival(long msgId, long timeMillis, long dueMillis, long expirationMillis, String ttlSource) {
        long removalMillis(EndpointSettings settings) {
            return Math.min(
                    settings.maxMsgAge().isZero()
                            ? Long.MAX_VALUE
                            : timeMillis + settings.maxMsgAge().toMillis(),
                    settings.respectTtlEnabled() && expirationMillis != 0 ? expirationMillis : Long.MAX_VALUE);
        }

        boolean isOverlong(EndpointSettings settings) {
            long removalMillis = removalMillis(settings);
            return removalMillis != Long.MAX_VALUE && removalMillis <= dueMillis;
        }

        String describe(EndpointSettings settings) {
            long removalMillis = removalMillis(settings);
            return "Message " + msgId + " is delayed until " + Instant.ofEpochSecond(dueMillis / 1_000) + ", but "
                    + (removalMillis == expirationMillis ? ttlSource : "maxMsgAge") + " removes it at "
                    + Instant.ofEpochSecond(removalMillis / 1_000) + ".";
        }
    }

    OverlongDelays(EndpointDispatch endpoint) {
        this.endpoint = endpoint;
    }

    /** Checks a delayed message that a commit has added. */
    synchronized void arrived(MessageSlot slot, long expirationMillis, long dueMillis, long nowMillis) {
        EndpointSettings settings = endpoint.config().settings();
        Arrival arrival = new Arrival(
                slot.msgId(), nowMillis, dueMillis, expirationMillis, ttlSource(slot, expirationMillis, settings));
        if (arrival.isOverlong(settings)) {
            if (latest.size() == MAX_REMEMBERED) {
                latest.removeFirst();
            }
            latest.addLast(arrival);
        }
    }

    private static String ttlSource(MessageSlot slot, long expirationMillis, EndpointSettings settings) {
        if (slot.senderExpirationMillis() != 0) {
            return slot.senderExpirationMillis() == expirationMillis ? "its own time to live" : "maxTtl";
        }
        boolean byDefault = !settings.defaultTtl().isZero()
                && (settings.maxTtl().isZero() || settings.defaultTtl().compareTo(settings.maxTtl()) < 0);
        return byDefault ? "defaultTtl" : "maxTtl";
    }

    /** Describes the latest such message that still waits, or was removed recently. */
    public synchronized Optional<String> describe(long nowMillis) {
        EndpointSettings settings = endpoint.config().settings();
        latest.removeIf(arrival ->
                !arrival.isOverlong(settings) || !lasts(arrival.msgId, nowMillis - arrival.removalMillis(settings)));
        return Optional.ofNullable(latest.peekLast()).map(arrival -> arrival.describe(settings));
    }

    /** A message that waits behind a replay has no state yet. */
    private boolean lasts(long msgId, long sinceRemovalMillis) {
        return sinceRemovalMillis >= 0
                ? sinceRemovalMillis < RECENT_MILLIS
                : endpoint.storedSummary().own().behindReplay() > 0
                        || endpoint.status(msgId).state() == MessageState.DELAYED;
    }
}
