package io.reprise.broker.engine.room;

import io.reprise.broker.engine.configuration.EngineKeys;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import java.util.Optional;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the endpoints that hold much out of the room that the others need: the {@link Reserve} of the VPN and of each dead message queue, and the
 * heap beyond the {@link BacklogMemory}. The committer decides with it. For any other thread, the answers are estimates.
 *
 * <p>A limit must not stop a consumer that runs. Each limit therefore has a <em>margin</em> beyond it: half of the reserve, or a fifth more heap.
 *
 * <ul>
 *   <li>Within the margin, an endpoint whose consumer has caught up is judged by its waiting messages alone. Its consumer cannot remove its dead
 *       letters and held messages.
 *   <li>A transaction that adds little or nothing overall may add to a large endpoint. That endpoint could then grow for ever through a small one, so beyond
 *       the margin the small one is refused too.
 * </ul>
 */
public record Room(VpnUsage usage, EndpointDirectory directory, LongFunction<ConsumerProgress> progress) {
    /** Expiry stops early, so that it does not cause refusals by itself. */
    private static final int EXPIRY_END_PERCENT = 90;

    private static final int MARGIN_END_PERCENT = 120;

    /** A message can take more heap than the one that it replaces. The default limit leaves as much again unclaimed. */
    private static final int PASSING_ON_END_PERCENT = 200;

    /** Returns why an endpoint that takes this much may not grow, or null. */
    private interface Rule {
        @Nullable
        String check(long endpointId, Footprint held);
    }

    public Remedies remedies() {
        return new Remedies(usage, directory, progress);
    }

    public Reserve vpnReserve() {
        VpnSettings settings = directory.vpn().settings();
        return new Reserve(settings.maxSpoolBytes(), settings.spoolReservePercent());
    }

    public Reserve reserveOf(EndpointConfig deadMessageQueue) {
        return new Reserve(
                deadMessageQueue.settings().maxSpoolBytes(),
                directory.vpn().settings().spoolReservePercent());
    }

    /** Returns whether more than this part of the heap's limit, or of the VPN's quota below a reserve, is used. */
    public boolean isFullerThan(int percent) {
        Reserve reserve = vpnReserve();
        return usage.memory().isFullerThan(percent)
                || (reserve.exists() && usage.sizeBytes() * 100 > reserve.unreservedBytes() * percent);
    }

    /** Returns why an endpoint may not add a message of this size, or null. The parameters are those of {@link #checkReserve}. */
    public @Nullable String check(long endpointId, long sizeBytes, long addedToEndpoint, long addedToVpn) {
        String refusal = checkReserve(endpointId, sizeBytes, addedToEndpoint, addedToVpn);
        return refusal == null ? checkHeap(endpointId) : refusal;
    }

    /**
     * Returns why the VPN's reserve keeps a message from an endpoint, or null.
     *
     * @param addedToEndpoint the bytes that the entry being built adds to the endpoint and its dead letters
     * @param addedToVpn the bytes that it adds to all endpoints
     */
    public @Nullable String checkReserve(long endpointId, long sizeBytes, long addedToEndpoint, long addedToVpn) {
        Reserve reserve = vpnReserve();
        long usedBytes = usage.sizeBytes() + addedToVpn;
        if (!reserve.exists() || usedBytes + sizeBytes <= reserve.unreservedBytes()) {
            return null;
        }
        String refusal = judge(endpointId, usedBytes + sizeBytes <= reserve.marginEndBytes(), (id, held) -> {
            long heldBytes = held.sizeBytes() + (id == endpointId ? addedToEndpoint : 0);
            return sizeBytes <= reserve.maxMessageBytes(usedBytes, heldBytes)
                    ? null
                    : "it holds " + heldBytes + " B with its dead letters, and the rest of the VPN's maxMsgSpoolUsage="
                            + reserve.quotaBytes() + " B is kept for endpoints that hold little ("
                            + VpnAttributes.SPOOL_RESERVE_PERCENT.name() + "=" + reserve.percent() + ")";
        });
        return refusal == null ? null : refusal + remedies().forQuota();
    }

    /** Returns why an endpoint, or the pseudo endpoint of the snapshots, may not take more heap, or null. */
    public @Nullable String checkHeap(long endpointId) {
        BacklogMemory memory = usage.memory();
        if (!memory.isFull()) {
            return null;
        }
        String refusal = judge(
                endpointId,
                !memory.isFullerThan(MARGIN_END_PERCENT),
                (id, held) -> memory.isLarge(usage.heapBytes(held))
                        ? "it takes " + usage.heapBytes(held)
                                + " B of heap, and the server's stored messages have used up "
                                + EngineKeys.BACKLOG_MEMORY.name() + "=" + memory.limitBytes() + " B"
                        : null);
        return refusal == null ? null : refusal + remedies().forHeap();
    }

