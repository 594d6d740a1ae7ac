package io.reprise.broker.engine.deliver;

import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One take by a session of a failing bean. It prefers a message that the bean has not failed, and then the one that failed longest ago.
 * Failed messages are skipped only during this search, so other consumers can still get them. Used by the session's receiving thread.
 */
final class UntriedFirst {
    private final DispatchMonitor monitor;
    private final OutageRule rule;
    private final EngineSession session;
    private final Set<Long> skipped = new HashSet<>();

    UntriedFirst(DispatchMonitor monitor, OutageRule rule, EngineSession session) {
        this.monitor = monitor;
        this.rule = rule;
        this.session = session;
    }

    @Nullable
    EngineDelivery take(BooleanSupplier timedOut) {
        boolean probes;
        synchronized (monitor) {
            monitor.waiting().clearSignal(session);
            probes = rule.isPaused();
            if (probes && !monitor.mayTake(session)) {
                return null;
            }
            if (probes) {
                rule.beginChoosing(session);
            }
        }
        EngineDelivery chosen = null;
        try {
            chosen = search(timedOut, probes);
            return chosen;
        } finally {
            end(chosen, probes);
        }
    }

    private @Nullable EngineDelivery search(BooleanSupplier timedOut, boolean probes) {
        EngineDelivery untried = session.takeNext(timedOut, this::skip);
        if (untried != null || timedOut.getAsBoolean()) {
            return untried;
        }
        synchronized (monitor) {
            if (skipped.isEmpty()) {
                if (probes && rule.failed.isEmpty() && rule.flow.inFlight() == 0 && monitor.mayTake(session)) {
                    rule.resume(); // no message is left to protect, or to probe with
                }
                return null;
            }
            monitor.messages().free().unskip(rule.failed.leastRecentOf(skipped));
        }
        return session.takeNext(timedOut, msgId -> false);
    }

    private boolean skip(long claimedMsgId) {
        synchronized (monitor) {
            if (!rule.prefersOtherThan(claimedMsgId)
                    || !monitor.messages().claims().isClaimedBy(session, claimedMsgId)) {
                return false;
            }
            monitor.messages().skip(claimedMsgId);
            skipped.add(claimedMsgId);
            return true;
        }
    }

    private void end(@Nullable EngineDelivery chosen, boolean probes) {
        monitor.change(() -> {
            skipped.forEach(monitor.messages().free()::unskip);
            if (chosen != null && skipped.size() > 1) {
                monitor.messages().claims().wakeAll();
            }
            if (probes) {
                rule.probeChosen(chosen);
            }
        });
    }
}
