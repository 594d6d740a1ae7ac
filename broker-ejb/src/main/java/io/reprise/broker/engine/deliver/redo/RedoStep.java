package io.reprise.broker.engine.deliver.redo;

import io.reprise.broker.engine.deliver.EngineDelivery;
import io.reprise.broker.engine.deliver.EngineSession;
import io.reprise.broker.engine.log.Consumption;
import org.jspecify.annotations.Nullable;

/** A replay's copy, with the acknowledgement that it repeats. Thread-safe. */
final class RedoStep {

    final Consumption original;

    /** Its latest delivery in this ownership epoch. */
    volatile @Nullable EngineDelivery delivery;

    /** When a check first found it next in turn; 0 before that. */
    volatile long dueMillis;

    RedoStep(Consumption original) {
        this.original = original;
    }

    long order() {
        return original.order();
    }

    /** Returns the session whose application has the copy and has not begun to settle it. */
    @Nullable
    EngineSession holder() {
        EngineDelivery latest = delivery;
        return latest != null && latest.isPresented() ? latest.session() : null;
    }

    /** Whether it was delivered before another step, and has not failed since. */
    boolean ranBefore(EngineDelivery later) {
        EngineDelivery latest = delivery;
        return latest != null && latest.token() < later.token();
    }
}
