package io.reprise.broker.engine.live;

import io.reprise.broker.model.live.LiveEvent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a {@link LiveStream} delivers next, in this order: the messages that its {@link StreamCursor} has selected, the status that ends a
 * start, and the buffer. It holds one page, and the old state of each subject that changed before its turn. Guarded by the stream's monitor.
 */
final class StreamQueue {
    /** What the cursor must do before the stream can continue. */
    enum Need {
        PAGE,
        RESYNC
    }

    private final Deque<Selected> selected = new ArrayDeque<>(1);
    private final Deque<LiveEvent> status = new ArrayDeque<>(2);
    private final StreamBuffer buffer;
    private final BufferMemoryUsage charge;

    private boolean isStarting = true;
    private boolean isBehind;

    /** Whether a snapshot was deleted before it was read, so that its subject arrives only with a direct message in the buffer. */
    private boolean reliesOnDirect;

    private boolean hasDroppedDirect;

    StreamQueue(StreamBuffer buffer, BufferMemoryUsage charge) {
        this.buffer = buffer;
        this.charge = charge;
    }

    void add(Selected message) {
        selected.add(message);
        charge.add(message);
    }

    void started(List<LiveEvent> events) {
        status.addAll(events);
        isStarting = false;
    }

    boolean isBehind() {
        return isBehind;
    }

    void setBehind(boolean behind) {
        isBehind = behind;
    }

    void relyOnDirect() {
        reliesOnDirect = true;
    }

    void directDropped() {
        hasDroppedDirect = true;
    }

    /** Returns a {@link Selected} message, a {@link LiveEvent}, an {@link Update}, a {@link Need}, or null if the subscriber must wait. */
    @Nullable
    Object take() {
        Selected message = selected.poll();
        if (message != null) {
            charge.remove(message);
            return message;
        }
        if (isStarting) {
            return Need.PAGE;
        }
        if (!status.isEmpty()) {
            return status.remove();
        }
        if (lacksSubject()) {
            return Need.RESYNC;
        }
        if (!buffer.isEmpty() || buffer.isConflating()) {
            return buffer.poll();
        }
        reliesOnDirect = false;
        return isBehind ? Need.PAGE : null;
    }

    private boolean lacksSubject() {
        return reliesOnDirect && hasDroppedDirect;
    }

    List<Selected.Snapshot> upcomingSnapshots() {
        return Selected.firstSnapshots(selected.stream());
    }

    /** Returns whether anything can be delivered without the cursor. */
    boolean hasEvents() {
        return !selected.isEmpty() || !status.isEmpty() || (!isStarting && !lacksSubject() && !buffer.isEmpty());
    }

    /** Returns whether the subscriber has taken all messages that have been published. */
    boolean isIdle() {
        return !isStarting && !isBehind && !lacksSubject() && !buffer.isConflating() && !hasEvents();
    }

    /** Discards everything, and waits for a new start. */
    void clear() {
        selected.forEach(charge::remove);
        selected.clear();
        status.clear();
        buffer.clear();
        isStarting = true;
        isBehind = false;
        reliesOnDirect = false;
        hasDroppedDirect = false;
    }
}
