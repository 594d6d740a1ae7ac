package io.reprise.broker.model.spi;

import io.reprise.broker.model.live.LiveSubscription;

/**
 * A subscription that can tell which retained direct messages it has delivered. They have no message id, so a <em>mark</em> completes the
 * position. A cluster link does not carry marks. Use it through {@link StreamPosition}, on the polling thread.
 */
public interface MarkedSubscription extends LiveSubscription {

    /** Returns the mark that belongs to a position of the last event, or 0 if the message id says everything. */
    int markAt(long msgId);

    /** Leaves out of the recovery what an earlier subscription delivered up to that position. Must precede the first poll. */
    void skipThrough(StreamPosition position);
}
