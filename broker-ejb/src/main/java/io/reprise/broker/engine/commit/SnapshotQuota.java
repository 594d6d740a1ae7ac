package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.room.Room;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Checks the retained messages of one work unit against the VPN's {@code maxSnapshotUsage} [LOG.md L27] and the heap. Prepared and delayed messages count
 * in full while they wait, because they cannot be refused when they become snapshots. Used only by the committer thread.
 */
public final class SnapshotQuota {
    private final Draft draft;
    private final long quotaBytes;
    private final Map<String, Integer> sizesBySubject = new HashMap<>();
    private final Room room;
    private long addedBytes;
    private boolean needsHeap;

    public SnapshotQuota(Draft draft, Room room) {
        this.draft = draft;
        this.room = room;
        this.quotaBytes = room.directory().vpn().settings().maxSnapshotUsageBytes();
    }

    /** Counts a routed message, if it becomes a snapshot or waits beside the snapshots for its delivery time. */
    public void add(RoutingDecision.Accepted accepted) {
        Message message = accepted.message().message();
        needsHeap |= message.deliveryTimeMillis() > draft.nowMillis()
                && message.deliveryMode().isGuaranteed()
                && !accepted.keys().cancels()
                && SubjectHeads.isSubject(message.topic().text());
        if (DraftSubjects.storesSnapshot(accepted)) {
            add(accepted.message());
        }
    }

    /** Counts a message that replaces its subject's snapshot. */
    public SnapshotQuota add(EncodedMessage retained) {
        String subject = retained.message().topic().text();
        int sizeBytes = retained.message().deletesSnapshot() ? 0 : retained.sizeBytes();
        Integer earlier = sizesBySubject.put(subject, sizeBytes);
        int replacedBytes = earlier != null ? earlier : draft.subjects().snapshotBytes(subject, draft);
        addedBytes += sizeBytes - replacedBytes;
        needsHeap |= sizeBytes > 0 && replacedBytes == 0;
        return this;
    }

    /** Returns null if the messages fit. Those that add nothing always fit, also after the quota was lowered below the usage. */
    public @Nullable Rejected refusal() {
        if (quotaBytes > 0 && addedBytes > 0 && usedBytes() + addedBytes > quotaBytes) {
            return new Rejected(
                    ErrorCode.VPN_QUOTA_EXCEEDED,
                    "not stored: the VPN's snapshots would grow by " + addedBytes + " B on top of " + usedBytes()
                            + " B, allowed: maxSnapshotUsage=" + quotaBytes + " B");
        }
        String reason = needsHeap ? room.checkHeap(VpnState.SNAPSHOTS) : null;
        return reason == null
                ? null
                : new Rejected(
                        ErrorCode.VPN_QUOTA_EXCEEDED,
                        "the VPN's table of subjects refused: " + reason,
                        /* keepsRoom= */ true);
    }

    private long usedBytes() {
        EndpointState stored = draft.state().snapshots();
        return stored.sizeBytes() + stored.reservedBytes() + draft.added(VpnState.SNAPSHOTS).bytes;
    }
}
