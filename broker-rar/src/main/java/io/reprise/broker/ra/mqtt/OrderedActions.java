package io.reprise.broker.ra.mqtt;

import static java.util.Objects.requireNonNull;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Runs actions in the order in which they were reserved, even if they complete out of order. Not thread-safe. */
final class OrderedActions {
    private final Deque<Slot> slots = new ArrayDeque<>(1);

    final class Slot {
        private @Nullable Runnable action;

        void complete(Runnable ready) {
            action = ready;
            while (!slots.isEmpty() && slots.element().action != null) {
                requireNonNull(slots.remove().action).run();
            }
        }
    }

    Slot reserve() {
        Slot slot = new Slot();
        slots.add(slot);
        return slot;
    }

    boolean isEmpty() {
        return slots.isEmpty();
    }
}
