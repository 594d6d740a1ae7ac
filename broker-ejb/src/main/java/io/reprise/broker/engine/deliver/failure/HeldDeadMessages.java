package io.reprise.broker.engine.deliver.failure;

import io.reprise.broker.engine.collection.PackedTable;
import io.reprise.broker.engine.log.MessageSlot;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Messages that are kept undelivered (<em>held</em>) because they could not be dead-lettered, with enough about each to
 * decide on a new attempt without reading it. Guarded by the {@code DispatchMonitor}.
 */
public final class HeldDeadMessages {
    private static final int ID = 0;
    private static final int SIZE_BYTES = 1;
    private static final int ELIGIBLE = 2;
    private static final int ATTEMPTS = 3;
    private static final int DUE_MILLIS = 4;
    private static final int MAX_EXAMINED = 4_000;

    private final PackedTable messages = new PackedTable(1);

    /** A lower bound for each value recorded per message. If a message with these values would stay held, all messages do. */
    private long[] minimums = unbounded();

    private Object version = new Object();
    private long sizeBytes;

    // The progress of a release that takes several calls. The id is 0 between releases.
    private long examinedThroughMsgId;
    private long releasedMessages;
    private long releasedBytes;
    private long[] leastKept = unbounded();

    public void add(MessageSlot slot, int attempts, long dueMillis) {
        long[] row = {slot.msgId(), slot.sizeBytes(), slot.dmqEligible() ? 1 : 0, attempts, dueMillis};
        sizeBytes += contains(slot.msgId()) ? 0 : slot.sizeBytes();
        messages.put(row);
        lower(minimums, row);
        lower(leastKept, row);
    }

    boolean remove(long msgId) {
        long[] row = messages.remove(msgId);
        if (row != null) {
            version = new Object();
            sizeBytes -= row[SIZE_BYTES];
        }
        return row != null;
    }

    public boolean contains(long msgId) {
        return messages.get(msgId) != null;
    }

    /** Returns the time until which a held message was delayed, or 0. */
    long dueMillis(long msgId) {
        long[] row = messages.get(msgId);
        return row == null ? 0 : row[DUE_MILLIS];
    }

    int size() {
        return messages.size();
    }

    long sizeBytes() {
        return sizeBytes;
    }

    /** Returns a token that is replaced whenever a message stops being held. */
    public Object version() {
        return version;
    }

    Stream<Long> ids() {
        return Stream.iterate(messages.first(), Objects::nonNull, messages::higher)
                .map(row -> row[ID]);
    }

    /**
     * Removes the oldest messages that together fit the capacity, and those with fewer attempts than {@code
     * maxDeliveries}. A call examines a few thousand, and the next continues there while {@link #isReleasing}.
     *
     * @param released is given the id and {@link #dueMillis} of each
     * @return whether any message was released
     */
    public boolean release(DeadLetterCapacity capacity, int maxDeliveries, BiConsumer<Long, Long> released) {
        int before = size();
        if (!isReleasing()) {
            releasedMessages = 0;
            releasedBytes = 0;
            leastKept = unbounded();
        }
        DeadLetterCapacity left = capacity.minus(releasedMessages, releasedBytes);
        long[] row = messages.higher(examinedThroughMsgId);
        examinedThroughMsgId = 0;
        for (int examined = 0; row != null && canLeave(minimums, left, maxDeliveries); examined++) {
            if (examined == MAX_EXAMINED) {
                examinedThroughMsgId = row[ID] - 1;
                break;
            }
            if (canLeave(row, left, maxDeliveries)) {
                releasedMessages++;
                releasedBytes += row[SIZE_BYTES];
                left = capacity.minus(releasedMessages, releasedBytes);
                remove(row[ID]);
                released.accept(row[ID], row[DUE_MILLIS]);
            } else {
                lower(leastKept, row);
            }
            row = messages.higher(row);
        }
        if (row == null) {
            minimums = leastKept;
        }
        return size() < before;
    }

    public boolean isReleasing() {
        return examinedThroughMsgId != 0;
    }

    private static boolean canLeave(long[] row, DeadLetterCapacity capacity, int maxDeliveries) {
        return row[ATTEMPTS] < maxDeliveries || capacity.admits(row[SIZE_BYTES], row[ELIGIBLE] != 0);
    }

    private static long[] unbounded() {
        return new long[] {Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE, Long.MAX_VALUE};
    }

    private static void lower(long[] bounds, long[] row) {
        Arrays.setAll(bounds, column -> Math.min(bounds[column], row[column]));
    }
}
