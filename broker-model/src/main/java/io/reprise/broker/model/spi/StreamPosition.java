package io.reprise.broker.model.spi;

import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;

/**
 * How far a live subscriber has read. Immutable.
 *
 * @param msgId see {@link LiveStart.AfterMessage}
 * @param mark identifies the last retained direct message after that id; 0 if unknown. See {@link MarkedSubscription}
 */
public record StreamPosition(long msgId, int mark) {
    /** Returns the position after a subscription's last event, which covers this id. */
    public static StreamPosition of(LiveSubscription subscription, long msgId) {
        return new StreamPosition(msgId, subscription instanceof MarkedSubscription marked ? marked.markAt(msgId) : 0);
    }

    public LiveStart start() {
        return new LiveStart.AfterMessage(msgId);
    }

    /** Passes the mark to a new subscription with this {@link #start}. */
    public void applyTo(LiveSubscription subscription) {
        if (subscription instanceof MarkedSubscription marked) {
            marked.skipThrough(this);
        }
    }
}
