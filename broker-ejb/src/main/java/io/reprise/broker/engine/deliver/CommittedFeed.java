package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.model.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;

/**
 * Applies committed changes to an endpoint's dispatch state. The committer calls it after each entry is stored.
 * Recovery calls {@link #load} before clients are served, and sessions call {@link #attemptNotStored}. Guarded by the
 * {@link DispatchMonitor}.
 */
final class CommittedFeed {
    private final DispatchMonitor monitor;
    private final OfferTimer timer;
    private final Orphans orphans = new Orphans();

    CommittedFeed(DispatchMonitor monitor, OfferTimer timer) {
        this.monitor = monitor;
        this.timer = timer;
    }

    /**
     * Loads the recovered backlog. Deliveries that were marked as presented before the restart count as attempts, as
     * the committer's first entry will record.
     *
     * @param inDoubtAcks the messages that prepared branches acknowledge
     * @param lastMsgId the last message id assigned so far
     */
    void load(EndpointState state, Set<AckRef> undecided, long lastMsgId) {
        synchronized (monitor) {
            monitor.horizon().load(state, lastMsgId);
            monitor.backlogs(state);
            fill(state, undecided);
        }
        timer.schedule();
    }

    /**
     * Adds a message that was placed on the endpoint.
     *
     * @param isDelayed whether the message is withheld until {@link #delayed} has set its delivery time
     */
    void placed(int lane, long msgId, boolean waits) {
        if (monitor.backlogs().holdsBack()) {
            heldBack();
            return;
        }
        monitor.change(() -> {
            monitor.counters().accepted++;
            monitor.places().placed(lane, msgId, waits);
        });
    }

    private void heldBack() {
        synchronized (monitor) {
            monitor.counters().accepted++;
        }
    }

    /** Removes a message that has left the endpoint. */
    void removed(long msgId, Removal reason) {
        monitor.change(() -> {
            monitor.counters().removed(reason);
            monitor.places()
                    .forget(msgId, reason == Removal.ACKNOWLEDGED ? DeliveryFact.ACKNOWLEDGED : DeliveryFact.REMOVED);
        });
    }

    /**
     * Offers a message again after its failed attempt was stored.
     *
     * @param delayedUntilMillis the earliest redelivery time, in epoch milliseconds; 0 for immediately
     */
    void counted(long msgId, int attemptsNow, long delayedUntilMillis) {
        monitor.change(() -> failed(msgId, attemptsNow, delayedUntilMillis));
    }

    /**
     * Offers a message again after the database definitely rejected its failed attempt. The attempt counts in memory,
     * and is stored with the next one, because counts are absolute.
     */
    void returned(EngineDelivery delivery) {
        monitor.change(() -> {
            if (monitor.places().claims().isOf(delivery)) {
                failed(delivery.msgId(), delivery.deliveryCount(), 0);
            }
        });
    }

    private void failed(long msgId, int attemptsNow, long delayedUntilMillis) {
        monitor.places()
                .failed(
                        msgId,
                        attemptsNow,
                        delayedUntilMillis,
                        monitor.context().clock().millis());
        if (delayedUntilMillis != 0) {
            timer.schedule();
        }
    }

    /** Offers a message again after the mark of a delivery that was never presented has been withdrawn in the log. */
    void unseen(long msgId) {
        monitor.change(() -> monitor.places().unseen(msgId));
    }

    /** Delays a message that is not in flight until the given time, in epoch milliseconds. 0 ends the delay. */
    void delayed(long msgId, long untilMillis) {
        monitor.change(() -> monitor.places().delay(msgId, untilMillis));
        timer.schedule();
    }

    /** Advances the delivery horizon after it was stored. */
    void reserved(int priority, long msgId) {
        synchronized (monitor) {
            monitor.horizon().reserved(priority, msgId);
        }
    }

    /**
     * Holds the messages of a prepared branch in one step. Otherwise the capacity freed by one could let a later
     * message overtake another with the same key.
     */
    void prepared(List<Long> msgIds) {
        Runnable hold = () -> msgIds.forEach(monitor.places()::prepared);
        if (msgIds.size() == 1) {
            monitor.change(hold);
        } else {
            monitor.changeForAll(hold);
        }
    }

    /** Applies a change to the endpoint's settings or subscriptions. */
    void reconfigured(EndpointConfig changed) {
        List<EngineFlow> selecting = new ArrayList<>(0);
        monitor.changeForAll(() -> {
            monitor.reconfigure(changed);
            monitor.places().buffers().giveBackAll();
            monitor.deal();
            if (monitor.partitions().areUsed()) {
                monitor.flows().all().stream()
                        .filter(flow -> flow.scan() != null)
                        .forEach(selecting::add);
            }
        });
        selecting.forEach(flow -> flow.end(
                ErrorCode.NOT_SUPPORTED, changed.label() + " is now partitioned and does not support selectors"));
    }

    // ---- Replays ----

    /**
     * Rebuilds the dispatch state from the endpoint's state, after a replay has started, failed or been cancelled.
     * Sessions stay open, but their unacknowledged deliveries become void.
     */
    void restart(EndpointState state, Set<AckRef> undecided) {
        monitor.changeForAll(() -> {
            orphans.add(monitor.places().claims().presented());
            monitor.places().claims().orphanAll();
            monitor.clearPlaces();
            monitor.backlogs(state);
            fill(state, undecided);
            orphans.comeBack(state, monitor.places()::seen);
        });
        timer.schedule();
    }

    /**
     * Adds the copies that a replay has put on the endpoint.
     *
     * @param expirationMillis the expiry time of each copy, in epoch milliseconds; 0 for never
     * @param isDelayed whether a copy is withheld until {@link #delayed} has set its delivery time
     */
    void fed(int[] lanes, long[] msgIds, long[] expirationMillis, LongPredicate waits) {
        monitor.changeForAll(() -> {
            for (int i = 0; i < msgIds.length; i++) {
                monitor.places().copied(lanes[i], msgIds[i], expirationMillis[i], waits.test(msgIds[i]));
            }
        });
    }

    /** Offers the held-back messages behind the replayed copies, after a replay has fed its whole range. */
    void joined(EndpointState state, Set<AckRef> undecided) {
        LiveBacklogs before = monitor.backlogs();
        monitor.changeForAll(() -> {
            monitor.backlogs(state);
            long nowMillis = monitor.context().clock().millis();
            for (int generation : monitor.backlogs().ranges().values()) {
                if (!before.isLive(generation)) {
                    state.forEach(generation, (lane, msgId) -> load(state, lane, msgId, undecided, nowMillis));
                }
            }
        });
        timer.schedule();
    }

    void completed(EndpointState state) {
        synchronized (monitor) {
            monitor.backlogs(state);
            orphans.clear();
        }
    }

    private void fill(EndpointState state, Set<AckRef> undecided) {
        long nowMillis = monitor.context().clock().millis();
        state.forEach((lane, msgId) -> load(state, lane, msgId, undecided, nowMillis));
    }

    private void load(EndpointState state, int lane, long msgId, Set<AckRef> undecided, long nowMillis) {
        boolean inDoubt = !undecided.isEmpty() && undecided.contains(monitor.ref(msgId, 0));
        monitor.places().load(state, lane, msgId, inDoubt, nowMillis);
    }
}
