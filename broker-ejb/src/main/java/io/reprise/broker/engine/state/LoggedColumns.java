package io.reprise.broker.engine.state;

import io.reprise.broker.engine.collection.PackedColumn;

/**
 * The replay log data of an {@link IndexBlock}'s log entries (one row per commit), at about 16 bytes per entry. It exists only
 * for blocks with messages in the replay log. A <em>slot</em> is an entry's position in the block. Guarded by {@link EntryIndex}.
 */
final class LoggedColumns {
    private final int[] messages = new int[IndexBlock.ENTRIES];
    private final int[] firstOffset = new int[IndexBlock.ENTRIES];
    private final PackedColumn sizeBytes = PackedColumn.zeros(IndexBlock.ENTRIES);
    private final PackedColumn timeMillis = PackedColumn.zeros(IndexBlock.ENTRIES);
    /** The first slot that still has messages in the replay log. */
    private int first = IndexBlock.ENTRIES;

    private int last = -1;
    private long allMessages;

    /** Slots must be set in order. {@code entryFirstMsgId} need not belong to a logged message. */
    void set(int slot, long entryFirstMsgId, LoggedPart part) {
        messages[slot] = part.messages();
        firstOffset[slot] = (int) (part.firstMsgId() - entryFirstMsgId);
        sizeBytes.set(slot, part.sizeBytes());
        timeMillis.set(slot, part.timeMillis());
        allMessages += part.messages();
        first = first > last ? slot : first;
        last = slot;
    }

    LoggedPart part(int slot, long entryFirstMsgId) {
        return new LoggedPart(messages(slot), sizeBytes(slot), timeMillis(slot), entryFirstMsgId + firstOffset(slot));
    }

    int messages(int slot) {
        return messages[slot];
    }

    int firstOffset(int slot) {
        return firstOffset[slot];
    }

    long sizeBytes(int slot) {
        return sizeBytes.get(slot);
    }

    long timeMillis(int slot) {
        return timeMillis.get(slot);
    }

    /** Returns the number of logged messages in the block, including trimmed ones. */
    long allMessages() {
        return allMessages;
    }

    /** Returns the first slot with messages still in the replay log; above {@link #last()} if none has. */
    int first() {
        return first;
    }

    /** Returns the last slot with logged messages. */
    int last() {
        return last;
    }

    /** Advances past the first slot, whose messages have all been trimmed. */
    void dropFirst() {
        do {
            first++;
        } while (first <= last && messages[first] == 0);
    }
}
