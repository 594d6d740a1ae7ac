package io.reprise.broker.engine.repair;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.state.index.IndexDamage;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.LogDamage;
import java.util.List;
import java.util.Map;

/**
 * The action {@code repairLog} on a VPN that is served. It reads the whole paged index, which rebuilds what is damaged as any read would
 * [LOG.md L57]. Blocks on the database.
 *
 * @param checkpoint tries to write a checkpoint
 */
public record IndexRepair(VpnCore core, Runnable checkpoint) {
    /** Reports all damage since the last repair. Unless this is a dry run, it stores the rebuilt rows and ends their alarm. */
    public LogDamage run(boolean dryRun) {
        try {
            core.paging().checkSegments();
        } catch (StoreUnavailableException e) {
            throw e.readFailure("the index of the log");
        }
        List<IndexDamage.Finding> findings = core.entries().damage().findings();
        if (!dryRun && !findings.isEmpty()) {
            requireRebuilt(findings);
            store();
            findings.forEach(core.entries().damage()::forget);
        }
        return new LogDamage(
                List.of(),
                Map.of(),
                List.of(),
                findings.stream().map(IndexDamage.Finding::text).toList());
    }

    private static void requireRebuilt(List<IndexDamage.Finding> findings) {
        for (IndexDamage.Finding finding : findings) {
            if (!finding.isRebuilt()) {
                throw new BrokerException(
                        ErrorCode.CORRUPT_CHECKPOINT, finding.text() + ". Restore those rows, or a backup");
            }
        }
    }

    private void store() {
        checkpoint.run();
        if (core.entries().damage().unwrittenRows() > 0) {
            throw new BrokerException(
                    ErrorCode.NOT_STORED,
                    "The index was rebuilt, but no checkpoint could store it yet. See the server log");
        }
    }
}
