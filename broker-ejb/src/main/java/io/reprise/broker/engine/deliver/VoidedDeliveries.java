package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.log.AckRef;
import io.reprise.broker.engine.state.EndpointState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Deliveries whose messages a replay's start or end removed while an application was processing them. If such a message
 * is restored, its attempt counts unless it is released, even if it was too short to be recorded in the log. Guarded by
 * the {@link DispatchMonitor}.
 */
final class VoidedDeliveries {
    private final Map<AckRef, Integer> deliveries = new HashMap<>(0);
    private final List<EngineDelivery> unsettled = new ArrayList<>(0);

    void add(List<EngineDelivery> handedOut) {
        handedOut.stream()
                .filter(EngineDelivery::wasPresented)
                .forEach(delivery -> deliveries.merge(delivery.ref(), delivery.deliveryCount(), Math::max));
        dropSettled();
        unsettled.addAll(handedOut);
    }

    /** Returns those that their consumers are still processing. */
    List<EngineDelivery> unsettled() {
        dropSettled();
        return unsettled;
    }

    private void dropSettled() {
        unsettled.removeIf(
                delivery -> !delivery.isPresented() || delivery.session().isClosed());
    }

    /** Reports each restored message's id and delivery count, and forgets the messages that are gone. */
    void restore(EndpointState state, BiConsumer<Long, Integer> action) {
        deliveries.entrySet().removeIf(entry -> {
            AckRef ref = entry.getKey();
            boolean isRestored = state.contains(ref.generation(), ref.msgId());
            if (isRestored) {
                action.accept(ref.msgId(), entry.getValue());
            }
            return !isRestored && !state.isSetAside(ref.generation(), ref.msgId());
        });
    }

    /** Forgets a delivery, and returns whether its attempt would have counted. */
    boolean remove(EngineDelivery delivery) {
        return delivery.wasPresented() && deliveries.remove(delivery.ref(), delivery.deliveryCount());
    }

    void clear() {
        deliveries.clear();
        dropSettled();
    }
}
