package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.OverflowControl;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.deliver.failure.DeadLetterCapacity;
import io.reprise.broker.engine.deliver.statistics.DispatchMetrics;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.maintenance.BackgroundTask;
import io.reprise.broker.engine.maintenance.FaultTolerantTask;
import io.reprise.broker.engine.state.EndpointSummary;
import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.OverflowPolicy;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.publish.CommitOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Evicts the oldest messages from endpoints that are over their quota and have the discard-old overflow policy (ADR 9).
 * The messages are dead-lettered, or deleted if the endpoint names no dead message queue. Messages in flight are not
 * evicted.
 *
 * <p>A commit triggers the eviction. A periodic run also checks all endpoints, for excess left by a restart and for
 * dead message queues that have room again. Runs on one thread at a time.
 */
public final class OverflowEvictor implements BackgroundTask {
    private static final System.Logger LOG = SafeLogger.of(OverflowEvictor.class);
    private static final int BATCH_SIZE = 1_000;

    private final VpnCore core;
    private final Executor executor;
    private final String name;

    /** The endpoints whose last eviction failed. */
    private final Map<Long, FaultTolerantTask> failing = new ConcurrentHashMap<>();

    private final Set<Long> waiting = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean running = new AtomicBoolean();

    /** By endpoint id, the conditions under which the dead message queue last refused every message. */
    private final Map<Long, Conditions> refused = new ConcurrentHashMap<>();

    /** Everything that decides whether an eviction can succeed. */
    private record Conditions(
            EndpointConfig config, EndpointSummary backlog, int inFlight, int inDoubt, DeadLetterCapacity room) {}

    /**
     * @param executor runs triggered evictions, which may block on the database
     */
    public OverflowEvictor(VpnCore core, Executor executor, String name) {
        this.core = core;
        this.executor = executor;
        this.name = name;
    }

    /** Schedules an eviction. Called on the committer thread, so it does not block. */
    public void wake(long endpointId) {
        waiting.add(endpointId);
        start();
    }

    private void start() {
        if (!running.compareAndSet(false, true)) {
            return;
        }
        try {
            executor.execute(this::runEviction);
        } catch (RejectedExecutionException e) {
            running.set(false);
            LOG.log(System.Logger.Level.DEBUG, "overflow: the server is stopping", e);
        }
    }

    private void runEviction() {
        try {
            evictWaiting();
        } finally {
            running.set(false);
        }
        if (!waiting.isEmpty()) {
            start();
        }
    }

    @Override
    public String failure() {
        return failing.values().stream()
                .map(FaultTolerantTask::lastFailure)
                .findAny()
                .orElse("");
    }

    @Override
    public void runOnce() {
        waiting.addAll(failing.keySet());
        refused.keySet().removeIf(endpointId -> core.directory().byId(endpointId) == null);
        for (EndpointConfig endpoint : core.directory().all()) {
            if (endpoint.settings().overflowPolicy() == OverflowPolicy.DISCARD_OLD && needsEviction(endpoint)) {
                waiting.add(endpoint.id());
            }
        }
        if (!waiting.isEmpty() && running.compareAndSet(false, true)) {
            runEviction();
        }
    }

    private boolean needsEviction(EndpointConfig endpoint) {
        EndpointDispatch dispatch = core.dispatch().endpoint(endpoint.id());
        return dispatch != null
                && (excessBytes(dispatch) > 0 || !dispatch.canDiscard())
                && !conditions(dispatch).equals(refused.get(endpoint.id()));
    }

    private Conditions conditions(EndpointDispatch dispatch) {
        DispatchMetrics stats = dispatch.metrics();
        return new Conditions(
                dispatch.config(),
                dispatch.storedSummary(),
                stats.inFlight(),
                stats.inDoubt(),
                new DeadLetters(core).estimateCapacity(dispatch.config(), DeathReason.OVERFLOW));
    }

    private void evictWaiting() {
        for (long endpointId : Set.copyOf(waiting)) {
            waiting.remove(endpointId);
            FaultTolerantTask eviction =
                    failing.getOrDefault(endpointId, new FaultTolerantTask(name, () -> evict(endpointId)));
            eviction.runOnce();
            failing.compute(endpointId, (id, before) -> eviction.lastFailure().isEmpty() ? null : eviction);
        }
    }

    /** Evicts one batch. An endpoint that is still over its quota then waits for the others [LOG.md L56]. */
    private void evict(long endpointId) {
        EndpointDispatch dispatch = core.dispatch().endpoint(endpointId);
        if (dispatch == null || dispatch.isLoading()) {
            return;
        }
        refused.remove(endpointId);
        boolean madeProgress = excessBytes(dispatch) <= 0 || evictOldest(dispatch);
        if (madeProgress && excessBytes(dispatch) > 0) {
            waiting.add(endpointId);
        } else {
            dispatch.canDiscard(madeProgress);
        }
    }

    /** While a replay postpones new messages, the endpoint has only its copies, and the replay waits for room instead. */
    private static long excessBytes(EndpointDispatch dispatch) {
        return excessBytes(dispatch, dispatch.config().settings());
    }

    /** Returns how much is to be evicted under these settings; zero or less if nothing is. A prepared send counts only once it commits. */
    static long excessBytes(EndpointDispatch dispatch, EndpointSettings settings) {
        EndpointSummary stored = dispatch.storedSummary();
        return OverflowControl.discardsOld(settings) && !stored.replay().state().holdsBack()
                ? stored.sizeBytes() - settings.maxSpoolBytes()
                : 0;
    }

    /** Evicts one batch, and returns whether any message was removed. */
    private boolean evictOldest(EndpointDispatch dispatch) {
        Conditions before = conditions(dispatch);
        List<MessageSlot> oldest = reserveOldest(dispatch, excessBytes(dispatch));
        if (oldest.isEmpty()
                || !(core.offer(new DeadLetterOperation(dispatch, oldest, DeathReason.OVERFLOW, core))
                                .await()
                        instanceof CommitOutcome.Stored stored)) {
            return false;
        }
        // The capacity is an estimate. If it should have been enough for the oldest message, the next run tries again.
        MessageSlot first = oldest.get(0);
        if (stored.messages() == 0 && !before.room().admits(first.sizeBytes(), first.dmqEligible())) {
            refused.put(before.config().id(), before);
        }
        return stored.messages() > 0;
    }

    /**
     * Reserves enough of the oldest messages to cover the excess. A database failure cancels the reservations. A
     * message that is missing from the log is withheld from delivery [LOG.md L11].
     */
    private List<MessageSlot> reserveOldest(EndpointDispatch dispatch, long excessBytes) {
        List<Long> reserved = new ArrayList<>();
        List<MessageSlot> slots = new ArrayList<>();
        boolean done = false;
        try {
            long bytes = 0;
            while (bytes < excessBytes && slots.size() < BATCH_SIZE) {
                long msgId = dispatch.reservations().reserveOldest();
                if (msgId < 0) {
                    break;
                }
                reserved.add(msgId);
                MessageSlot slot = core.reader().slot(msgId);
                if (slot == null) {
                    dispatch.reservations().holdCorrupt(msgId);
                } else {
                    slots.add(slot);
                    bytes += slot.sizeBytes();
                }
            }
            done = true;
            return slots;
        } finally {
            if (!done) {
                dispatch.reservations().restore(reserved);
            }
        }
    }
}
