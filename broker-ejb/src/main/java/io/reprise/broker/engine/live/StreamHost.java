package io.reprise.broker.engine.live;

import io.reprise.broker.engine.deliver.DispatchTimer;

/**
 * The parts of a VPN that its {@link Subscriber}s use.
 *
 * @param state may be used only under the loop's lock
 */
record StreamHost(LiveLoop loop, LiveState state, LiveEventReader reader, LiveCounters counters, DispatchTimer timer) {
    /** Does not block. */
    void unsubscribe(Subscriber subscriber) {
        loop.submit(() -> state.unsubscribe(subscriber));
    }
}
