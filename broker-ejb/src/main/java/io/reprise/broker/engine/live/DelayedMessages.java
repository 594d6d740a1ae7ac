package io.reprise.broker.engine.live;

import io.reprise.broker.engine.collection.PackedMap;
import io.reprise.broker.engine.collection.PackedTable;
import io.reprise.broker.engine.log.DelayedSlots;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.spi.ArrivedMessage;
import io.reprise.broker.model.spi.memory.MessageMemory;
import io.reprise.broker.model.work.SerialWork;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Topic messages that wait for their delivery time before they reach subscribers without a queue, or are kept as
 * retained or recent messages. A guaranteed message is stored, and only its id waits here. A direct message waits in
 * memory. Thread-safe; the monitor is never held during a callback.
 */
final class DelayedMessages {
    private static final int MAX_DIRECT_MESSAGES = 10_000;
    private static final long MAX_DIRECT_BYTES = 16_000_000;
    private static final int BATCH = 500;

    /** Timers cannot be cancelled, so none is set further ahead than this. */
    private static final long LONGEST_TIMER_MILLIS = 60_000;

    private static final long NEVER = Long.MAX_VALUE;

    private final LiveContext context;
    private final Consumer<Direct> onDirectDue;

    /** Rows of delivery time and id. */
    private final PackedTable stored = new PackedTable(2);

    /** The delivery times of the stored messages that their sender can withdraw, by id. */
    private final PackedMap withdrawable = new PackedMap();

    private final PriorityQueue<Direct> direct =
            new PriorityQueue<>(Comparator.comparingLong(Direct::dueMillis).thenComparingLong(Direct::order));
    private final SerialWork dueWorker;
    private long directBytes;
    private long lastOrder;
    private long timerMillis = NEVER;
    private boolean publishing;
    private boolean ended;

    record Direct(Message message, long arrivalMillis, long order) {
        long dueMillis() {
            return message.deliveryTimeMillis();
        }
    }

    /**
     * @param onDirectDue receives direct messages in order of delivery time; must not block
     */
    DelayedMessages(LiveContext context, Consumer<Direct> onDirectDue) {
        this.context = context;
        this.onDirectDue = onDirectDue;
        this.dueWorker = new SerialWork(context.executor(), () -> {
            try {
                publishDueNow();
            } catch (Error e) {
                context.onError().accept(e);
            }
        });
    }

    /** Adds a stored message. The caller follows up with {@link #releaseDue}. */
    synchronized void add(MessageSlot slot) {
        stored.put(slot.deliveryTimeMillis(), slot.msgId());
        if (slot.keys().schedule() != null) {
            withdrawable.put(slot.msgId(), slot.deliveryTimeMillis());
        }
    }

    /** Forgets the stored messages that a commit has withdrawn. */
    void removeDropped(List<Effect> effects) {
        for (Effect effect : effects) {
            if (effect instanceof Effect.Removed removed && DelayedSlots.removesDelayed(removed)) {
                withdraw(removed.msgIds());
            }
        }
    }

    private synchronized void withdraw(long[] msgIds) {
        for (long msgId : msgIds) {
            stored.remove(withdrawable.getOrDefault(msgId, 0), msgId);
            withdrawable.remove(msgId);
        }
    }

    /** Adds a direct message, or returns false if there is no room. The caller follows up with {@link #releaseDue}. */
    synchronized boolean add(Message message, long arrivalMillis) {
        if (direct.size() >= MAX_DIRECT_MESSAGES || directBytes + MessageMemory.bytes(message) > MAX_DIRECT_BYTES) {
            return false;
        }
        direct.add(new Direct(message, arrivalMillis, ++lastOrder));
        directBytes += MessageMemory.bytes(message);
        return true;
    }

    /** Passes on the messages that are due, and sets a timer for the next. Does not block. */
    void releaseDue() {
        if (isDue(context.clock().millis())) {
            dueWorker.signal();
        } else {
            setTimer();
        }
    }

    synchronized void eraseDirect(Predicate<ArrivedMessage> erased) {
        direct.removeIf(waiting -> erased.test(new ArrivedMessage(waiting.message(), waiting.arrivalMillis())));
        directBytes = direct.stream()
                .mapToLong(waiting -> MessageMemory.bytes(waiting.message()))
                .sum();
    }

    synchronized long directBytes() {
        return directBytes;
    }

    synchronized void end() {
        ended = true;
        clear();
    }

    synchronized void clear() {
        directBytes = 0;
        stored.clear();
        withdrawable.clear();
        direct.clear();
    }

    private synchronized boolean isDue(long nowMillis) {
        return nextMillis() <= nowMillis;
    }

    /** Stored messages do not count while a batch of them is being published. */
    private long nextMillis() {
        long[] row = publishing ? null : stored.first();
        Direct first = direct.peek();
        return ended ? NEVER : Math.min(row == null ? NEVER : row[0], first == null ? NEVER : first.dueMillis());
    }

    private void publishDueNow() {
        long nowMillis = context.clock().millis();
        for (Direct due = takeDirect(nowMillis); due != null; due = takeDirect(nowMillis)) {
            onDirectDue.accept(due);
        }
        List<long[]> rows = beginPublishing(nowMillis);
        if (!rows.isEmpty()) {
            context.store()
                    .publishDelayed(
                            rows.stream().map(row -> row[1]).toList(), count -> published(rows.subList(0, count)));
        }
        setTimer();
    }

    private synchronized @Nullable Direct takeDirect(long nowMillis) {
        Direct first = direct.peek();
        if (first == null || first.dueMillis() > nowMillis) {
            return null;
        }
        directBytes -= MessageMemory.bytes(first.message());
        return direct.remove();
    }

    private synchronized List<long[]> beginPublishing(long nowMillis) {
        List<long[]> rows = new ArrayList<>();
        for (long[] row = publishing ? null : stored.first();
                row != null && row[0] <= nowMillis && rows.size() < BATCH;
                row = stored.higher(row)) {
            rows.add(row);
        }
        publishing |= !rows.isEmpty();
        return rows;
    }

    /** Handles the end of a batch. After a failure {@code rows} is empty, and the periodic call of {@link #releaseDue} tries again. */
    private void published(List<long[]> rows) {
        synchronized (this) {
            rows.forEach(stored::remove);
            publishing = false;
        }
        if (!rows.isEmpty()) {
            releaseDue();
        }
    }

    private void setTimer() {
        long nowMillis = context.clock().millis();
        long wakeMillis;
        synchronized (this) {
            long next = nextMillis();
            wakeMillis = Math.min(next, nowMillis + LONGEST_TIMER_MILLIS);
            if (next == NEVER || timerMillis <= wakeMillis) {
                return;
            }
            timerMillis = wakeMillis;
        }
        context.timer().schedule(Math.max(0, wakeMillis - nowMillis), () -> timerFired(wakeMillis));
    }

    private void timerFired(long wakeMillis) {
        synchronized (this) {
            if (timerMillis == wakeMillis) {
                timerMillis = NEVER;
            }
        }
        releaseDue();
    }
}
