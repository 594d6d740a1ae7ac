package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.deliver.state.BacklogGenerations;
import io.reprise.broker.engine.deliver.state.DeliveryState;
import io.reprise.broker.engine.deliver.state.InDoubtAcks;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.Effect.Removal;
import io.reprise.broker.engine.log.Effect.ReplayFed;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.StoredKeys;
import io.reprise.broker.model.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * Applies committed changes to an endpoint's dispatch state. The VPN's commit thread calls it after each commit.
 * Recovery calls {@link #load} before clients are served, and sessions call {@link #attemptNotStored}. A <em>lane</em>
 * encodes a message's priority and partition. Guarded by the {@link DispatchMonitor}.
 */
record CommittedFeed(DispatchMonitor monitor, OfferTimer timer) {

    /**
     * Loads the recovered backlog. Deliveries that the log recorded as in progress before the restart count as
     * attempts, which the first commit after recovery will store.
     *
     * @param lastMsgId the last message id assigned so far
     */
    void load(EndpointState state, StoredKeys keys, InDoubtAcks inDoubtAcks, long lastMsgId) {
        synchronized (monitor) {
            monitor.horizon().load(state, lastMsgId);
            monitor.backlogs(BacklogGenerations.of(state));
            beginLoading(state);
            monitor.loader().loadAll(state, keys, inDoubtAcks);
        }
        timer.schedule();
    }

    /**
     * Adds a new message. If {@code isDelayed}, it is withheld until {@link #delayed} sets its time.
     *
     * @param group the group within which it is ordered, or 0
     */
    void placed(int lane, long msgId, long group, boolean isDelayed) {
        if (monitor.backlogs().postpones()) {
            countPostponed();
            return;
        }
        monitor.change(() -> {
            monitor.counters().accepted++;
            monitor.messages().groups().add(msgId, group);
            monitor.messages().placed(lane, msgId, isDelayed);
            if (!isDelayed) {
                monitor.outages().messageArrived();
            }
        });
    }

    private void countPostponed() {
        synchronized (monitor) {
            monitor.counters().accepted++;
        }
    }

    /** Removes a message that has left the endpoint. */
    void removed(long msgId, Removal reason) {
        monitor.change(() -> remove(msgId, reason));
        monitor.redo().wakeNext();
    }

    /** Removes several replaced messages in one change. One that is in flight would otherwise make room for the next. */
    void replaced(long[] msgIds) {
        monitor.changeAndWakeAll(() -> {
            for (long msgId : msgIds) {
                remove(msgId, Removal.REPLACED);
            }
        });
    }

    private void remove(long msgId, Removal reason) {
        monitor.counters().removed(reason);
        EngineDelivery replaced =
                reason == Removal.REPLACED ? monitor.messages().claims().deliveryOf(msgId) : null;
        if (replaced != null) {
            replaced.session().beanCommit().prepared(msgId); // A pause must still wait for its bean.
        }
        monitor.redo().removed(msgId, reason == Removal.ACKNOWLEDGED);

        monitor.removalRequests().removed(msgId);
        monitor.streak().removed(msgId, reason);
        monitor.outages().removed(msgId, reason == Removal.ACKNOWLEDGED);
        if (reason == Removal.REDELIVERY_LIMIT || reason == Removal.REJECTED) {
            monitor.streak().failed(msgId, monitor.context().clock().millis());
        }
        monitor.messages()
                .forget(msgId, reason == Removal.ACKNOWLEDGED ? DeliveryState.ACKNOWLEDGED : DeliveryState.REMOVED);
    }

    /** Offers a message again after its failed attempt was stored: at the given epoch time, or now if that is 0. */
    void attemptsStored(long msgId, int attempts, long delayedUntilMillis) {
        monitor.change(() -> failed(msgId, attempts, delayedUntilMillis));
    }

    /**
     * Offers a message again after the database definitely rejected its failed attempt. The attempt counts in memory,
     * and is stored with the next one, because counts are absolute.
     */
    void attemptNotStored(EngineDelivery delivery) {
        monitor.change(() -> {
            if (monitor.messages().claims().isClaimedBy(delivery)) {
                failed(delivery.msgId(), delivery.deliveryCount(), 0);
            }
        });
    }

    private void failed(long msgId, int attempts, long delayedUntilMillis) {
        if (attempts > monitor.messages().attempts(msgId)) {
            monitor.streak().failed(msgId, monitor.context().clock().millis());
            EngineFlow flow = monitor.messages().claims().flowOf(msgId);
            if (flow != null && delayedUntilMillis == 0) {
                monitor.pauses().failed(flow, msgId, attempts, monitor);
            }
        }
        monitor.messages()
                .failed(
                        msgId,
                        attempts,
                        delayedUntilMillis,
                        monitor.context().clock().millis());
        monitor.redo().failed(msgId);
        if (delayedUntilMillis != 0) {
            timer.schedule();
        }
    }

    /** Offers a message again after the log has withdrawn its record of a delivery that never took place. */
    void markWithdrawn(long msgId) {
        monitor.change(() -> monitor.messages().returnUnpresented(msgId));
    }

    /** Delays a message that is not in flight until the given time, in epoch milliseconds. 0 ends the delay. */
    void delayed(long msgId, long untilMillis) {
        monitor.change(() -> monitor.messages().delay(msgId, untilMillis));
        timer.schedule();
    }

    /** Raises the {@code DeliveryHorizon}, the stored id up to which messages may be delivered without a log write. */
    void horizonStored(int priority, long msgId) {
        synchronized (monitor) {
            monitor.horizon().advance(priority, msgId);
        }
    }

    /**
     * Withholds the messages that a prepared XA branch acknowledges, all in one step. Otherwise the first would free
     * room for a new delivery, which could overtake a remaining message with the same partition key.
     */
    void prepared(List<Long> msgIds) {
        Runnable hold = () -> {
            for (long msgId : msgIds) {
                if (!monitor.loader().isPending(msgId)) {
                    monitor.messages().prepared(msgId);
                }
            }
        };
        if (msgIds.size() == 1) {
            monitor.change(hold);
        } else {
            monitor.changeAndWakeAll(hold);
        }
    }

    void offerIfInDoubt(long msgId) {
        monitor.change(() -> {
            if (monitor.messages().undeliverable().state(msgId) == DeliveryState.IN_DOUBT) {
                failed(msgId, monitor.messages().attempts(msgId), 0);
            }
        });
    }

    /** Applies a change to the endpoint's settings or subscriptions. */
    void reconfigured(EndpointConfig changed) {
        List<EngineFlow> selectorFlows = new ArrayList<>(0);
        monitor.changeAndWakeAll(() -> {
            monitor.reconfigure(changed);
            monitor.messages().buffers().releaseAll();
            monitor.assignConsumers();
            if (monitor.partitions().areUsed()) {
                monitor.flows().all().stream()
                        .filter(flow -> flow.scan() != null)
                        .forEach(selectorFlows::add);
            }
        });
        selectorFlows.forEach(flow -> flow.end(
                ErrorCode.NOT_SUPPORTED, changed.label() + " is now partitioned and does not support selectors"));
    }

    // ---- Replays ----

    /**
     * Rebuilds the dispatch state from the endpoint's state, after a replay has started, failed or been cancelled.
     * Sessions stay open, but their unacknowledged deliveries can no longer be settled normally.
     */
    void restart(EndpointState state, StoredKeys keys, InDoubtAcks inDoubtAcks) {
        monitor.changeAndWakeAll(() -> {
            monitor.voided().add(monitor.messages().claims().handedOut());
            monitor.messages().claims().voidAll();
            monitor.resetMessages();
            monitor.backlogs(BacklogGenerations.of(state));
            beginLoading(state);
            monitor.loader().loadSlice(state, keys, inDoubtAcks);
            monitor.voided().restore(state, monitor.messages().counts()::raise);
            if (monitor.redo().isActive()) {
                monitor.outages().redoStarted();
            }
        });
        timer.schedule();
    }

    /**
     * Adds the copies that a replay has put on the endpoint, and the waiting messages that it merges among them.
     *
     * @param isDelayed whether a copy is withheld until {@link #delayed} has set its delivery time
     */
    void replayBatchAdded(
            ReplayFed fed,
            EndpointState state,
            StoredKeys keys,
            Supplier<InDoubtAcks> inDoubtAcks,
            LongPredicate isDelayed) {
        long[] msgIds = fed.msgIds();
        BacklogGenerations before = monitor.backlogs();
        boolean merges = state.replay().scope().merges();
        monitor.changeAndWakeAll(() -> {
            if (merges) {
                monitor.backlogs(before.merging(fed, state));
                loadMerged(before, state);
            }
            for (int i = 0; i < msgIds.length; i++) {
                monitor.redo().expect(msgIds[i]);
                monitor.messages().groups().add(msgIds[i], keys.group(fed.endpointId(), fed.generation(), msgIds[i]));
                monitor.messages()
                        .copied(fed.lanes()[i], msgIds[i], fed.expirationMillis()[i], isDelayed.test(msgIds[i]));
            }
            if (merges && monitor.loader().isLoading()) {
                monitor.loader().loadSlice(state, keys, inDoubtAcks.get());
                monitor.voided().restore(state, monitor.messages().counts()::raise);
            }
        });
        if (merges) {
            timer.schedule();
        }
    }

    /** Offers the waiting messages that a merging replay has passed since it stood at {@code before}. */
    private void loadMerged(BacklogGenerations before, EndpointState state) {
        List<Integer> setAside = before.ranges().values().stream()
                .filter(generation -> generation < before.replayGeneration())
                .toList();
        // The backlog's own generations are live once the replay has completed, which can happen in the same entry.
        if (state.mergedMessages() > 0 || !state.replay().state().isRunning()) {
            monitor.messages().free().dropIndex();
            monitor.loader().beginMerged(state, setAside, before.mergedThroughMsgId());
        }
    }

    /** Offers the messages published during a replay, and the backlog that it keeps, once its whole range is added. */
    void replayJoined(EndpointState state, StoredKeys keys, InDoubtAcks inDoubtAcks) {
        BacklogGenerations before = monitor.backlogs();
        monitor.changeAndWakeAll(() -> {
            monitor.backlogs(BacklogGenerations.of(state));
            monitor.redo().joined(state);
            if (state.replay().scope().keepsBacklog()) {
                monitor.messages().free().dropIndex();
            } else if (state.replay().scope().merges()) {
                loadMerged(before, state);
            }
            List<Integer> joined = state.liveRanges().values().stream()
                    .filter(generation -> !before.isLive(generation))
                    .toList();
            monitor.loader().begin(state, joined);
            monitor.loader().loadSlice(state, keys, inDoubtAcks);
            monitor.voided().restore(state, monitor.messages().counts()::raise);
        });
        timer.schedule();
    }

    void replayCompleted(EndpointState state) {
        monitor.changeAndWakeAll(() -> {
            monitor.backlogs(BacklogGenerations.of(state));
            if (!state.replay().scope().keeps(Long.MAX_VALUE)) {
                monitor.voided().clear();
            }
        });
    }

    /** Continues with the backlogs that {@link #restart} or {@link #replayJoined} has left to load. */
    void loadSlice(EndpointState state, StoredKeys keys, InDoubtAcks inDoubtAcks) {
        monitor.changeAndWakeAll(() -> monitor.loader().loadSlice(state, keys, inDoubtAcks));
        timer.schedule();
    }

    private void beginLoading(EndpointState state) {
        monitor.redo().reset(state);
        List<Integer> generations = new ArrayList<>(monitor.backlogs().ranges().values());
        if (state.replay().state().isRunning()) {
            generations.add(state.replay().generation());
        }
        monitor.loader().begin(state, generations);
    }
}
