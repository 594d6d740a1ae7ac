package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.state.index.StorageUsage;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Decides whether a VPN's database rows have exceeded their expected size for too long [LOG.md L16]. One thread at a time. */
final class StorageAlarm {
    private static final long ALLOWANCE_BYTES = 1 << 20;
    private static final Duration GRACE = Duration.ofMinutes(1);

    private @Nullable Instant exceededSince;
    private long appendedBefore;

    /**
     * Returns the alarm's detail, or an empty string. Commits made since the bound was first exceeded are left out,
     * because a busy VPN always has recent ones to reclaim.
     *
     * @param storage null if the VPN is not served
     */
    String check(@Nullable StorageUsage storage, Instant now) {
        if (storage == null) {
            exceededSince = null;
            return "";
        }
        Instant since = exceededSince;
        if (since == null || storage.appendedBytes() < appendedBefore) {
            since = now;
            appendedBefore = storage.appendedBytes();
        }

        long olderBytes = storage.storedBytes() - (storage.appendedBytes() - appendedBefore);
        boolean exceeded = olderBytes > 2 * storage.neededBytes() + ALLOWANCE_BYTES;
        exceededSince = exceeded ? since : null;
        return exceeded && Duration.between(since, now).compareTo(GRACE) >= 0
                ? storage.storedBytes() + " B are stored, and " + storage.neededBytes() + " B are needed"
                : "";
    }
}
