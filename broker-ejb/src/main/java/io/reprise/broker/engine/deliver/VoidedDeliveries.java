package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.state.EndpointState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Presented deliveries that became void when a replay started or ended. If such a message is restored, its attempt
 * counts, even if it was too short to be marked in the log. Guarded by the {@link DispatchMonitor}.
 */
final class VoidedDeliveries {
    private final Map<AckRef, Integer> deliveries = new HashMap<>(0);

    void add(List<EngineDelivery> presented) {
        presented.forEach(delivery -> deliveries.merge(delivery.ref(), delivery.deliveryCount(), Math::max));
    }

    /** Passes each restored message's id and delivery count on, and keeps only those still set aside. */
    void restore(EndpointState state, BiConsumer<Long, Integer> action) {
        deliveries.entrySet().removeIf(entry -> {
            AckRef ref = entry.getKey();
            boolean isRestored = state.contains(ref.generation(), ref.msgId());
            if (isRestored) {
                action.accept(ref.msgId(), entry.getValue());
            }
            return isRestored || !state.isSetAside(ref.generation(), ref.msgId());
        });
    }

    void clear() {
        deliveries.clear();
    }
}
