package io.reprise.broker.engine.deliver.remote;

import io.reprise.broker.engine.deliver.DispatchContext;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.model.work.ExponentialBackoff;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides what one AMQP or MQTT connection may send. A message that was <em>open</em> (sent and unsettled) on a lost
 * connection is <em>doubted</em>. It is sent alone, as a <em>probe</em>, so that losing the connection again implicates
 * no other message. See docs/guarantees.md. Guarded by the {@link EngineConnection}.
 */
final class ProbeGate {
    private static final ExponentialBackoff PAUSES =
            ExponentialBackoff.doubling(Duration.ofSeconds(1), Duration.ofMinutes(1));
    private static final long NONE = -1;

    /** The links that wait to send a probe, with the number of lost connections attributed to that message. */
    private final Map<RemoteLink, Integer> candidates = new HashMap<>(0);

    private final Set<RemoteLink> blocked = new LinkedHashSet<>(0);
    private final Object lock;
    private int openDeliveries;
    private @Nullable EngineDelivery probe;
    private boolean pauses = true;
    private long pausedSinceMillis = NONE;
    private int mostStrikes;
    private long timerDueMillis = NONE;

    ProbeGate(Object lock) {
        this.lock = lock;
    }

    /** Whether a link may send its next message now. If not, it is woken when that may have changed. */
    boolean admits(RemoteLink link, EngineDelivery next) {
        if (!pauses) {
            return true;
        }
        if (needsProbe(next)) {
            candidates.put(link, next.strikes());
        } else {
            withdraw(link);
        }
        if (probe == null && candidates.isEmpty()) {
            return true;
        }
        DispatchContext context = next.session().context();
        long dueMillis = pauseEnd(next, context.clock().millis());
        if (openDeliveries == 0 && needsProbe(next) && next.strikes() >= Collections.max(candidates.values())) {
            return true;
        }
        if (context.clock().millis() >= dueMillis
                || (link.drainsEmpty() && probe != null && probe.session() == next.session())) {
            stopPausing();
            return true;
        }
        blocked.add(link);
        wakeAt(dueMillis, context);
        return false;
    }

    boolean blocks(RemoteLink link) {
        return blocked.contains(link);
    }

    boolean isCandidate(RemoteLink link) {
        return candidates.containsKey(link);
    }

    void sent(RemoteLink link, EngineDelivery delivery) {
        if (openDeliveries++ == 0 && needsProbe(delivery)) {
            probe = delivery;
        } else if (probe != null && probe.session() != delivery.session()) {
            probe = null;
        }
        candidates.remove(link);
        blocked.remove(link);
    }

    /** Records that a delivery is no longer open. */
    void answered(EngineDelivery delivery) {
        if (delivery == probe) {
            probe = null;
            endPause();
        }
        if (--openDeliveries == 0) {
            endPauseIfIdle();
            wakeBlocked();
        }
    }

    boolean isProbe(EngineDelivery delivery) {
        return delivery == probe;
    }

    /** Stops a link from waiting, because it has no doubted message to send, or no credit. */
    void withdraw(RemoteLink link) {
        blocked.remove(link);
        if (candidates.remove(link) != null) {
            endPauseIfIdle();
            wakeBlocked();
        }
    }

    private static boolean needsProbe(EngineDelivery delivery) {
        return delivery.policy().requiresProbe(delivery);
    }

    private long pauseEnd(EngineDelivery next, long nowMillis) {
        if (pausedSinceMillis == NONE) {
            pausedSinceMillis = nowMillis;
        }
        mostStrikes = Math.max(mostStrikes, next.strikes());
        return pausedSinceMillis + PAUSES.millisAfter(Math.max(1, mostStrikes));
    }

    /** Ends the pause of other messages only if no delivery is open; else a client that polls with drains would keep restarting it. */
    private void endPauseIfIdle() {
        if (openDeliveries == 0 && candidates.isEmpty()) {
            endPause();
        }
    }

    private void endPause() {
        pausedSinceMillis = NONE;
        mostStrikes = 0;
    }

    private void stopPausing() {
        pauses = false;
        candidates.clear();
        wakeBlocked();
    }

    private void wakeAt(long dueMillis, DispatchContext context) {
        if (timerDueMillis != NONE && timerDueMillis <= dueMillis) {
            return;
        }
        timerDueMillis = dueMillis;
        context.timer().schedule(Math.max(0, dueMillis - context.clock().millis()), () -> {
            synchronized (lock) {
                timerDueMillis = NONE;
                wakeBlocked();
            }
        });
    }

    private void wakeBlocked() {
        List<RemoteLink> links = List.copyOf(blocked);
        blocked.clear();
        links.forEach(RemoteLink::wake);
    }
}
