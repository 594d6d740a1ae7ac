package io.reprise.broker.engine.live;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The messages that a stream has selected and not taken yet. They count against the memory budget. Guarded by the stream's monitor. */
final class SelectedPage {
    private final Deque<Selected> messages = new ArrayDeque<>(1);
    private final BufferMemoryUsage charge;

    SelectedPage(BufferMemoryUsage charge) {
        this.charge = charge;
    }

    void add(Selected message) {
        messages.add(message);
        charge.add(message);
    }

    boolean isEmpty() {
        return messages.isEmpty();
    }

    @Nullable
    Selected peek() {
        return messages.peek();
    }

    Selected take() {
        Selected message = messages.remove();
        charge.remove(message);
        return message;
    }

    List<Selected.Snapshot> upcomingSnapshots() {
        return Selected.firstSnapshots(messages.stream());
    }

    void erase(Predicate<Content> erased) {
        Predicate<Selected> isErased =
                message -> message instanceof Selected.Snapshot snapshot && snapshot.holds(erased);
        messages.stream().filter(isErased).forEach(charge::remove);
        messages.removeIf(isErased);
    }

    void clear() {
        messages.forEach(charge::remove);
        messages.clear();
    }
}
