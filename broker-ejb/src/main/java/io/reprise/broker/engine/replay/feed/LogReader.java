package io.reprise.broker.engine.replay.feed;

import io.reprise.broker.engine.deliver.read.MessageReader;
import io.reprise.broker.engine.deliver.read.StoredContent;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.index.EntryIndex;
import io.reprise.broker.engine.state.index.LoggedIndex;
import io.reprise.broker.engine.state.index.LoggedIndex.Cut;
import io.reprise.broker.engine.state.index.LoggedIndex.LoggedEntry;
import io.reprise.broker.engine.state.index.SizedReads;
import io.reprise.broker.engine.store.StoreUnavailableException;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.store.LogEntry;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.roaringbitmap.longlong.PeekableLongIterator;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Reads the replay log page by page from the metadata (heads) of log entries (one row per commit), and tolerates
 * concurrent trimming. The index lets it skip entries without logged messages. A corrupt head loses only its own
 * messages [LOG.md L11]. Thread-safe. It blocks on the database, but each read is short [LOG.md L18].
 */
public record LogReader(VpnStore store, EntryIndex index) {
    private static final System.Logger LOG = SafeLogger.of(LogReader.class);

    private static final int ENTRIES_PER_PAGE = 1_024;
    /** A page ends once this many bytes of heads have been read. */
    private static final long HEAD_BYTES_PER_PAGE = 256 << 10;

    /**
     * One page of logged messages.
     *
     * @param slots in the requested order; may be empty even if more pages follow
     * @param scannedThroughMsgId the last id scanned, from which the next page continues
     * @param isLast whether the scan reached the end
     * @param lost the scanned entries whose heads are corrupt or missing
     */
    public record Page(List<MessageSlot> slots, long scannedThroughMsgId, boolean isLast, List<LoggedEntry> lost) {}

    /**
     * Returns the next page of an id range, in ascending order.
     *
     * @param msgId exclusive; need not be in the log
     * @param throughMsgId inclusive; must already have been assigned
     * @throws io.reprise.broker.engine.store.StoreUnavailableException if the database is unavailable
     */
    public Page after(long msgId, long throughMsgId) {
        return after(msgId, throughMsgId, Long.MAX_VALUE);
    }

    /** Like {@link #after(long, long)}, and reads no more entries than it takes to find a positive number of messages. */
    public Page after(long msgId, long throughMsgId, long wantedMessages) {
        int maxEntries = (int) Math.min(ENTRIES_PER_PAGE, wantedMessages);
        List<LoggedEntry> entries = index.logged().entries(msgId, throughMsgId, maxEntries);
        HeadBatch batch = read(enoughFor(wantedMessages, entries, entry -> entry.lastMsgId() - msgId));
        boolean isLast = entries.size() < maxEntries && batch.entries() == entries.size();
        long scanned = isLast
                ? throughMsgId
                : Math.min(throughMsgId, entries.get(batch.entries() - 1).lastMsgId());
        batch.slots().removeIf(slot -> slot.msgId() <= msgId || slot.msgId() > throughMsgId);
        return new Page(batch.slots(), scanned, isLast, batch.lost());
    }

    /**
     * Returns the page before an id, in descending order.
     *
     * @param msgId exclusive; need not be in the log
     * @param wantedMessages positive; the page may have more or fewer
     * @throws io.reprise.broker.engine.store.StoreUnavailableException if the database is unavailable
     */
    public Page before(long msgId, long wantedMessages) {
        int maxEntries = (int) Math.min(ENTRIES_PER_PAGE, wantedMessages);
        List<LoggedEntry> entries = index.logged().entriesBelow(msgId, maxEntries);
        HeadBatch batch = read(enoughFor(wantedMessages, entries, entry -> msgId - entry.firstMsgId()));
        boolean isLast = entries.size() < maxEntries && batch.entries() == entries.size();
        long scanned = isLast ? 0 : entries.get(batch.entries() - 1).firstMsgId();
        batch.slots().removeIf(slot -> slot.msgId() >= msgId);
        batch.slots().sort(Comparator.comparingLong(MessageSlot::msgId).reversed());
        return new Page(batch.slots(), scanned, isLast, batch.lost());
    }

    /** @param idsFromStart the distance from the page's start to an entry's far end, because the page may start within the first entry */
    private static List<LoggedEntry> enoughFor(
            long wantedMessages, List<LoggedEntry> entries, ToLongFunction<LoggedEntry> idsFromStart) {
        int count = 0;
        for (long messages = 0; count < entries.size() && messages < wantedMessages; count++) {
            LoggedEntry entry = entries.get(count);
            messages += Math.min(entry.messages(), idsFromStart.applyAsLong(entry));
        }
        return entries.subList(0, count);
    }

