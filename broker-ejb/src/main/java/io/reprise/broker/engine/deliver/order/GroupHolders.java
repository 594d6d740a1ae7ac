package io.reprise.broker.engine.deliver.order;

import static io.reprise.broker.engine.deliver.order.FreeMessages.NONE;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/**
 * Tracks which session <em>holds</em> each group, which it does while it has unsettled messages of it. That session may
 * take the group's next message, so that a transaction can receive several. Has one entry per message in flight. Guarded
 * by the {@code DispatchMonitor}.
 */
final class GroupHolders<S extends Claimant> {
    private final FreeMessages free;
    private final BiPredicate<Long, S> continuesClaim;
    private final TreeMap<Long, Hold> byGroup = new TreeMap<>();

    /** The parked messages that only one session may take, by id. No inner map is empty. */
    private final Map<S, TreeMap<Long, Hold>> offers = new HashMap<>(0);

    private final class Hold {
        final Set<Long> claimed = new LinkedHashSet<>(2);
        S session;
        long offered = NONE;

        /** A message that the session's selector does not match. */
        long declined = NONE;

        Hold(S session) {
            this.session = session;
        }
    }

    GroupHolders(FreeMessages free, BiPredicate<Long, S> continuesClaim) {
        this.free = free;
        this.continuesClaim = continuesClaim;
    }

    /** Records a session's claim. Returns false, without effect, if another session holds the group. */
    boolean tryAdd(long group, S session, long msgId) {
        Hold hold = byGroup.computeIfAbsent(group, none -> new Hold(session));
        if (!hold.claimed.isEmpty() && !mayContinue(hold, session)) {
            return false;
        }
        setOffer(hold, NONE);
        hold.session = session;
        hold.claimed.add(msgId);
        return true;
    }

    /** A client that closes a consumer within a transaction continues the group with its next consumer. */
    private boolean mayContinue(Hold hold, S session) {
        return hold.session == session
                ? !session.flow().isConcurrent()
                : hold.session.isEnded()
                        && continuesClaim.test(hold.claimed.iterator().next(), session);
    }

    void remove(long group, long msgId) {
        Hold hold = byGroup.get(group);
        if (hold != null && hold.claimed.remove(msgId) && hold.claimed.isEmpty()) {
            setOffer(hold, NONE);
            byGroup.remove(group);
        }
    }

    /** Sets a group's next message, which may be {@link FreeMessages#NONE}. Returns false if no session holds the group. */
    boolean offer(long group, long msgId) {
        Hold hold = byGroup.get(group);
        if (hold != null) {
            setOffer(hold, msgId == hold.declined || hold.session.flow().isConcurrent() ? NONE : msgId);
        }
        return hold != null;
    }

    /** Stops offering a message to the session that holds its group. */
    void decline(long group, S session, long msgId) {
        Hold hold = byGroup.get(group);
        if (hold != null && hold.offered == msgId && !session.isEnded() && mayContinue(hold, session)) {
            hold.declined = msgId;
            setOffer(hold, NONE);
        }
    }

    private void setOffer(Hold hold, long msgId) {
        if (hold.offered == msgId) {
            return;
        }
        TreeMap<Long, Hold> ofSession = offers.computeIfAbsent(hold.session, none -> new TreeMap<>());
        ofSession.remove(hold.offered);
        hold.offered = msgId;
        if (msgId != NONE) {
            ofSession.put(msgId, hold);
        } else if (ofSession.isEmpty()) {
            offers.remove(hold.session);
        }
    }

    /** Returns the lowest held group at or above this one, or {@link FreeMessages#NONE}. */
    long heldFrom(long group) {
        Long held = byGroup.ceilingKey(group);
        return held == null ? NONE : held;
    }

    boolean hasNextForAny() {
        return !offers.isEmpty();
    }

    long nextFor(S session) {
        long next = NONE;
        if (hasNextForAny()) {
            for (Map.Entry<S, TreeMap<Long, Hold>> offer : offers.entrySet()) {
                if (offer.getKey() == session || offer.getKey().isEnded()) {
                    next = FreeMessages.earlier(next, firstFor(session, offer.getValue()));
                }
            }
        }
        return next;
    }

    /** Skips the messages that expiry or an administrator has reserved since they were offered. */
    private long firstFor(S session, TreeMap<Long, Hold> holds) {
        for (Hold hold : holds.values()) {
            if (free.isParked(hold.offered)) {
                return mayContinue(hold, session) ? hold.offered : NONE;
            }
        }
        return NONE;
    }
}
