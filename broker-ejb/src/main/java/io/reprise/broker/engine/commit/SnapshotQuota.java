package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks the retained messages of one work unit against the VPN's {@code maxSnapshotUsage} [LOG.md L27]. Prepared and delayed messages count
 * in full while they wait, because they cannot be refused when they become snapshots. Used only by the committer thread.
 */
public final class SnapshotQuota {
    private final Draft draft;
    private final long quotaBytes;
    private final Map<String, Integer> sizesBySubject = new HashMap<>();
    private long addedBytes;

    public SnapshotQuota(Draft draft, VpnSettings settings) {
        this.draft = draft;
        this.quotaBytes = settings.maxSnapshotUsageBytes();
    }

    /** Counts a message that replaces its subject's snapshot. */
    public SnapshotQuota add(EncodedMessage retained) {
        if (quotaBytes > 0) {
            String subject = retained.message().topic().text();
            int sizeBytes = retained.message().deletesSnapshot() ? 0 : retained.sizeBytes();
            Integer earlier = sizesBySubject.put(subject, sizeBytes);
            addedBytes +=
                    sizeBytes - (earlier != null ? earlier : draft.subjects().snapshotBytes(subject, draft));
        }
        return this;
    }

    /** Messages that add nothing always fit, also after the quota was lowered below the usage. */
    public boolean isExceeded() {
        return addedBytes > 0 && usedBytes() + addedBytes > quotaBytes;
    }

    public Rejected refusal() {
        return new Rejected(
                ErrorCode.VPN_QUOTA_EXCEEDED,
                "not stored: the VPN's snapshots would grow by " + addedBytes + " B on top of " + usedBytes()
                        + " B, allowed: maxSnapshotUsage=" + quotaBytes + " B");
    }

    private long usedBytes() {
        EndpointState stored = draft.state().snapshots();
        return stored.sizeBytes() + stored.reservedBytes() + draft.added(VpnState.SNAPSHOTS).bytes;
    }
}
