package io.reprise.broker.engine.deliver;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The messages that sessions have taken and not settled, before and after they are presented. Not thread-safe: guarded by its
 * {@link DispatchMonitor}.
 */
final class Claims {
    private final Map<Long, Claim> inFlight = new HashMap<>();
    /** Deliveries in prepared transactions, while their sessions are open. They still run, because a rollback would return them. */
    private final Map<Long, Claim> prepared = new HashMap<>(0);
    /** How many are on their way back to their places. */
    private int returning;
    /** One of them came back since {@link #takeReturned}. */
    private boolean returned;

    private static final class Claim {
        final EngineSession session;

        @Nullable
        EngineDelivery delivery;

        /** Why it is on its way back to its place; null if it isn't. */
        @Nullable
        DeliveryFact returning;

        Claim(EngineSession session) {
            this.session = session;
        }

        /** Whether the same client settles both. It would otherwise wait for its own transaction or acknowledgement. */
        boolean isContinuedBy(EngineSession next) {
            return returning == null
                    && (next.flow().sharesClientSession(session.flow())
                            || (delivery != null && delivery.isEnlisted() && next.sharesConnection(session)));
        }
    }

    void add(EngineSession session, long msgId) {
        inFlight.put(msgId, new Claim(session));
        session.flow().took();
    }

    /** What is true of it, if a session has it; else null. */
    @Nullable
    DeliveryFact fact(long msgId) {
        Claim claim = inFlight.get(msgId);
        if (claim == null) {
            return null;
        }
        if (claim.returning != null) {
            return claim.returning;
        }
        if (claim.delivery != null && claim.delivery.wasSent()) {
            return DeliveryFact.SENT;
        }
        return claim.delivery != null && claim.delivery.wasPresented() ? DeliveryFact.PRESENTED : DeliveryFact.CLAIMED;
    }

    boolean isOf(EngineSession session, long msgId) {
        Claim claim = inFlight.get(msgId);
        return claim != null && claim.session == session;
    }

    /** Whether it is this delivery of its message that counts, not one from before a replay that began, and failed, since. */
    boolean isOf(EngineDelivery delivery) {
        Claim claim = inFlight.get(delivery.msgId());
        return claim != null && claim.delivery == delivery;
    }

    /** Whether its message was taken anew since, by whomever. */
    boolean isOvertaken(EngineDelivery delivery) {
        Claim claim = inFlight.get(delivery.msgId());
        return claim != null && claim.delivery != delivery;
    }

    /** Whether a session has it and has not failed at it. */
    boolean isHeld(long msgId) {
        Claim claim = inFlight.get(msgId);
        return claim != null && claim.returning != DeliveryFact.FAILED;
    }

    /** It was read; there must be a claim. */
    void read(long msgId, EngineDelivery delivery) {
        Objects.requireNonNull(inFlight.get(msgId)).delivery = delivery;
    }

    /** It is on its way back. */
    void returning(EngineDelivery delivery, DeliveryFact why) {
        Claim claim = inFlight.get(delivery.msgId());
        if (claim != null && claim.delivery == delivery && claim.returning == null) {
            claim.returning = why;
            returning++;
        }
    }

    /** Whether one of the session's own messages must be back in its place before it goes on. */
    boolean mustReturnBefore(EngineSession session) {
        if (returning == 0) {
            return false;
        }
        for (Claim claim : inFlight.values()) {
            if (claim.returning != null && claim.session == session) {
                return true;
            }
        }
        return false;
    }

    /** Whether a delivery to another flow is still running, which a session of an exclusive endpoint must wait for. */
    boolean isRunningElsewhere(EngineSession session) {
        return (inFlight.size() > session.flow().inFlight() && anyPrecedes(inFlight, session))
                || (!prepared.isEmpty() && anyPrecedes(prepared, session));
    }

    private static boolean anyPrecedes(Map<Long, Claim> claims, EngineSession session) {
        for (Claim claim : claims.values()) {
            if (claim.session.flow() != session.flow() && !claim.isContinuedBy(session)) {
                return true;
            }
        }
        return false;
    }

    /** Ends a claim whose transaction is prepared, and remembers it. Returns false, without effect, unless an open session has it. */
    boolean prepare(long msgId) {
        Claim claim = inFlight.get(msgId);
        if (claim == null || claim.session.isClosed()) {
            return false;
        }
        prepared.put(msgId, claim);
        return drop(msgId);
    }

    List<Long> preparedBy(EngineSession session) {
        return prepared.keySet().stream()
                .filter(msgId -> Objects.requireNonNull(prepared.get(msgId)).session == session)
                .toList();
    }

    /** Forgets a prepared delivery; whether there was one. */
    boolean dropPrepared(long msgId) {
        Claim claim = prepared.isEmpty() ? null : prepared.remove(msgId);
        returned |= claim != null && claim.session.flow().isClosed();
        return claim != null;
    }

    /** Whether one came back since this was last asked: those who waited for it are to look again. */
    boolean takeReturned() {
        boolean result = returned;
        returned = false;
        return result;
    }

    /** Its consumer acknowledged it. */
    void acknowledged(long msgId) {
        Claim claim = inFlight.get(msgId);
        if (claim != null) {
            claim.session.flow().acknowledged();
        }
    }

    /** Ends it, and with it its delivery; whether there was one. */
    boolean drop(long msgId) {
        Claim claim = inFlight.remove(msgId);
        if (claim == null) {
            return false;
        }
        if (claim.delivery != null) {
            claim.delivery.settle();
        }
        if (claim.returning != null) {
            returning--;
            returned = true;
        }
        claim.session.flow().gaveUp();
        returned |= claim.session.flow().isClosed(); // all sessions of a standby may start now
        return true;
    }

    /** The ids of those that are still being read. */
    Stream<Long> unread() {
        return inFlight.entrySet().stream()
                .filter(claim -> claim.getValue().delivery == null)
                .map(Map.Entry::getKey);
    }

    /** Those that application code has. */
    List<EngineDelivery> presented() {
        List<EngineDelivery> result = new ArrayList<>();
        for (Claim claim : inFlight.values()) {
            if (claim.delivery != null && claim.delivery.wasPresented()) {
                result.add(claim.delivery);
            }
        }
        return result;
    }

    /** All are void: nobody has them any more, and nothing comes back. What is settled of them later says nothing here. */
    void orphanAll() {
        for (Claim claim : inFlight.values()) {
            claim.session.flow().gaveUp();
            if (claim.delivery != null) {
                claim.delivery.markVoided();
            }
        }
        inFlight.clear();
        returning = 0;
    }

    List<EngineDelivery> presentedTo(EngineSession session) {
        List<EngineDelivery> result = new ArrayList<>();
        for (Claim claim : inFlight.values()) {
            if (claim.session == session && claim.delivery != null) {
                result.add(claim.delivery);
            }
        }
        result.sort(Comparator.comparingLong(EngineDelivery::token));
        return result;
    }

    boolean anyOf(Predicate<EngineSession> sessions) {
        return inFlight.values().stream().anyMatch(claim -> sessions.test(claim.session));
    }

    /** Makes all waiting sessions look again, as after a return. */
    void wakeAll() {
        returned = true;
    }

    boolean isEmpty() {
        return inFlight.isEmpty();
    }

    int size() {
        return inFlight.size();
    }
}
