package io.reprise.broker.engine.deliver.outage;

import io.reprise.broker.engine.deliver.EndpointAccess;
import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.deliver.EngineSession;
import io.reprise.broker.engine.deliver.order.FreeMessages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * One take by a session of a failing bean, from the oldest or the newest end of the backlog. It prefers a message that the bean has not
 * failed, and then the one that failed longest ago. Messages are skipped only during this search, so other consumers can still get them.
 * Used by the session's receiving thread.
 */
final class UntriedFirst {
    /** How many failed messages a search from the oldest end passes, before it turns to the newest. */
    private static final int MAX_FAILED = 100;

    /** How many groups, messages of a partitioned queue, or candidates for a selector a search for the newest considers. */
    private static final int MAX_CANDIDATES = 5_000;

    private final EndpointAccess endpoint;
    private final OutageRule rule;
    private final EngineSession session;
    private final List<Long> skipped = new ArrayList<>();

    UntriedFirst(EndpointAccess endpoint, OutageRule rule, EngineSession session) {
        this.endpoint = endpoint;
        this.rule = rule;
        this.session = session;
    }

    @Nullable
    EngineDelivery take(BooleanSupplier timedOut) {
        session.dispatch().offerDue();
        boolean probes;
        boolean newest;
        synchronized (endpoint.lock()) {
            endpoint.clearSignal(session);
            probes = rule.pause.isPaused();
            if (probes && !endpoint.mayTake(session)) {
                return null;
            }
            rule.pause.probes().ifPresent(schedule -> schedule.beginChoosing(session));
            newest = rule.isNewestNext();
        }
        EngineDelivery chosen = null;
        try {
            chosen = search(timedOut, newest, probes);
            return chosen;
        } finally {
            end(chosen, newest, probes);
        }
    }

    private @Nullable EngineDelivery search(BooleanSupplier timedOut, boolean newest, boolean probes) {
        EngineDelivery chosen = newest ? takeNewest(timedOut) : null;
        if (chosen == null) {
            chosen = session.takeNext(
                    timedOut, msgId -> skip(msgId, this::hasFailed), () -> skipped.size() >= MAX_FAILED);
        }
        if (chosen == null && !newest && !probes && skipped.size() >= MAX_FAILED) {
            chosen = takeNewest(timedOut);
        }
        if (chosen == null) {
            chosen = takeSkipped(timedOut);
        }
        if (chosen == null && probes && !timedOut.getAsBoolean()) {
            resumeIfNothingIsLeft();
        }
        return chosen;
    }

    private boolean hasFailed(long msgId) {
        return rule.failed.lastToken(msgId) != 0;
    }

    /** Groups and keys stay in order only if messages are claimed from the front, so there the search skips its way to the newest. */
    private @Nullable EngineDelivery takeNewest(BooleanSupplier timedOut) {
        boolean keyed;
        List<Long> candidates;
        synchronized (endpoint.lock()) {
            if (rule.keepsPlace() || endpoint.redo().isActive() || !endpoint.mayTake(session)) {
                return null;
            }
            keyed = endpoint.hasKeyOrder();
            candidates = keyed ? List.of() : newestCandidates();
        }
        if (!keyed) {
            return session.takeFirstOf(candidates);
        }
        EngineDelivery chosen =
                session.takeNext(timedOut, msgId -> skip(msgId, any -> true), () -> skipped.size() >= MAX_CANDIDATES);
        return chosen == null ? takeSkipped(timedOut) : chosen;
    }

    /** Returns untried messages from the newest, followed by the message that failed longest ago. */
    private List<Long> newestCandidates() {
        endpoint.releasePrefetched(rule.flow);
        int wanted = rule.flow.scan() == null ? 1 : MAX_CANDIDATES;
        List<Long> candidates = new ArrayList<>();
        long[] leastRecent = {FreeMessages.NONE, Long.MAX_VALUE};
        endpoint.visitFromNewest(msgId -> {
            long token = rule.failed.lastToken(msgId);
            if (token == 0) {
                candidates.add(msgId);
            } else if (token < leastRecent[1]) {
                leastRecent[0] = msgId;
                leastRecent[1] = token;
            }
            return candidates.size() < wanted;
        });
        if (leastRecent[0] != FreeMessages.NONE) {
            candidates.add(leastRecent[0]);
        }
        return candidates;
    }

    /** Offers the skipped messages one at a time, the best first. On a partitioned queue, one may turn out to wait for its key. */
    private @Nullable EngineDelivery takeSkipped(BooleanSupplier timedOut) {
        synchronized (endpoint.lock()) {
            skipped.sort(Comparator.<Long>comparingLong(rule.failed::lastToken)
                    .reversed()
                    .thenComparing(Comparator.naturalOrder()));
        }
        EngineDelivery chosen = null;
        while (chosen == null && !skipped.isEmpty()) {
            synchronized (endpoint.lock()) {
                endpoint.unskip(skipped.remove(skipped.size() - 1));
            }
            chosen = session.takeNext(timedOut);
        }
        return chosen;
    }

    private boolean skip(long claimedMsgId, LongPredicate wanted) {
        synchronized (endpoint.lock()) {
            if (rule.keepsPlace() || !wanted.test(claimedMsgId) || !endpoint.skip(session, claimedMsgId)) {
                return false;
            }

            skipped.add(claimedMsgId);
            return true;
        }
    }

    private void resumeIfNothingIsLeft() {
        synchronized (endpoint.lock()) {
            if (rule.failed.size() == 0 && rule.flow.inFlight() == 0 && endpoint.mayTake(session)) {
                rule.pause.resume();
            }
        }
    }

    private void end(@Nullable EngineDelivery chosen, boolean newest, boolean probes) {
        endpoint.change(() -> {
            skipped.forEach(endpoint::unskip);
            if (!skipped.isEmpty()) {
                endpoint.wakeAll();
            }
            if (chosen != null) {
                rule.tried(newest);
            }
            if (probes && chosen != null) {
                rule.pause.probes().ifPresent(schedule -> schedule.beginProbe(chosen, rule.policy.interval()));
            } else if (probes) {
                rule.pause.probes().ifPresent(ProbeSchedule::foundNoMessage);
            }
        });
    }
}
