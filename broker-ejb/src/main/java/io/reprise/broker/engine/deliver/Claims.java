package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.state.DeliveryState;
import io.reprise.broker.engine.log.AckRef;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The messages that sessions have taken (claimed) and not yet settled. Guarded by the {@link DispatchMonitor}. */
final class Claims {
    private final Map<Long, Claim> inFlight = new HashMap<>();
    /** Deliveries of open sessions in prepared XA branches. They count as running: a rollback would return them. */
    private final Map<Long, Claim> prepared = new HashMap<>(0);
    /** The number of claims whose messages are being returned to the endpoint. */
    private int returningCount;
    /** Whether all waiting sessions must be woken; reset by {@link #takeWakeAllPending}. */
    private boolean wakeAllPending;

    private static final class Claim {
        final EngineSession session;

        @Nullable
        EngineDelivery delivery;

        /** {@code FAILED} or {@code RETURNING} while the message is being returned; otherwise null. */
        @Nullable
        DeliveryState returnState;

        Claim(EngineSession session) {
            this.session = session;
        }

        /**
         * Returns whether the given session belongs to the client that will settle this claim. That client would
         * otherwise wait for its own transaction or acknowledgement.
         */
        boolean isContinuedBy(EngineSession next) {
            return returnState == null
                    && (next.flow().sharesClientSession(session.flow())
                            || (delivery != null && delivery.isEnlisted() && next.sharesConnection(session)));
        }
    }

    void add(EngineSession session, long msgId) {
        inFlight.put(msgId, new Claim(session));
        session.flow().incrementInFlight();
    }

    @Nullable
    DeliveryState state(long msgId) {
        Claim claim = inFlight.get(msgId);
        if (claim == null) {
            return null;
        }
        if (claim.returnState != null) {
            return claim.returnState;
        }
        if (claim.delivery != null && claim.delivery.wasSent()) {
            return DeliveryState.SENT;
        }
        return claim.delivery != null && claim.delivery.wasPresented()
                ? DeliveryState.PRESENTED
                : DeliveryState.CLAIMED;
    }

    boolean isClaimedBy(EngineSession session, long msgId) {
        Claim claim = inFlight.get(msgId);
        return claim != null && claim.session == session;
    }

    /** Returns whether this is the message's current delivery. It is not if a replay has since started and failed. */
    boolean isClaimedBy(EngineDelivery delivery) {
        Claim claim = inFlight.get(delivery.msgId());
        return claim != null && claim.delivery == delivery;
    }

    /** Returns whether the delivery's message has since been claimed again by any session. */
    boolean wasClaimedAgain(EngineDelivery delivery) {
        Claim claim = inFlight.get(delivery.msgId());
        return claim != null && claim.delivery != delivery;
    }

    /** Returns whether the session belongs to the client that will settle the message. */
    boolean isContinuedBy(long msgId, EngineSession session) {
        Claim claim = inFlight.get(msgId);
        return claim != null && claim.isContinuedBy(session);
    }

    /** Returns the flow that has the message, also in a prepared transaction. */
    @Nullable
    EngineFlow flowOf(long msgId) {
        Claim claim = inFlight.getOrDefault(msgId, prepared.get(msgId));
        return claim == null ? null : claim.session.flow();
    }

    /** Returns the message's running delivery, also in a prepared transaction. */
    @Nullable
    EngineDelivery deliveryOf(long msgId) {
        Claim claim = inFlight.getOrDefault(msgId, prepared.get(msgId));
        return claim == null ? null : claim.delivery;
    }

    /** Returns the unsettled delivery whose consumer has gone longest without progress. */
    Optional<EngineDelivery> longestIdle() {
        return inFlight.values().stream()
                .flatMap(claim -> Stream.ofNullable(claim.delivery))
                .filter(delivery -> delivery.isPresented()
                        && !delivery.isEnlisted()
                        && (delivery.wasPresented() || delivery.wasSent()))
                .min(Comparator.comparingLong(EngineDelivery::idleSinceMillis)
                        .thenComparingLong(EngineDelivery::token));
    }

    /** Returns the ids of the messages that consumers other than beans have claimed. */
    long[] idsOutsideBeans() {
        return inFlight.entrySet().stream()
                .filter(claim -> !claim.getValue().session.beanCommit().isBean())
                .mapToLong(Map.Entry::getKey)
                .toArray();
    }

