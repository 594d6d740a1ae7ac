package io.reprise.broker.engine.cluster.live;

import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.LiveTap;
import io.reprise.broker.model.spi.memory.MessageMemory;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** A subscription without a queue that the VPN's owner holds for another node, which sends one request for it at a time. */
abstract class ServedStream {
    private static final int BATCH_EVENTS = 256;
    private static final int BATCH_BYTES = 256 * 1024;

    abstract @Nullable LiveEvent poll();

    /** Does not block. */
    abstract void close();

    /** Returns null until the last event has been polled. A best-effort subscription (tap) reports its end by throwing instead. */
    @Nullable
    String endReason() {
        return null;
    }

    @Nullable
    Long idlePosition() {
        return null;
    }

    final synchronized LiveCall.Batch fetch() {
        List<LiveEvent> events = new ArrayList<>();
        long bytes = 0;
        while (events.size() < BATCH_EVENTS && bytes < BATCH_BYTES) {
            LiveEvent event = poll();
            if (event == null) {
                return new LiveCall.Batch(events, false, endReason(), idlePosition());
            }
            events.add(event);
            if (event instanceof LiveEvent.Received received) {
                bytes += MessageMemory.bytes(received.message().message());
            }
        }
        return new LiveCall.Batch(events, true, null, null);
    }

    static final class OfSubscription extends ServedStream {
        private final LiveSubscription subscription;

        OfSubscription(LiveSubscription subscription) {
            this.subscription = subscription;
        }

        @Override
        @Nullable
        LiveEvent poll() {
            return subscription.poll();
        }

        @Override
        @Nullable
        String endReason() {
            return subscription.isEnded() ? subscription.endReason() : null;
        }

        @Override
        @Nullable
        Long idlePosition() {
            OptionalLong position = subscription.idlePosition();
            return position.isPresent() ? position.getAsLong() : null;
        }

        @Override
        void close() {
            subscription.close();
        }
    }

    static final class OfTap extends ServedStream {
        private final LiveTap tap;
        private final Map<Long, LiveTap.Snapshots> cursors = new HashMap<>();

        OfTap(LiveTap tap) {
            this.tap = tap;
        }

        synchronized LiveCall.CursorState change(LiveCall.ChangeTap change) {
            LiveTap.Snapshots cursor = tap.change(change.all(), change.directOnly(), change.snapshots());
            cursors.put(change.cursor(), cursor);
            return state(change.cursor(), cursor, null);
        }

        synchronized LiveCall.CursorState advance(LiveCall.AdvanceCursor advance) {
            LiveTap.Snapshots cursor = Objects.requireNonNull(cursors.get(advance.cursor()), "cursor");
            if (advance.discard()) {
                cursor.discard();
            }
            return state(advance.cursor(), cursor, cursor.next());
        }

        private LiveCall.CursorState state(long id, LiveTap.Snapshots cursor, @Nullable LiveMessage snapshot) {
            if (cursor.isFinished()) {
                cursors.remove(id);
            }
            return new LiveCall.CursorState(cursor.throughMsgId(), snapshot, cursor.isFinished());
        }

        @Override
        @Nullable
        LiveEvent poll() {
            return tap.poll();
        }

        @Override
        void close() {
            tap.close();
        }
    }
}
