package io.reprise.broker.engine.state;

import io.reprise.broker.engine.collection.IdRanges;
import io.reprise.broker.engine.collection.PackedMap;
import io.reprise.broker.engine.log.BodyLocation;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.BranchPrepared;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.state.index.EntryFlags;
import io.reprise.broker.engine.state.index.EntryIndex;
import io.reprise.broker.engine.state.index.EntryUsage;
import io.reprise.broker.engine.state.index.LogTotals;
import io.reprise.broker.engine.state.index.LoggedPart;
import java.util.List;
import java.util.Set;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * Counts the references that keep log entries (one row per commit) from being deleted: messages on endpoints, moved
 * messages that share a body [LOG.md L13], messages in the replay log or kept as a topic's recent messages, and
 * prepared XA branches. Used only by the committer thread, except for {@link #entries()} and {@link #uploads()}.
 */
final class EntryReferences {
    private final EntryIndex entries = new EntryIndex();
    /** For each original message, the number of moved messages that share its body. */
    private final PackedMap roots = new PackedMap();

    private final Roaring64NavigableMap history = new Roaring64NavigableMap();
    private final UnusedUploads uploads = new UnusedUploads();
    private boolean recovering;

    UnusedUploads uploads() {
        return uploads;
    }

    void beginRecovery() {
        recovering = true;
    }

    /** Returns the entry index. Safe to call from any thread. */
    EntryIndex entries() {
        return entries;
    }

    /**
     * Adds a new entry, with one reference for each message on each existing endpoint, and one for each message in the
     * replay log. Returns whether the entry filled its index block.
     *
     * @param endpointIds the existing endpoints
     */
    boolean append(long commitNo, EntryHead head, int headBytes, int bodyBytes, Set<Long> endpointIds) {
        if (entries.wasIndexed(commitNo)) {
            return false;
        }
        LoggedPart logged = LoggedPart.of(head.messages());
        int references = logged.messages();
        adoptUploads(head.messages());
        int unreferenced = 0;
        for (MessageSlot slot : head.messages()) {
            int placed = references(slot, endpointIds);
            references += placed;
            unreferenced += placed == 0 && !slot.logged() ? 1 : 0;
        }
        for (Effect effect : head.effects()) {
            if (effect instanceof BranchPrepared prepared) {
                references++;
                adoptUploads(prepared.work().messages());
            }
        }
        long firstMsgId = head.messages().isEmpty() ? 0 : head.messages().get(0).msgId();
        int span = head.messages().isEmpty() ? 0 : (int) (lastIdOf(head) - firstMsgId + 1);
        boolean full =
                entries.append(commitNo, firstMsgId, span, bodyBytes, references, EntryFlags.of(head, logged), logged);
        entries.setEstimate(commitNo, EntryUsage.estimate(head, headBytes, bodyBytes), unreferenced);
        return full;
    }

    /** Records the separately stored bodies (uploads) of these messages. */
    private void adoptUploads(List<MessageSlot> slots) {
        for (MessageSlot slot : slots) {
            BodyLocation.Chunks chunks = slot.body().chunks();
            if (chunks != null) {
                uploads.open().adopt(chunks.upload());
            }
        }
        if (!recovering && EntryFlags.hasUploads(slots)) {
            uploads.referenced(slots);
        }
    }

    /** Frees the large bodies of a completed XA branch that the completing entry has not taken over [LOG.md L32]. */
    void releaseLargeBodies(BranchState branch, EntryHead completing) {
        for (MessageSlot prepared : branch.work().messages()) {
            BodyLocation.Chunks chunks = prepared.body().chunks();
            if (chunks != null
                    && completing.messages().stream()
                            .noneMatch(slot -> chunks.equals(slot.body().chunks()))) {
                uploads.discard(List.of(chunks.upload()));
            }
        }
    }

    private static int references(MessageSlot slot, Set<Long> endpointIds) {
        int references = 0;
        for (Placement placement : slot.placements()) {
            references += endpointIds.contains(placement.endpointId()) ? 1 : 0;
        }
        return references;
    }

    private static long lastIdOf(EntryHead head) {
        return head.messages().get(head.messages().size() - 1).msgId();
    }

    /** Adds the references of a recovered backlog. */
    void recount(Backlog backlog) {
        IdRanges ranges = new IdRanges((lane, first, last) -> entries.retain(first, last));
        backlog.forEach(ranges);
        ranges.flush();
        backlog.notes().forEach((msgId, note) -> {
            if (note.rootMsgId() != 0 && backlog.contains(msgId)) {
                retainRoot(note.rootMsgId());
            }
        });
    }

    /** Adds a reference to the original of a moved message. Does nothing for 0. */
    void retainRoot(long rootMsgId) {
        if (rootMsgId != 0) {
            roots.increment(rootMsgId);
            entries.retain(rootMsgId);
        }
    }

    /** Releases the references of a message that has left an endpoint. */
    void release(long msgId, long rootMsgId) {
        entries.release(msgId);
        if (rootMsgId != 0) {
            long moved = roots.getOrDefault(rootMsgId, 0);
            if (moved > 1) {
                roots.put(rootMsgId, moved - 1);
            } else {
                roots.remove(rootMsgId);
            }
            entries.release(rootMsgId);
        }
    }

    /** Adds a reference to the entry in which an XA branch was prepared. */
    void retainEntry(long commitNo) {
        entries.retainEntry(commitNo);
    }

    /** Releases that reference when the branch is committed or rolled back. */
    void releaseEntry(long commitNo) {
        entries.releaseEntry(commitNo);
    }

    /** Returns whether a moved message shares this message's body. */
    boolean isRoot(long msgId) {
        return roots.containsKey(msgId);
    }

    void apply(HistoryChanges changes) {
        changes.forEach(
                added -> {
                    if (!history.contains(added)) {
                        history.addLong(added);
                        entries.retain(added);
                    }
                },
                removed -> {
                    if (history.contains(removed)) {
                        history.removeLong(removed);
                        entries.release(removed);
                    }
                });
    }

    boolean isInHistory(long msgId) {
        return history.contains(msgId);
    }

    /**
     * Starts a recount by clearing all references except those of the replay log, which follow from its totals. {@link
     * #endRecount} must follow.
     */
    void beginRecount(LogTotals log) {
        recovering = false;
        roots.clear();
        entries.beginRecount(log);
    }

    void endRecount() {
        entries.endRecount();
    }
}
