package io.reprise.broker.web.live;

import io.reprise.broker.model.live.LiveEvent;
import java.lang.ref.WeakReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the subscribers of a message share its frame. The engine gives them the same {@code Message} object. The table is small and its
 * references are weak, so it keeps nothing from the garbage collector. Thread-safe.
 */
final class SharedFrames {
    private static final int SLOTS = 1_024;

    private final AtomicReferenceArray<@Nullable WeakReference<Shared>> slots = new AtomicReferenceArray<>(SLOTS);

    private record Shared(LiveEvent.Received event, long origin, StreamFrame frame) {}

    StreamFrame get(LiveEvent.Received event, long origin, Supplier<StreamFrame> create) {
        int slot = Math.floorMod(System.identityHashCode(event.message().message()), SLOTS);
        WeakReference<Shared> reference = slots.get(slot);
        Shared shared = reference == null ? null : reference.get();
        if (shared == null || shared.origin() != origin || !shared.event().equals(event)) {
            shared = new Shared(event, origin, create.get());
            slots.set(slot, new WeakReference<>(shared));
        }
        return shared.frame();
    }
}
