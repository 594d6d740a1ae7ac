package io.reprise.broker.engine.state.index;

import io.reprise.broker.engine.collection.PackedColumn;
import io.reprise.broker.model.message.WireReader;
import org.jspecify.annotations.Nullable;

/**
 * The replay log data of an {@link IndexBlock}'s log entries (one row per commit). It exists only
 * for blocks with messages in the replay log. A <em>slot</em> is an entry's position in the block. Guarded by {@link EntryIndex}.
 */
final class LoggedColumns {
    private final PackedColumn messages = PackedColumn.zeros(IndexBlock.ENTRIES);
    private final PackedColumn firstOffset = PackedColumn.zeros(IndexBlock.ENTRIES);
    private final PackedColumn sizeBytes = PackedColumn.zeros(IndexBlock.ENTRIES);
    private final PackedColumn timeMillis = PackedColumn.zeros(IndexBlock.ENTRIES);
    /** The first slot on which the replay log still has references. */
    private int first = IndexBlock.ENTRIES;

    private int last = -1;

    /** The sum of the slots from {@link #first} on. */
    private LogPosition total = LogPosition.ZERO;

    private LogPosition end = LogPosition.ZERO;

    /** Slots must be set in order. {@code entryFirstMsgId} need not belong to a logged message. */
    void set(int slot, long entryFirstMsgId, LoggedPart part) {
        messages.set(slot, part.messages());
        firstOffset.set(slot, part.firstMsgId() - entryFirstMsgId);
        sizeBytes.set(slot, part.sizeBytes());
        timeMillis.set(slot, part.timeMillis());
        total = total.plus(part.messages(), part.sizeBytes());
        first = first > last ? slot : first;
        last = slot;
    }

    LoggedPart part(int slot, long entryFirstMsgId) {
        return new LoggedPart(messages(slot), sizeBytes(slot), timeMillis(slot), entryFirstMsgId + firstOffset(slot));
    }

    int messages(int slot) {
        return messages.getInt(slot);
    }

    int firstOffset(int slot) {
        return firstOffset.getInt(slot);
    }

    long sizeBytes(int slot) {
        return sizeBytes.get(slot);
    }

    long timeMillis(int slot) {
        return timeMillis.get(slot);
    }

    LogPosition total() {
        return total;
    }

    /** Returns the position after the last slot. */
    LogPosition end() {
        return end;
    }

    void endAt(LogPosition position) {
        end = position;
    }

    /** Returns the position before a slot, from {@link #first()} to one after {@link #last()}. */
    LogPosition before(int slot) {
        long earlierMessages = 0;
        long earlierBytes = 0;
        for (int earlier = first; earlier < slot; earlier++) {
            earlierMessages += messages(earlier);
            earlierBytes += sizeBytes(earlier);
        }
        return end.minus(total).plus(earlierMessages, earlierBytes);
    }

    /** Returns the first slot on which the replay log still has references; above {@link #last()} if there is none. */
    int first() {
        return first;
    }

    /** Returns the last slot with logged messages. */
    int last() {
        return last;
    }

    /** Advances past the first slot, whose messages have all been trimmed. */
    void dropFirst() {
        total = total.plus(-messages(first), -sizeBytes(first));
        do {
            first++;
        } while (first <= last && messages(first) == 0);
    }

    /** Collects what {@link IndexBlockCodec} wrote for each logged slot, in order. */
    static final class Reader {
        private final long[] messages = new long[IndexBlock.ENTRIES];
        private final long[] firstOffset = new long[IndexBlock.ENTRIES];
        private final long[] sizeBytes = new long[IndexBlock.ENTRIES];
        private final long[] timeMillis = new long[IndexBlock.ENTRIES];
        private final LoggedColumns columns = new LoggedColumns();
        private long previousTimeMillis;
        private long totalMessages;
        private long totalBytes;

        void read(int slot, WireReader in) {
            messages[slot] = in.readVarInt();
            firstOffset[slot] = in.readVarInt();
            sizeBytes[slot] = in.readVarLong();
            previousTimeMillis += in.readVarLong();
            timeMillis[slot] = previousTimeMillis;
            totalMessages += messages[slot];
            totalBytes += sizeBytes[slot];
            if (messages[slot] > 0) {
                columns.first = Math.min(columns.first, slot);
                columns.last = slot;
            }
        }

        /** Returns null if no slot is logged. */
        @Nullable
        LoggedColumns pack() {
            int slots = columns.last + 1;
            columns.messages.setAll(messages, slots);
            columns.firstOffset.setAll(firstOffset, slots);
            columns.sizeBytes.setAll(sizeBytes, slots);
            columns.timeMillis.setAll(timeMillis, slots);
            columns.total = new LogPosition(totalMessages, totalBytes);
            return slots == 0 ? null : columns;
        }
    }
}
