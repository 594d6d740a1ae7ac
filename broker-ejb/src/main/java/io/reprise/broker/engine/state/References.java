package io.reprise.broker.engine.state;

import io.reprise.broker.engine.collection.PackedMap;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.Effect.BranchPrepared;
import io.reprise.broker.engine.log.Effect.Opened;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.log.Placement;
import java.util.List;
import java.util.Set;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * What keeps entries of the log alive: messages on endpoints, messages that were moved and have the body of another [LOG.md L13],
 * messages in the replay log or the history, and prepared branches. Not thread-safe, but for {@link #entries()} and {@link #uploads()}: the committer's.
 */
final class References {
    private final EntryIndex entries = new EntryIndex();
    /** Messages whose bodies moved ones have, and how many of those there are. */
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

    /** The entries of the log; any thread. */
    EntryIndex entries() {
        return entries;
    }

    /**
     * Notes a new entry, with a reference for each message on each endpoint that exists, and for each that is logged; whether it filled
     * its block of the index.
     *
     * @param endpointIds those that exist
     */
    boolean append(long commitNo, EntryHead head, int headBytes, int bodyBytes, Set<Long> endpointIds) {
        if (entries.knows(commitNo)) {
            return false;
        }
        LoggedPart logged = LoggedPart.of(head.messages());
        int references = logged.messages();
        int flags = uploads(head.messages()) | (logged.messages() > 0 ? IndexBlock.LOGGED : 0);
        int unreferenced = 0;
        for (MessageSlot slot : head.messages()) {
            int placed = references(slot, endpointIds);
            references += placed;
            unreferenced += placed == 0 && !slot.logged() ? 1 : 0;
        }
        for (Effect effect : head.effects()) {
            if (effect instanceof Opened) {
                flags |= IndexBlock.OPENING;
            } else if (effect instanceof BranchPrepared prepared) {
                references++;
                flags |= IndexBlock.UNMEASURED | uploads(prepared.work().messages());
            }
        }
        long firstMsgId = head.messages().isEmpty() ? 0 : head.messages().get(0).msgId();
        int span = head.messages().isEmpty() ? 0 : (int) (lastIdOf(head) - firstMsgId + 1);
        boolean full = entries.append(commitNo, firstMsgId, span, bodyBytes, references, flags, logged);
        entries.estimated(commitNo, EntryUsage.estimate(head, headBytes, bodyBytes), unreferenced);
        return full;
    }

    /** Notes the uploads of these messages, and returns the flags that they give their entry. */
    private int uploads(List<MessageSlot> slots) {
        for (MessageSlot slot : slots) {
            if (slot.body().upload() != null) {
                if (!recovering) {
                    uploads.referenced(slots);
                }
                return IndexBlock.UPLOADS | IndexBlock.UNMEASURED;
            }
        }
        return 0;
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

    /** A message is on an endpoint; {@code rootMsgId} is that whose body it has, 0 if its own. */
    void refer(long msgId, long rootMsgId) {
        entries.refer(msgId);
        referRoot(rootMsgId);
    }

    /** A moved message has this one's body; 0 = none. */
    void referRoot(long rootMsgId) {
        if (rootMsgId != 0) {
            roots.put(rootMsgId, roots.getOrDefault(rootMsgId, 0) + 1);
            entries.refer(rootMsgId);
        }
    }

    /** A message left an endpoint. */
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

    /** A branch is prepared in this entry. */
    void referEntry(long commitNo) {
        entries.referEntry(commitNo);
    }

    /** The branch prepared in this entry is decided. */
    void releaseEntry(long commitNo) {
        entries.releaseEntry(commitNo);
    }

    /** Whether a moved message has this one's body. */
    boolean isRoot(long msgId) {
        return roots.containsKey(msgId);
    }

    void apply(HistoryChanges changes) {
        changes.forEach(
                added -> {
                    if (!history.contains(added)) {
                        history.addLong(added);
                        entries.refer(added);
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

    /** All are to be counted anew, but those of the replay log, which has these totals; then {@link #buryUnreferenced}. */
    void forget(LogTotals log) {
        recovering = false;
        roots.clear();
        entries.forgetReferences(log);
    }

    void buryUnreferenced() {
        entries.buryUnreferenced();
    }
}
