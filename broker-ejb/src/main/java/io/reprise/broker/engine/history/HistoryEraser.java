package io.reprise.broker.engine.history;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.HistoryNote;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.store.MessageHistoryTable;
import io.reprise.broker.model.store.MessageHistoryBlock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.roaringbitmap.RoaringBitmap;
import org.roaringbitmap.longlong.Roaring64NavigableMap;

/**
 * Removes the headers, keys and exception texts of erased messages from the message history [LOG.md L42]. It searches the blocks oldest
 * first, and rewrites them newest first. A publication, which identifies the later records, is thus blanked last, and a search after a
 * crash finds all that remains. It holds one block and compressed sets of ids. A failed step can be repeated. Not thread-safe.
 */
public final class HistoryEraser {
    private final MessageHistoryTable table;
    private final Selection selection;
    private final long throughCommitNo;
    /** The publications that {@link Selection#isErased} selects. */
    private final Roaring64NavigableMap known = new Roaring64NavigableMap();
    /** Those that only {@link Selection#matches} selects. */
    private final Roaring64NavigableMap matched = new Roaring64NavigableMap();

    private final Roaring64NavigableMap copies = new Roaring64NavigableMap();
    /** Identifies the dropped duplicates of erased messages, which have no id. */
    private final RoaringBitmap headerHashes = new RoaringBitmap();

    private final Deque<Long> offsetsToRewrite = new ArrayDeque<>();
    private long nextOffset;
    private boolean searched;

    /** Decides which messages are erased. */
    public interface Selection {
        boolean isErased(long msgId);

        /** Tests a message by what the history knows. The id is 0 for a dropped duplicate. */
        boolean matches(long msgId, long timeMillis, String topic, HistoryNote.Headers headers);
    }

    /** Blocks until the history has all commits so far. */
    public HistoryEraser(VpnCore core, HistoryWriter writer, Selection selection) {
        this.table = core.store().messageHistory();
        this.selection = selection;
        this.throughCommitNo = core.summary().lastCommitNo();
        writer.catchUp();
    }

    /** Searches the next block. Returns false if there is none. */
    public boolean searchNext() {
        List<MessageHistoryBlock> next = searched ? List.of() : table.list(nextOffset, Long.MAX_VALUE, false, 1);
        if (next.isEmpty()) {
            searched = true;
            return false;
        }
        MessageHistoryBlock block = next.get(0);
        List<EntryHead> records = HistoryRecords.decode(table.content(block.startOffset()));
        records.forEach(this::collect);
        if (records.stream().anyMatch(record -> !blank(record).equals(record))) {
            offsetsToRewrite.push(block.startOffset());
        }
        nextOffset = block.endOffset();
        searched = block.lastCommitNo() >= throughCommitNo;
        return true;
    }

    /** Returns the number of publications found so far. */
    public long found() {
        return known.getLongCardinality() + foundOnlyHere();
    }

    public long foundOnlyHere() {
        return matched.getLongCardinality();
    }

    /** Rewrites the next block, once the search has ended. Returns false if there is none. */
    public boolean rewriteNext() {
        Long offset = offsetsToRewrite.peek();
        if (offset == null) {
            return false;
        }
        HistoryWriter.Block block = new HistoryWriter.Block();
        HistoryRecords.decode(table.content(offset)).forEach(record -> block.add(blank(record)));
        table.rewrite(offset, block.hashes.encode(), block.content.toByteArray());
        offsetsToRewrite.pop();
        return true;
    }

    private void collect(EntryHead record) {
        Map<Long, HistoryNote.Headers> headers = new HashMap<>();
        for (HistoryNote note : HistoryRecords.notes(record)) {
            if (note instanceof HistoryNote.Sent sent) {
                headers.put(sent.msgId(), sent.headers());
            } else if (note instanceof HistoryNote.Corrected corrected && isErased(corrected.rootMsgId())) {
                copies.addLong(corrected.newRootMsgId());
            }
        }
        for (MessageSlot slot : record.messages()) {
            if (slot.alias() == null) {
                collect(slot, headers.getOrDefault(slot.msgId(), HistoryNote.Headers.NONE));
            } else if (isErased(slot.rootMsgId())) {
                copies.addLong(slot.msgId());
            }
        }
    }

    private void collect(MessageSlot slot, HistoryNote.Headers headers) {
        boolean isKnown = selection.isErased(slot.msgId());
        if (isKnown
                || (!slot.isErased()
                        && selection.matches(slot.msgId(), slot.spooledTimeMillis(), slot.topic(), headers))) {
            (isKnown ? known : matched).addLong(slot.msgId());
            hashes(headers).forEach(headerHashes::add);
        }
    }

    private static IntStream hashes(HistoryNote.Headers headers) {
        return Stream.of(headers.messageId(), headers.correlationId())
                .filter(id -> !id.isEmpty())
                .mapToInt(IdHashes::ofHeader);
    }

    private boolean isErased(long msgId) {
        return selection.isErased(msgId) || matched.contains(msgId) || copies.contains(msgId);
    }

    private EntryHead blank(EntryHead record) {
        List<Effect> effects = new ArrayList<>(record.effects());
        effects.set(
                effects.size() - 1,
                new Effect.HistoryNotes(HistoryRecords.notes(record).stream()
                        .map(note -> blank(note, record.lastTimeMillis()))
                        .toList()));
        return record.with(record.messages(), effects).withHoles(this::isErased);
    }

    private HistoryNote blank(HistoryNote note, long timeMillis) {
        if (note instanceof HistoryNote.Sent sent && isErased(sent.msgId())) {
            return new HistoryNote.Sent(sent.msgId(), sent.client(), HistoryNote.Headers.NONE, sent.skips());
        }
        if (note instanceof HistoryNote.Attempt attempt && isErased(attempt.msgId())) {
            return new HistoryNote.Attempt(
                    attempt.endpointId(),
                    attempt.msgId(),
                    attempt.number(),
                    attempt.outcome(),
                    attempt.client(),
                    attempt.exceptionClass(),
                    "");
        }
        if (note instanceof HistoryNote.Duplicate duplicate
                && (hashes(duplicate.headers()).anyMatch(headerHashes::contains)
                        || selection.matches(0, timeMillis, duplicate.topic(), duplicate.headers()))) {
            return new HistoryNote.Duplicate(duplicate.topic(), duplicate.client(), HistoryNote.Headers.NONE);
        }
        return note;
    }
}
