package io.reprise.broker.engine.cluster.live;

import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.LiveTap;
import io.reprise.broker.model.live.MirrorEvent;
import io.reprise.broker.model.live.MirrorSubscription;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A subscription without a queue that the VPN's owner holds for another node, which sends one request for it at a time. */
abstract class ServedStream {
    private static final int BATCH_EVENTS = 256;
    private static final int BATCH_BYTES = 256 * 1024;

    abstract LiveCall.Fetched<?, ?> fetch();

    /** Does not block. */
    abstract void close();

    /** Polls a batch into the list, and returns whether it is full. */
    final synchronized <E> boolean fill(List<E> events, Supplier<@Nullable E> poll) {
        long bytes = 0;
        while (events.size() < BATCH_EVENTS && bytes < BATCH_BYTES) {
            E event = poll.get();
            if (event == null) {
                return false;
            }
            events.add(event);
            bytes += LiveCall.sizeBytes(event);
        }
        return true;
    }

    static final class OfMirror extends ServedStream {
        private final MirrorSubscription mirror;

        OfMirror(MirrorSubscription mirror) {
            this.mirror = mirror;
        }

        @Override
        LiveCall.MirrorBatch fetch() {
            List<MirrorEvent> events = new ArrayList<>();
            if (fill(events, mirror::poll)) {
                return new LiveCall.MirrorBatch(events, true, null, null);
            }
            String endReason = mirror.isEnded() ? mirror.endReason() : null;
            return new LiveCall.MirrorBatch(
                    events, false, endReason, mirror.idlePosition().orElse(null));
        }

        @Override
        void close() {
            mirror.close();
        }
    }

    static final class OfSubscription extends ServedStream {
        private final LiveSubscription subscription;

        OfSubscription(LiveSubscription subscription) {
            this.subscription = subscription;
        }

        @Override
        LiveCall.Batch fetch() {
            List<LiveEvent> events = new ArrayList<>();
            if (fill(events, subscription::poll)) {
                return new LiveCall.Batch(events, true, null, null);
            }
            String endReason = subscription.isEnded() ? subscription.endReason() : null;
            OptionalLong idle = subscription.idlePosition();
            return new LiveCall.Batch(events, false, endReason, idle.isPresent() ? idle.getAsLong() : null);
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

        /** A tap reports its end by throwing. */
        @Override
        LiveCall.Batch fetch() {
            List<LiveEvent> events = new ArrayList<>();
            boolean full = fill(events, tap::poll);
            return new LiveCall.Batch(events, full, null, null);
        }

        @Override
        void close() {
            tap.close();
        }
    }
}