    boolean isClaimedAndNotFailed(long msgId) {
        Claim claim = inFlight.get(msgId);
        return claim != null && claim.returnState != DeliveryState.FAILED;
    }

    /** Attaches the delivery to its claim, which must exist, after the message was read. */
    void attachDelivery(long msgId, EngineDelivery delivery) {
        Objects.requireNonNull(inFlight.get(msgId)).delivery = delivery;
    }

    /** Records that a delivery's message is being returned to the endpoint. */
    void markReturning(EngineDelivery delivery, DeliveryState state) {
        Claim claim = inFlight.get(delivery.msgId());
        if (claim != null && claim.delivery == delivery && claim.returnState == null) {
            claim.returnState = state;
            returningCount++;
        }
    }

    /** Returns whether the session must wait until one of its own messages has been returned. */
    boolean mustReturnBefore(EngineSession session) {
        if (returningCount == 0) {
            return false;
        }
        for (Claim claim : inFlight.values()) {
            if (claim.returnState != null && claim.session == session) {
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
        claim.session.beanCommit().prepared(msgId);
        return drop(msgId);
    }

    List<Long> preparedBy(EngineSession session) {
        return prepared.keySet().stream()
                .filter(msgId -> Objects.requireNonNull(prepared.get(msgId)).session == session)
                .toList();
    }

    boolean dropPrepared(long msgId) {
        Claim claim = prepared.isEmpty() ? null : prepared.remove(msgId);
        wakeAllPending |= claim != null && claim.session.flow().isClosed();
        return claim != null;
    }

    /** Returns whether all waiting sessions must be woken, and resets that flag. */
    boolean takeWakeAllPending() {
        boolean result = wakeAllPending;
        wakeAllPending = false;
        return result;
    }

    /** Counts an acknowledgement for the flow that claimed the message. */
    void acknowledged(long msgId) {
        Claim claim = inFlight.get(msgId);
        if (claim != null) {
            claim.session.flow().countAcknowledged();
        }
    }

    /** Ends a claim and settles its delivery. Returns whether the claim existed. */
    boolean drop(long msgId) {
        Claim claim = inFlight.remove(msgId);
        if (claim == null) {
            return false;
        }
        if (claim.delivery != null) {
            claim.delivery.settle();
            claim.session.recordProgress();
        }
        if (claim.returnState != null) {
            returningCount--;
            wakeAllPending = true;
        }
        claim.session.flow().decrementInFlight();
        wakeAllPending |= claim.session.flow().isClosed(); // an exclusive endpoint's next flow may start now
        return true;
    }

    /** Returns the ids of the claimed messages that are still being read. */
    Stream<Long> unread() {
        return inFlight.entrySet().stream()
                .filter(claim -> claim.getValue().delivery == null)
                .map(Map.Entry::getKey);
    }

    /** Returns the deliveries that have been passed to application code, or sent to a remote consumer. */
    List<EngineDelivery> handedOut() {
        List<EngineDelivery> result = new ArrayList<>();
        for (Claim claim : inFlight.values()) {
            if (claim.delivery != null && (claim.delivery.wasPresented() || claim.delivery.wasSent())) {
                result.add(claim.delivery);
            }
        }
        return result;
    }

    /** Drops all claims without making their messages available. Settling those deliveries has no effect here later. */
    void voidAll() {
        for (Claim claim : inFlight.values()) {
            claim.session.flow().decrementInFlight();
            if (claim.delivery != null) {
                claim.delivery.markVoided();
            }
        }
        inFlight.clear();
        returningCount = 0;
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

    boolean anySessionMatches(Predicate<EngineSession> sessions) {
        return inFlight.values().stream().anyMatch(claim -> sessions.test(claim.session));
    }

    /** Tests the session and the message id of each claim. */
    boolean anyMatches(BiPredicate<EngineSession, Long> condition) {
        return inFlight.entrySet().stream().anyMatch(claim -> condition.test(claim.getValue().session, claim.getKey()));
    }

    boolean areAllAmong(Set<AckRef> deliveries) {
        return inFlight.values().stream()
                .allMatch(claim -> claim.delivery != null && deliveries.contains(claim.delivery.ref()));
    }

    /** Makes all waiting sessions check for messages again. */
    void wakeAll() {
        wakeAllPending = true;
    }

    Set<Long> ids() {
        return inFlight.keySet();
    }

    boolean isEmpty() {
        return inFlight.isEmpty();
    }

    int size() {
        return inFlight.size();
    }
}
