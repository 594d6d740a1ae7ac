package io.reprise.broker.engine.deliver;

import static io.reprise.broker.engine.deliver.FreeMessages.NONE;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tracks which session <em>holds</em> each group, which it does while it has unsettled messages of it. That session may
 * take the group's next message, so that a transaction can receive several. Has one entry per message in flight. Guarded
 * by the {@link DispatchMonitor}.
 */
final class GroupHolders {
    private final FreeMessages free;
    private final Claims claims;
    private final TreeMap<Long, Hold> byGroup = new TreeMap<>();

    /** The parked messages that only one session may take, by id. No inner map is empty. */
    private final Map<EngineSession, TreeMap<Long, Hold>> offers = new HashMap<>(0);

    private static final class Hold {
        final Set<Long> claimed = new LinkedHashSet<>(2);
        EngineSession session;
        long offered = NONE;

        /** A message that the session's selector does not match. */
        long declined = NONE;

        Hold(EngineSession session) {
            this.session = session;
        }
    }

    GroupHolders(FreeMessages free, Claims claims) {
        this.free = free;
        this.claims = claims;
    }

    /** Records a session's claim. Returns false, without effect, if another session holds the group. */
    boolean tryAdd(long group, EngineSession session, long msgId) {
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
    private boolean mayContinue(Hold hold, EngineSession session) {
        return hold.session == session
                ? !session.flow().isConcurrent()
                : hold.session.isEnded()
                        && claims.isContinuedBy(hold.claimed.iterator().next(), session);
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
    void decline(long group, EngineSession session, long msgId) {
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

    long nextFor(EngineSession session) {
        long next = NONE;
        if (hasNextForAny()) {
            for (Map.Entry<EngineSession, TreeMap<Long, Hold>> offer : offers.entrySet()) {
                if (offer.getKey() == session || offer.getKey().isEnded()) {
                    next = FreeMessages.earlier(next, firstFor(session, offer.getValue()));
                }
            }
        }
        return next;
    }

    /** Skips the messages that expiry or an administrator has reserved since they were offered. */
    private long firstFor(EngineSession session, TreeMap<Long, Hold> holds) {
        for (Hold hold : holds.values()) {
            if (free.isParked(hold.offered)) {
                return mayContinue(hold, session) ? hold.offered : NONE;
            }
        }
        return NONE;
    }
}
