package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.statistics.MessageStatus;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.EndpointReplay;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.replay.ReplayState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Expires the messages of one <em>lane</em>: an endpoint's messages with the same priority, partition and range of time
 * to live. A sweep reads the oldest page, and further pages while it finds expired messages. Times to live within a
 * lane differ by a factor of two at most, so a message that expires out of order is found at the latest when those
 * before it expire. Not thread-safe.
 */
final class ExpiringLane {
    private static final int PAGE_SIZE = 1_000;
    private static final long NEVER = Long.MAX_VALUE;

    /** A lane that keeps changing is read this often, because a new message may expire before the known ones. */
    private static final long RECHECK_MILLIS = 60_000;

    private final VpnCore core;
    private final EndpointDispatch dispatch;
    private final int number;

    /** Expired messages that the last sweep could not reserve for removal, such as those in flight; at most a page. */
    private final List<Long> unavailable = new ArrayList<>(0);

    private EndpointReplay replay = EndpointReplay.NONE;
    private long nextSweepMillis;
    private long sweepIfChangedMillis;

    /** Whether a sweep can become necessary without a change of the backlog, which is then checked in memory at every run. */
    private boolean watched;

    /** The expired messages up to this one could not be dead-lettered. Valid while {@link #heldVersion} is current. */
    private long heldThroughMsgId;

    private Object heldVersion;

    /** The id from which the running sweep continues; 0 between sweeps. */
    private long sweepFromMsgId;

    private boolean skipsCopies;

    ExpiringLane(VpnCore core, EndpointDispatch dispatch, int number) {
        this.core = core;
        this.dispatch = dispatch;
        this.number = number;
        this.heldVersion = dispatch.reservations().heldExpiredVersion();
    }

    private record Page(Map<AckRef, MessageSlot> expired, long nextExpiryMillis) {}

    long endpointId() {
        return dispatch.config().id();
    }

    int number() {
        return number;
    }

    /** Returns the time from which {@link #sweepPage} must be called. */
    long dueMillis() {
        return watched ? 0 : nextSweepMillis;
    }

    /** Notes that the endpoint's backlog or settings have changed. */
    void changed(EndpointReplay current) {
        // Each step of a replay can bring back messages that are older than the known ones.
        if (current.generation() != replay.generation() || current.state() != replay.state()) {
            heldThroughMsgId = 0;
            nextSweepMillis = 0;
        }
        replay = current;
        nextSweepMillis = Math.min(nextSweepMillis, sweepIfChangedMillis);
        checkHeld();
    }

    boolean isSweeping() {
        return sweepFromMsgId != 0;
    }

    /** Continues the running sweep, or begins one if it is due. Returns the number of messages that it examined. */
    int sweepPage(long nowMillis) {
        checkHeld();
        if (dispatch.isLoading()) {
            sweepAgain();
        } else if (!isSweeping()
                && (nextSweepMillis <= nowMillis || unavailable.stream().anyMatch(this::isAvailable))) {
            beginSweep(nowMillis);
        }
        try {
            return isSweeping() ? removeExpired(nowMillis) : 0;
        } catch (RuntimeException e) {
            sweepAgain();
            throw e;
        } finally {
            // Check the held messages last: if one is released meanwhile, checkHeld then sees the changed version.
            watched = !unavailable.isEmpty() || dispatch.held() > 0;
            checkHeld();
        }
    }

    private void beginSweep(long nowMillis) {
        unavailable.clear();
        sweepIfChangedMillis = nowMillis;
        nextSweepMillis = NEVER;
        sweepFromMsgId = heldThroughMsgId + 1;
        skipsCopies = false;
    }

    private void sweepAgain() {
        sweepFromMsgId = 0;
        nextSweepMillis = 0;
    }

    private void checkHeld() {
        Object version = dispatch.reservations().heldExpiredVersion();
        if (version != heldVersion) {
            heldVersion = version;
            heldThroughMsgId = 0;
            nextSweepMillis = 0;
        }
    }

