package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.live.LiveFeed;
import io.reprise.broker.engine.log.DelayedSlots;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.engine.state.index.EntryIndex;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.store.LogEntry;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds what subscribers without a queue need from the metadata of log entries (commits): all retained messages (snapshots),
 * and the newest messages from the {@link HistoryRange} [LOG.md L28]. Runs on the recovery thread, before the VPN serves clients.
 *
 * @param originCommitNo the first entry since the VPN was created or last restored from a backup
 */
record SubjectRecovery(VpnStore store, VpnState state, SubjectHeads heads, LiveFeed live, long originCommitNo) {
    private static final System.Logger LOG = SafeLogger.of(SubjectRecovery.class);
    private static final int SNAPSHOT_ENTRIES_PER_PAGE = 1_000;
    private static final long PAGE_BYTES = 4 << 20;

    /** Passes the stored messages to the {@link SubjectHeads} and the live feed, in id order. */
    void run(VpnSettings settings, long nowMillis) {
        HistoryRange range = new HistoryRange(store, state, originCommitNo, settings, nowMillis);
        long from = range.fromCommitNo();
        live.recovering(range.missingThroughMsgId());
        long olderSnapshots = restoreOlderSnapshots(from);
        range.forEach(entry -> restoreEntry(entry, range.afterMsgId()));
        live.recoveredThrough(state.lastMsgId());
        LOG.log(
                System.Logger.Level.DEBUG,
                "VPN ''{0}'': restoring {1} older snapshots, and subjects from entries {2} to {3}",
                store.vpn(),
                olderSnapshots,
                from,
                state.lastCommitNo());
    }

    private static @Nullable EntryHead head(LogEntry entry) {
        try {
            return EntryCodec.decode(entry.head());
        } catch (MalformedWireException e) {
            LOG.log(
                    System.Logger.Level.ERROR,
                    "log entry " + entry.commitNo() + " of VPN '" + entry.vpn()
                            + "' is damaged; the history of its subjects is reset",
                    e);
            return null;
        }
    }

    /** Restores the snapshots stored before the given entry, and returns their number. */
    private long restoreOlderSnapshots(long beforeCommitNo) {
        Set<Long> sorted = new TreeSet<>();
        state.snapshots().forEach((lane, msgId) -> {
            EntryIndex.Location location = state.entries().find(msgId);
            if (location.exists() && location.commitNo() < beforeCommitNo) {
                sorted.add(location.commitNo());
            }
        });
        List<Long> commitNos = List.copyOf(sorted);
        long[] restored = {0};
        int done = 0;
        while (done < commitNos.size()) {
            List<Long> page = commitNos.subList(done, Math.min(commitNos.size(), done + SNAPSHOT_ENTRIES_PER_PAGE));
            List<LogEntry> entries = store.readHeads(page, PAGE_BYTES);
            entries.forEach(entry -> restored[0] += restoreEntry(entry, Long.MAX_VALUE));
            done += Math.max(1, entries.size());
        }
        return restored[0];
    }

    /** Restores the messages of an entry, and returns how many of them are snapshots. */
    private int restoreEntry(LogEntry entry, long historyAfterMsgId) {
        EntryHead head = head(entry);
        int snapshots = 0;
        for (MessageSlot slot : head == null ? List.<MessageSlot>of() : head.messages()) {
            boolean inHistory = slot.msgId() > historyAfterMsgId;
            boolean snapshot =
                    SubjectHeads.isSnapshot(slot) && state.snapshots().contains(slot.msgId());
            if (SubjectHeads.isOnSubject(slot) && (snapshot || inHistory && !slot.direct())) {
                heads.recovered(slot, snapshot, inHistory);
                live.recovered(slot, snapshot, inHistory);
                snapshots += snapshot ? 1 : 0;
            } else if (DelayedSlots.isDelayed(slot) && state.snapshots().contains(slot.msgId())) {
                heads.delayed.add(slot);
                live.recovered(slot, false, false);
            }
        }
        return snapshots;
    }
}
