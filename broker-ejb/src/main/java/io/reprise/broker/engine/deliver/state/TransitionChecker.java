package io.reprise.broker.engine.deliver.state;

import io.reprise.broker.engine.collection.PackedMap;

/**
 * Checks the state changes of messages against the transitions that {@link DeliveryState} allows. It is called only from assertions, as in
 * tests, and then records the state of each message that is not ready for delivery. Guarded by the {@code DispatchMonitor}.
 */
public final class TransitionChecker {
    private final String endpoint;
    private final PackedMap states = new PackedMap();

    public TransitionChecker(String endpoint) {
        this.endpoint = endpoint;
    }

    /** Records a message's new state, or throws if the transition is illegal. Returns true, for {@code assert}. */
    public boolean check(long msgId, DeliveryState newState) {
        DeliveryState oldState = DeliveryState.values()[(int) states.getOrDefault(msgId, DeliveryState.FREE.ordinal())];
        if (newState != oldState && !oldState.next().contains(newState)) {
            throw new AssertionError("message " + msgId + " on " + endpoint + " from " + oldState + " to " + newState);
        }
        if (newState == DeliveryState.FREE || newState.next().isEmpty()) {
            states.remove(msgId);
        } else {
            states.put(msgId, newState.ordinal());
        }
        return true;
    }
}