    /** A message that has left the endpoint counts as available, so that the next sweep forgets it. */
    private boolean isAvailable(long msgId) {
        MessageStatus status = dispatch.status(msgId);
        return switch (status.state()) {
            case IN_FLIGHT, IN_DOUBT, LEAVING -> false;
            case HELD -> status.isDead();
            default -> true;
        };
    }

    private int removeExpired(long nowMillis) {
        List<Long> msgIds = idsFrom(sweepFromMsgId);
        if (sweepFromMsgId == heldThroughMsgId + 1) {
            msgIds.stream()
                    .takeWhile(dispatch.reservations()::isHeldExpired)
                    .forEachOrdered(msgId -> heldThroughMsgId = msgId);
        }
        boolean continues =
                !msgIds.isEmpty() && ((skipsCopies && precedesOriginals(msgIds)) || removeExpired(msgIds, nowMillis));
        sweepFromMsgId = continues ? msgIds.get(msgIds.size() - 1) + 1 : 0;
        return msgIds.size();
    }

    /** Returns whether later pages may have expired messages. */
    private boolean removeExpired(List<Long> msgIds, long nowMillis) {
        Page page = read(msgIds, nowMillis);
        remove(page.expired());
        nextSweepMillis =
                Math.min(nextSweepMillis, unavailable.size() < PAGE_SIZE ? page.nextExpiryMillis() : nowMillis);
        // A page of unreadable messages says nothing about those behind it.
        if (!page.expired().isEmpty() || page.nextExpiryMillis() == NEVER) {
            return true;
        }
        sweepIfChangedMillis = nowMillis + RECHECK_MILLIS;
        // Later copies are younger. Reading them would make every sweep read the whole replay from the database.
        skipsCopies = precedesOriginals(msgIds);
        return skipsCopies;
    }

    /** Returns whether a page has only a replay's copies. Their time to live starts anew, so messages behind them may expire earlier. */
    private boolean precedesOriginals(List<Long> msgIds) {
        return replay.state() == ReplayState.PENDING_COMPLETE
                && msgIds.stream().allMatch(msgId -> dispatch.ref(msgId, 0).generation() == replay.generation());
    }

    private List<Long> idsFrom(long from) {
        return core.callOnCommitter(state -> Optional.ofNullable(state.endpoint(endpointId()))
                .map(endpoint -> {
                    List<Long> ids = new ArrayList<>();
                    endpoint.forEachInLane(number, from, msgId -> ids.add(msgId) && ids.size() < PAGE_SIZE);
                    return ids;
                })
                .orElse(List.of()));
    }

    private Page read(List<Long> msgIds, long nowMillis) {
        Map<AckRef, MessageSlot> expired = new LinkedHashMap<>();
        long nextExpiryMillis = NEVER;
        for (long msgId : msgIds) {
            if (dispatch.reservations().isHeldExpired(msgId)) {
                continue;
            }
            AckRef refBeforeRead = dispatch.ref(msgId, 0);
            MessageSlot slot = core.reader().slot(msgId);
            long expirationMillis = slot == null ? 0 : dispatch.placement(slot).expirationMillis();
            if (expirationMillis > nowMillis) {
                nextExpiryMillis = Math.min(nextExpiryMillis, expirationMillis);
            } else if (slot != null && expirationMillis != 0) {
                expired.put(refBeforeRead, slot);
            }
        }
        return new Page(expired, nextExpiryMillis);
    }

    /** Messages are reserved only after the whole page was read, because a failed read would leave them reserved. */
    private void remove(Map<AckRef, MessageSlot> expired) {
        List<MessageSlot> reserved = new ArrayList<>();
        expired.forEach((refBeforeRead, slot) -> {
            if (dispatch.reservations().reserveExpired(refBeforeRead)) {
                reserved.add(slot);
            } else if (unavailable.size() < PAGE_SIZE) {
                unavailable.add(slot.msgId());
            }
        });
        if (!reserved.isEmpty()) {
            core.offer(new DeadLetterOperation(dispatch, reserved, DeathReason.TTL, core))
                    .await()
                    .orThrow();
        }
    }
}
