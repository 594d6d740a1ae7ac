package io.reprise.broker.engine.maintenance;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.log.Effect.PreparedWork;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.UploadRef;
import io.reprise.broker.engine.state.UnusedUploads;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.store.LogEntry;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/**
 * Deletes the uploads (large bodies stored ahead of their commit) that no log entry (commit) refers to: those of this server in every run,
 * and those of the VPN's former owners once [LOG.md L4].
 */
public final class UploadSweeper implements BackgroundTask {
    private final VpnCore core;
    private final InstantSource realTime;
    private boolean swept;

    public UploadSweeper(VpnCore core, InstantSource realTime) {
        this.core = core;
        this.realTime = realTime;
    }

    @Override
    public synchronized void runOnce() {
        UnusedUploads uploads = core.uploads();
        List<UploadRef> decided = uploads.decided();
        List<UploadRef> decidedBodies = uploads.open().decided();
        if (!decided.isEmpty() || !decidedBodies.isEmpty()) {
            // An empty write waits for earlier entries, and fails if one that may use the uploads has an unknown
            // outcome.
            core.write(draft -> {}).await().orThrow();
            uploads.settled(decided);
            uploads.open().settled(decidedBodies);
        }
        uploads.open().discardIdle(realTime.millis());
        List<UploadRef> unused = uploads.takeUnused();
        try {
            core.store().deleteUploads(unused);
        } catch (RuntimeException e) {
            uploads.discard(unused);
            throw e;
        }

        if (!swept) {
            sweepFormerOwners();
        }
    }

    private void sweepFormerOwners() {
        List<UploadRef> referenced = new ArrayList<>();
        // After a log repair, only the checkpoint may know an XA branch's uploads.
        // Branches and slots come first, because a commit passes their large bodies on to a new entry.
        for (PreparedWork work : core.callOnCommitter(VpnState::undecidedWork)) {
            Reclaimer.collect(work.messages(), referenced);
            Reclaimer.collectLargeBodies(work.messages(), referenced);
        }
        for (long commitNo : core.entries().withUploads()) {
            for (LogEntry entry : core.store().readHeads(commitNo, commitNo)) {
                if (!EntryCodec.isIntact(entry.head())) {
                    // Any upload could belong to this entry, whose metadata may yet be restored.
                    swept = true;
                    return;
                }
                Reclaimer.collect(EntryCodec.decode(entry.head()), referenced);
            }
        }
        core.store().sweepUploads(new HashSet<>(referenced));
        swept = true;
    }
}