    /** Returns the first id logged at or after this time, or 0 if there is none. */
    public long firstMsgIdAtOrAfter(long timeMillis) {
        return index.logged().firstMsgIdAtOrAfter(timeMillis);
    }

    /** Counts the logged messages in a range, from the index. An entry partly in the range counts in full. */
    public long count(long fromMsgIdExclusive, long throughMsgId) {
        return index.logged().count(fromMsgIdExclusive, throughMsgId);
    }

    /** Returns whether the replay log holds a message. Reads the database only if its entry is partly logged. */
    public boolean isLogged(long msgId) {
        List<LoggedEntry> entry = index.logged().entries(msgId - 1, msgId, 1);
        return !entry.isEmpty() && (entry.get(0).isFullyLogged() || slot(msgId) != null);
    }

    /** Returns a message's content, or null if the replay log does not hold it. Consecutive calls share the reader's cache and read-ahead. */
    public @Nullable StoredContent content(long msgId, MessageReader reader) {
        List<LoggedEntry> entry = index.logged().entries(msgId - 1, msgId, 1);
        if (entry.isEmpty() || msgId <= index.logged().trimmedThroughMsgId()) {
            return null;
        }
        boolean isLogged = entry.get(0).isFullyLogged()
                || Optional.ofNullable(reader.slot(msgId))
                        .filter(MessageSlot::logged)
                        .isPresent();
        return isLogged ? reader.read(msgId) : null;
    }

    /** Returns those of the ids that the replay log holds. Reads the database only for entries that are partly logged. */
    public Roaring64Bitmap loggedAmong(Roaring64Bitmap msgIds) {
        Roaring64Bitmap logged = new Roaring64Bitmap();
        PeekableLongIterator ids = msgIds.getLongIterator();
        while (ids.hasNext()) {
            List<LoggedEntry> entries = index.logged().entries(ids.peekNext() - 1, Long.MAX_VALUE, ENTRIES_PER_PAGE);
            if (entries.isEmpty()) {
                break;
            }
            List<LoggedEntry> partial = new ArrayList<>();
            for (LoggedEntry entry : entries) {
                if (takeThrough(entry, ids, logged) && !entry.isFullyLogged()) {
                    partial.add(entry);
                }
            }
            while (!partial.isEmpty()) {
                HeadBatch batch = read(partial);
                batch.slots().stream()
                        .mapToLong(MessageSlot::msgId)
                        .filter(msgIds::contains)
                        .forEach(logged::addLong);
                partial.subList(0, batch.entries()).clear();
            }
        }
        return logged;
    }

    /** Returns the metadata of those messages that the replay log holds, by id, and reports those whose head is lost. */
    public Map<Long, MessageSlot> slots(Set<Long> msgIds, Consumer<Long> onLost) {
        List<LoggedEntry> entries = new ArrayList<>();
        for (long msgId : new TreeSet<>(msgIds)) {
            if (entries.isEmpty() || entries.get(entries.size() - 1).lastMsgId() < msgId) {
                entries.addAll(index.logged().entries(msgId - 1, msgId, 1));
            }
        }
        Map<Long, MessageSlot> found = new HashMap<>();
        while (!entries.isEmpty()) {
            HeadBatch batch = read(entries.subList(0, Math.min(entries.size(), ENTRIES_PER_PAGE)));
            batch.slots().stream()
                    .filter(slot -> msgIds.contains(slot.msgId()))
                    .forEach(slot -> found.put(slot.msgId(), slot));
            for (LoggedEntry lost : batch.lost()) {
                msgIds.stream()
                        .filter(msgId -> msgId >= lost.firstMsgId() && msgId <= lost.lastMsgId())
                        .forEach(onLost);
            }
            entries.subList(0, batch.entries()).clear();
        }
        return found;
    }

    /** Advances past an entry, and adds its ids if it is fully logged. Returns whether it has any of them. */
    private static boolean takeThrough(LoggedEntry entry, PeekableLongIterator ids, Roaring64Bitmap logged) {
        boolean hasAny = false;
        while (ids.hasNext() && ids.peekNext() <= entry.lastMsgId()) {
            long msgId = ids.next();
            hasAny = msgId >= entry.firstMsgId();
            if (hasAny && entry.isFullyLogged()) {
                logged.addLong(msgId);
            }
        }
        return hasAny;
    }

    /**
     * Returns a logged message's metadata, or null if the replay log does not hold it.
     *
     * @throws io.reprise.broker.engine.store.StoreUnavailableException if the database is unavailable
     */
    public @Nullable MessageSlot slot(long msgId) {
        for (MessageSlot slot :
                read(index.logged().entries(msgId - 1, msgId, 1)).slots()) {
            if (slot.msgId() == msgId) {
                return slot;
            }
        }
        return null;
    }

