package io.reprise.broker.engine.room;

import io.reprise.broker.engine.configuration.EngineKeys;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the endpoints that hold much out of the room that the others need: the {@link Reserve} of the VPN and of each dead message queue, and the
 * heap beyond the {@link BacklogMemory}. The committer decides with it. For any other thread, the answers are estimates.
 */
public record Room(VpnUsage usage, EndpointDirectory directory) {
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
        long heldBytes = usage.of(endpointId).sizeBytes() + addedToEndpoint;
        return sizeBytes <= reserve.maxMessageBytes(usedBytes, heldBytes)
                ? null
                : "it holds " + heldBytes + " B with its dead letters, and the rest of the VPN's maxMsgSpoolUsage="
                        + reserve.quotaBytes() + " B is kept for endpoints that hold little ("
                        + VpnAttributes.SPOOL_RESERVE_PERCENT.name() + "=" + reserve.percent() + ")" + nameLargest();
    }

    /** Returns a clause that names the endpoint that takes most of the VPN's quota; empty if all are empty. */
    public String nameLargest() {
        return name(usage.largestInQuota());
    }

    /** Like {@link #nameLargest}, for the endpoint whose dead letters take most of a queue. */
    public String nameLargestSourceOf(EndpointConfig queue) {
        return name(usage.largestSourceOf(queue.id()));
    }

    private static String name(Optional<VpnUsage.Holder> largest) {
        return largest.map(holder -> "; " + holder.label() + " takes the most, " + holder.bytes() + " B")
                .orElse("");
    }

    /** Returns why an endpoint, or the pseudo endpoint of the snapshots, may not take more heap, or null. */
    public @Nullable String checkHeap(long endpointId) {
        BacklogMemory memory = usage.memory();
        if (!memory.isFull()) {
            return null;
        }
        long heldBytes = usage.heapBytes(usage.of(endpointId));
        return memory.isLarge(heldBytes)
                ? "it takes " + heldBytes + " B of heap, and the server's stored messages have used up "
                        + EngineKeys.BACKLOG_MEMORY.name() + "=" + memory.limitBytes()
                        + " B; consume or delete messages, or give the server more heap"
                : null;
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