    private @Nullable String judge(long endpointId, boolean withinMargin, Rule rule) {
        String refusal = rule.check(endpointId, usage.of(endpointId));
        if (refusal == null) {
            return withinMargin ? null : checkSuccessors(endpointId, rule);
        }
        ConsumerProgress consumers = withinMargin ? progress.apply(endpointId) : ConsumerProgress.NONE;
        boolean keepsUp = consumers.caughtUp() && rule.check(endpointId, usage.waiting(endpointId, consumers)) == null;
        return keepsUp ? null : refusal;
    }

    private @Nullable String checkSuccessors(long endpointId, Rule rule) {
        for (long successorId : usage.successors().of(endpointId)) {
            EndpointConfig successor = directory.byId(successorId);
            String refusal = rule.check(successorId, usage.of(successorId));
            if (successor != null && refusal != null) {
                return "its consumer passes messages on to " + successor.label() + ": " + refusal;
            }
        }
        return null;
    }

    /** Returns whether an endpoint is the largest holder of the VPN's quota, or of the heap if that is full. */
    public boolean takesTheMost(long endpointId) {
        return (usage.memory().isFull() ? usage.recentlyLargestOnHeap() : usage.largestInQuota())
                .filter(holder -> holder.id() == endpointId)
                .isPresent();
    }

    /** Returns whether the last tenth of the VPN's reserve stays free if the entry being built adds this much to all endpoints. */
    public boolean leavesLastTenth(long addedToVpn) {
        return usage.sizeBytes() + addedToVpn <= vpnReserve().lastTenthFromBytes();
    }

    /** Returns whether a transaction may replace messages with as many others, although {@link #checkHeap} refuses these. */
    public boolean hasHeapForPassingOn() {
        return !usage.memory().isFullerThan(PASSING_ON_END_PERCENT);
    }

    /** Records that a transaction which acknowledges on one endpoint was allowed to add to another, despite a refusal. Committer thread only. */
    public void passedOn(long sourceId, long targetId) {
        usage.successors().add(sourceId, targetId);
    }

    /**
     * Returns how many expired messages of an endpoint may become dead letters, which usually take more heap. A source may always have as many as a
     * small holder, so that a consumer of the dead letters gets them all.
     */
    public long maxExpiredMessages(long sourceId, EndpointConfig expiryQueue) {
        BacklogMemory memory = usage.memory();
        int bytesEach = HeapCosts.ofDeadLetter(expiryQueue);
        Footprint source = usage.contentsOf(sourceId);
        if (source.heapBytes() > source.messages() * bytesEach && !memory.isFullerThan(MARGIN_END_PERCENT)) {
            return Long.MAX_VALUE; // Expiry makes room, for example by ending the messages' groups.
        }
        long freeBytes = Math.max(
                memory.limitBytes() * EXPIRY_END_PERCENT / 100 - memory.keptBytes(),
                memory.shareBytes() - usage.heapBytes(usage.deadLetters().ofOrigin(sourceId)));
        return freeBytes < 0 ? 0 : freeBytes / bytesEach + 1;
    }

    /** Returns why an endpoint holds expired messages, if the heap is the reason. */
    public Optional<String> explainHeldExpired(EndpointConfig source) {
        return source.settings()
                .expiryMsgQueue()
                .map(name -> directory.byName(EndpointKind.QUEUE, name.text()))
                .filter(queue -> maxExpiredMessages(source.id(), queue) == 0
                        && progress.apply(source.id()).holdsExpired())
                .map(remedies()::forHeldExpired);
    }

    /**
     * Returns the size of the largest dead letter that a queue's reserve admits from a source. Only the source's dead letters on that queue
     * count: a consumer that works through a long backlog must still be able to reject a message. Until a new owner has counted them,
     * all that the source holds stands in for them, or each restart would give a stalled queue another share.
     *
     * @param usedBytes how full the queue is
     * @param addedBytes the source's dead letters in the entry being built
     */
    public long maxDeadLetterBytes(long sourceId, EndpointConfig queue, long usedBytes, long addedBytes) {
        long heldBytes = usage.deadLetters().isCounted(queue.id())
                ? usage.deadLetters().bytesFrom(sourceId, queue.id())
                : usage.of(sourceId).sizeBytes();
        return reserveOf(queue).maxMessageBytes(usedBytes, heldBytes + addedBytes);
    }

    /**
     * Returns how many bytes of copies a replay may add. Only its copies count, because the messages behind them cannot leave until the replay
     * advances.
     */
    public long maxReplayBytes(long copiedBytes, long addedToVpn) {
        return vpnReserve().maxBatchBytes(usage.sizeBytes() + addedToVpn, copiedBytes);
    }
}
