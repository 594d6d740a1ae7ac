package io.reprise.broker.engine.erasure;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.log.DelayedSlots;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.HistoryNote;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.erasure.ErasurePlace;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.ArrivedMessage;
import io.reprise.broker.model.store.LogEntry;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.roaringbitmap.RoaringBitmap;

/** Searches a job's next log entries. It changes the job only after its last read, so a failed search can be repeated. Used once. */
final class PageSearch {
    /** Bounds a job's sets of ids, and so its heap and its row. More messages take several rounds. */
    static final int ROUND_SIZE = 100_000;

    private static final int PAGE_ENTRIES = 4_096;
    private static final int PAGE_BYTES = 4 << 20;

    private final ErasureContext context;
    private final VpnCore core;
    private final JobRecord job;
    private final ContentScanner contents;
    /** False after the request's commit and in a full round, where only copies and pending messages are wanted. */
    private final boolean takesAll;

    private final Map<Long, MessageSlot> found = new LinkedHashMap<>();
    private final Set<Long> toScrub = new HashSet<>();
    private final RoaringBitmap copiedLive = new RoaringBitmap();
    private long matchedMsgs;
    private long unreadable;

    PageSearch(ErasureContext context, JobRecord job) {
        this.context = context;
        this.core = context.core();
        this.job = job;
        this.contents = new ContentScanner(core);
        this.takesAll = job.scannedCommitNo < job.request.commitNo() && !job.isFull();
    }

    /** Searches one page, which ends at this entry at the latest. Returns whether it found a message. */
    boolean run(long throughCommitNo) {
        long from = job.scannedCommitNo + 1;
        List<Long> page = core.entries().page(from, throughCommitNo, PAGE_ENTRIES, PAGE_BYTES);
        long last = page.isEmpty() ? throughCommitNo : page.get(page.size() - 1);
        boolean readsBodies = takesAll && job.criteria.needsContent();
        List<LogEntry> entries = readsBodies
                ? core.store().scanEntries(from, last)
                : core.store().readHeads(from, last);
        entries.forEach(this::examine);
        addToJob(places(), last);
        return !found.isEmpty();
    }

    /** What got its id after the request has been counted in its earlier place. */
    private List<ErasurePlace> places() {
        List<MessageSlot> slots = found.values().stream()
                .filter(slot -> slot.msgId() <= job.request.lastMsgId())
                .toList();
        if (slots.isEmpty()) {
            return List.of();
        }
        Set<Long> recent = context.live().eraser().inHistory(slots);
        return core.callOnCommitter(state -> {
            Holders holders = new Holders(core, state);
            return slots.stream()
                    .flatMap(slot -> holders.places(slot, recent.contains(slot.msgId())).stream())
                    .toList();
        });
    }

    private void addToJob(List<ErasurePlace> places, long scanned) {
        places.forEach(place -> job.count(place, 1));
        found.keySet().forEach(job.msgIds::addLong);
        found.keySet().forEach(job.held::addLong);
        toScrub.forEach(job.commitNos::addLong);
        job.copiedLive.or(copiedLive);
        job.matchedMsgs += matchedMsgs;
        job.unreadable += unreadable;
        job.scannedCommitNo = scanned;
        long size = Math.max(job.msgIds.getLongCardinality(), job.commitNos.getLongCardinality());
        if (takesAll && size >= ROUND_SIZE && scanned < job.request.commitNo()) {
            job.nextRoundCommitNo = scanned;
        }
    }

    private void examine(LogEntry entry) {
        EntryHead head = EntryCodec.isIntact(entry.head()) ? EntryCodec.decode(entry.head()) : null;
        if (head == null || head.effects().stream().anyMatch(Effect.EpochOpened.class::isInstance)) {
            // A repaired entry looks like a takeover's, but keeps its body.
            unreadable += takesAll && (head == null || entry.bodyBytes() > 0) ? 1 : 0;
            return;
        }
        int before = found.size();
        for (MessageSlot slot : head.messages()) {
            if (slot.alias() != null ? isFound(slot.rootMsgId()) : isLiveCopyOfFound(slot, entry)) {
                found.put(slot.msgId(), slot);
            } else if (slot.body().length() > 0 && matches(slot, entry)) {
                addMatch(slot);
            }
        }
        if (found.size() > before || hasAttemptOfFound(head) || hasLeftovers(head)) {
            toScrub.add(entry.commitNo());
        }
    }