    /**
     * Prepares to trim everything before a message. If the message is inside an entry, that entry's head is read now.
     *
     * @param msgId exclusive; need not be in the log
     * @return a function that computes the cut at the time of trimming
     * @throws io.reprise.broker.engine.store.StoreUnavailableException if the database is unavailable
     */
    public Function<LoggedIndex, Cut> cutBefore(long msgId) {
        List<LoggedEntry> entries = index.logged().entries(msgId - 1, msgId, 1);
        if (entries.isEmpty()) {
            return loggedIndex -> loggedIndex.entirelyBelow(msgId);
        }
        long firstOfEntry = entries.get(0).firstMsgId();
        List<MessageSlot> slots = read(entries).slots();
        List<MessageSlot> part =
                slots.stream().filter(slot -> slot.msgId() < msgId).toList();
        // Trim up to just before the first remaining message, so that the log starts with it.
        long throughMsgId = part.size() == slots.size()
                ? entries.get(0).lastMsgId()
                : slots.get(part.size()).msgId() - 1;
        return loggedIndex -> withPart(loggedIndex, loggedIndex.entirelyBelow(firstOfEntry), part, throughMsgId);
    }

    private static Cut withPart(LoggedIndex loggedIndex, Cut whole, List<MessageSlot> part, long throughMsgId) {
        long trimmedThroughMsgId = loggedIndex.trimmedThroughMsgId();
        List<MessageSlot> toTrim =
                part.stream().filter(slot -> slot.msgId() > trimmedThroughMsgId).toList();
        return toTrim.isEmpty()
                ? whole
                : new Cut(
                        throughMsgId,
                        toTrim.get(toTrim.size() - 1).spooledTimeMillis(),
                        whole.messages() + toTrim.size(),
                        whole.sizeBytes()
                                + toTrim.stream()
                                        .mapToLong(MessageSlot::sizeBytes)
                                        .sum());
    }

    /** The logged messages, in entry order, of the first {@code entries} entries that were requested. */
    private record HeadBatch(int entries, List<MessageSlot> slots, List<LoggedEntry> lost) {}

    /** Reads the heads of as many entries as fit in a page. */
    private HeadBatch read(List<LoggedEntry> entries) {
        Map<Long, LogEntry> heads = new HashMap<>();
        List<Long> commitNos = entries.stream().map(LoggedEntry::commitNo).toList();
        new SizedReads(store, index)
                .heads(commitNos, HEAD_BYTES_PER_PAGE)
                .forEach(head -> heads.put(head.commitNo(), head));
        List<MessageSlot> slots = new ArrayList<>();
        long trimmedThroughMsgId = index.logged().trimmedThroughMsgId();
        int examined = entries.size();
        while (examined > 1 && !heads.containsKey(commitNos.get(examined - 1)) && !heads.isEmpty()) {
            examined--;
        }
        List<LoggedEntry> lost = new ArrayList<>();
        for (LoggedEntry entry : entries.subList(0, examined)) {
            if (!collect(entry, heads.get(entry.commitNo()), trimmedThroughMsgId, slots)) {
                lost.add(entry);
            }
        }
        return new HeadBatch(examined, slots, lost);
    }

    /** Adds an entry's logged messages to {@code slots}. Returns false if they are lost. */
    private boolean collect(
            LoggedEntry entry, @Nullable LogEntry head, long trimmedThroughMsgId, List<MessageSlot> slots) {
        if (entry.lastMsgId() <= trimmedThroughMsgId) {
            return true;
        }
        String problem = "is missing";
        if (head != null) {
            try {
                List<MessageSlot> entrySlots = EntryCodec.decode(head.head()).messages();
                for (MessageSlot slot : entrySlots) {
                    if (slot.logged() && slot.msgId() > trimmedThroughMsgId) {
                        slots.add(slot);
                    }
                }
                return !entrySlots.isEmpty(); // A log repair leaves an entry without messages.
            } catch (MalformedWireException e) {
                problem = "is damaged: " + e.getMessage();
            }
        }
        LOG.log(
                System.Logger.Level.ERROR,
                "log entry {0} of VPN ''{1}'' {2}; the replay log has lost {3} messages, {4} to {5}",
                entry.commitNo(),
                store.vpn(),
                problem,
                entry.messages(),
                entry.firstMsgId(),
                entry.lastMsgId());
        return false;
    }

    /** Runs a read, and reports an unavailable database as a failure to read the replay log. */
    public static <T> T translatingReadFailures(Supplier<T> read) {
        try {
            return read.get();
        } catch (StoreUnavailableException e) {
            throw e.readFailure("the replay log");
        }
    }
}
