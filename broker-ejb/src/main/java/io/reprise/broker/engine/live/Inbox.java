package io.reprise.broker.engine.live;

import io.reprise.broker.engine.log.EntryHead;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.memory.MessageMemory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The event queue of the {@link LiveLoop}. Log entries (commits) are always accepted, but their message content (body) is kept only up to a
 * limit. When there are too many direct messages, the oldest are dropped. Thread-safe; the monitor is held only for microseconds.
 */
final class Inbox {
    /**
     * The queue's limits.
     *
     * @param bodyBytes the total size of entry bodies; further bodies are read from the log instead
     * @param directMsgs the number of direct messages
     * @param directBytes the total size of direct messages
     * @param farBehindMsgs the number of committed messages above which subscriptions end and must recover
     */
    record Bounds(long bodyBytes, int directMsgs, long directBytes, long farBehindMsgs) {
        static final Bounds DEFAULT = new Bounds(32 << 20, 50_000, 32 << 20, 200_000);
    }

    private final Bounds bounds;
    private final LiveCounters counters;
    private List<LoopEvent> waiting = new ArrayList<>();
    private final Deque<LoopEvent.Direct> directs = new ArrayDeque<>();
    private long directBytes;
    private long messages;
    private long bodyBytes;

    /** The id of the first queued message and, below, of the first message that was taken but is not processed yet. */
    private long waitingFromMsgId = Long.MAX_VALUE;

    private long takenFromMsgId = Long.MAX_VALUE;

    Inbox(Bounds bounds, LiveCounters counters) {
        this.bounds = bounds;
        this.counters = counters;
    }

    synchronized void addEntry(EntryHead head, byte[] body) {
        boolean hasRoom = bodyBytes + body.length <= bounds.bodyBytes();
        waiting.add(new LoopEvent.Entry(head, hasRoom ? body : null, messages > bounds.farBehindMsgs()));
        bodyBytes += hasRoom ? body.length : 0;
        messages += head.messages().size();
        waitingFromMsgId = Math.min(waitingFromMsgId, firstMsgId(head));
    }

    synchronized void addDirect(Message message, long receivedMillis) {
        LoopEvent.Direct direct = new LoopEvent.Direct(message, receivedMillis);
        waiting.add(direct);
        directs.add(direct);
        directBytes += MessageMemory.bytes(message);
        while (directs.size() > bounds.directMsgs() || (directBytes > bounds.directBytes() && directs.size() > 1)) {
            LoopEvent.Direct oldest = directs.remove();
            directBytes -= sizeBytes(oldest);
            oldest.drop();
            counters.intakeDiscards.increment();
        }
    }

    synchronized void addTask(Runnable work) {
        waiting.add(new LoopEvent.Task(work));
    }

    /**
     * Removes and returns all queued events. The caller must report each entry to {@link #markProcessed}, and must
     * finish one batch before it takes the next.
     */
    synchronized List<LoopEvent> take() {
        // The caller uses the batch without this monitor, so even an empty list must be replaced.
        List<LoopEvent> taken = waiting;
        waiting = new ArrayList<>();
        directs.clear();
        directBytes = 0;
        takenFromMsgId = waitingFromMsgId;
        waitingFromMsgId = Long.MAX_VALUE;
        return taken;
    }

    synchronized long sizeBytes() {
        return directBytes + bodyBytes;
    }

    synchronized boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Records that an entry has been processed, so that its messages are in the history if they belong there. */
    synchronized void markProcessed(LoopEvent.Entry entry) {
        byte[] body = entry.body();
        bodyBytes -= body == null ? 0 : body.length;
        messages -= entry.head().messages().size();
        takenFromMsgId =
                takenFromMsgId == Long.MAX_VALUE ? takenFromMsgId : entry.head().lastMsgId() + 1;
    }

    synchronized void markBatchProcessed() {
        takenFromMsgId = Long.MAX_VALUE;
    }

    /** Returns the id of the first unprocessed message, or {@link Long#MAX_VALUE} if there is none. */
    synchronized long firstUnprocessedMsgId() {
        return Math.min(waitingFromMsgId, takenFromMsgId);
    }

    private static long firstMsgId(EntryHead head) {
        List<MessageSlot> slots = head.messages();
        return slots.isEmpty() ? Long.MAX_VALUE : slots.get(0).msgId();
    }

    private static int sizeBytes(LoopEvent.Direct direct) {
        @Nullable Message message = direct.message();
        return message == null ? 0 : MessageMemory.bytes(message);
    }
}