    private void addMatch(MessageSlot slot) {
        found.put(slot.msgId(), slot);
        matchedMsgs += takesAll ? 1 : 0;
        if (slot.isPlacedOn(VpnState.SNAPSHOTS) || slot.direct()) {
            copiedLive.add(slot.body().crc32c());
        }
    }

    private boolean isFound(long msgId) {
        return found.containsKey(msgId) || job.msgIds.contains(msgId);
    }

    private boolean matches(MessageSlot slot, LogEntry entry) {
        if (!job.criteria.matchesId(slot.msgId())) {
            return false;
        }
        boolean isLater = slot.msgId() > job.request.lastMsgId();
        if (takesAll || (isLater && job.pending.contains(slot.body().crc32c()))) {
            return matchesTopicAndSelector(slot, entry);
        }
        // A delayed message may become due and be reclaimed before the search reaches it. Only its copy is left then.
        return isLater
                && job.request.hadDelayed()
                && entry.commitNo() <= job.searchEndCommitNo
                && !slot.direct()
                && isOnlyLive(slot)
                && matchesTopicAndSelector(slot, entry)
                && wasDelayed(slot, entry);
    }

    private boolean matchesTopicAndSelector(MessageSlot slot, LogEntry entry) {
        return job.criteria.matchesTopic(slot.topic())
                && (!job.criteria.needsContent() || test(slot, entry, message -> matchesContent(slot, message)));
    }

    private boolean matchesContent(MessageSlot slot, Message message) {
        ArrivedMessage arrived = new ArrivedMessage(message, slot.spooledTimeMillis());
        boolean matches = job.criteria.matchesContent(arrived);
        if (!matches && job.nearMiss.isEmpty()) {
            job.nearMiss = job.criteria.nearMiss(slot.msgId(), arrived);
        }
        return matches;
    }

    /** A delayed message is stored again when it is due, and a direct one as a snapshot. Only the content links them. */
    private boolean isLiveCopyOfFound(MessageSlot slot, LogEntry entry) {
        int crc32c = slot.body().crc32c();
        return (job.copiedLive.contains(crc32c) || copiedLive.contains(crc32c))
                && isOnlyLive(slot)
                && (slot.direct() ? takesAll && DelayedSlots.isSnapshot(slot) : wasDelayed(slot, entry))
                && matchesTopicAndSelector(slot, entry);
    }

    private static boolean isOnlyLive(MessageSlot slot) {
        return slot.body().length() > 0
                && !slot.logged()
                && slot.deliveryTimeMillis() == 0
                && slot.placements().stream().allMatch(placement -> placement.endpointId() == VpnState.SNAPSHOTS);
    }

    private boolean wasDelayed(MessageSlot slot, LogEntry entry) {
        return test(slot, entry, message -> message.deliveryTimeMillis() != 0);
    }

    /** The entry of an unreadable message is scrubbed, which removes the message if nothing needs it. */
    private boolean test(MessageSlot slot, LogEntry entry, Predicate<Message> condition) {
        try {
            Message message = contents.read(slot, entry);
            if (message != null) {
                return condition.test(message);
            }
        } catch (BrokerException | MalformedWireException damaged) {
            unreadable += core.entries().isAlive(entry.commitNo()) ? 1 : 0;
        }
        toScrub.add(entry.commitNo());
        return false;
    }

    private boolean hasAttemptOfFound(EntryHead head) {
        return head.effects().stream()
                .anyMatch(effect -> effect instanceof Effect.HistoryNotes notes
                        && notes.notes().stream()
                                .anyMatch(note ->
                                        note instanceof HistoryNote.Attempt attempt && isFound(attempt.msgId())));
    }

    private boolean hasLeftovers(EntryHead head) {
        Leftovers leftovers = new Leftovers(core);
        return takesAll
                ? leftovers.areIn(head)
                : leftovers.areInSessionChanges(head) || (!job.pending.isEmpty() && leftovers.areInUploads(head));
    }
}
