package io.reprise.broker.engine.deliver;

import io.reprise.broker.engine.collection.PackedMap;

/**
 * Checks the state changes of messages against the transitions that {@link DeliveryState} allows. It is called only
 * from assertions, as in tests, and then records the state of each message that is not free. Guarded by the {@link
 * DispatchMonitor}.
 */
final class FactBook {
    private final String endpoint;
    private final PackedMap known = new PackedMap();

    FactBook(String endpoint) {
        this.endpoint = endpoint;
    }

    /**
     * Records a message's new state.
     *
     * @return always true, for use in an {@code assert} statement
     * @throws AssertionError if the transition is illegal
     */
    boolean holds(long msgId, DeliveryFact now) {
        DeliveryFact before = DeliveryFact.values()[(int) known.getOrDefault(msgId, DeliveryFact.FREE.ordinal())];
        if (now != before && !before.next().contains(now)) {
            throw new AssertionError("message " + msgId + " on " + endpoint + " from " + before + " to " + now);
        }
        if (now == DeliveryFact.FREE || now.next().isEmpty()) {
            known.remove(msgId);
        } else {
            known.put(msgId, now.ordinal());
        }
        return true;
    }
}
