package io.reprise.broker.engine.deliver.order;

import io.reprise.broker.engine.log.Lanes;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The {@link HiddenCopies} that are revealed and not taken, because a selector or a partition made a session pass them over. Other sessions
 * must still take them in the order of consumption [LOG.md L45]. Has at most one entry per copy. Guarded by the {@code DispatchMonitor}.
 */
final class RevealedCopies {
    private static final Comparator<Copy> ORDER =
            Comparator.comparingInt((Copy copy) -> Lanes.partition(copy.lane())).thenComparingLong(Copy::order);

    private final NavigableSet<Copy> copies = new TreeSet<>(ORDER);

    record Copy(int lane, long order, long msgId) {}

    void add(Copy copy) {
        copies.add(copy);
    }

    void remove(Copy copy) {
        copies.remove(copy);
    }

    void clear() {
        copies.clear();
    }

    boolean isEmpty() {
        return copies.isEmpty();
    }

    /** Returns the first copy in the partition of this lane. */
    @Nullable
    Copy first(int lane) {
        Copy first = isEmpty() ? null : copies.higher(new Copy(lane, 0, 0));
        return first != null && Lanes.partition(first.lane()) == Lanes.partition(lane) ? first : null;
    }

    /** One selector's position among the copies. It stays at a copy until that is taken or declined, so no session overtakes another. */
    static final class Cursor {
        private final NavigableSet<Copy> returned = new TreeSet<>(ORDER);
        private long declinedOrder;

        @Nullable
        Copy next(RevealedCopies revealed) {
            while (!returned.isEmpty() && !revealed.copies.contains(returned.first())) {
                returned.pollFirst();
            }
            return returned.isEmpty() ? revealed.copies.higher(new Copy(0, declinedOrder, 0)) : returned.first();
        }

        void offer(Copy copy) {
            if (copy.order() <= declinedOrder) {
                returned.add(copy);
            }
        }

        /** Does nothing if an earlier copy has returned meanwhile. This one is then examined again. */
        void decline(RevealedCopies revealed, long msgId) {
            Copy next = next(revealed);
            if (next != null && next.msgId() == msgId) {
                returned.remove(next);
                declinedOrder = Math.max(declinedOrder, next.order());
            }
        }
    }
}
