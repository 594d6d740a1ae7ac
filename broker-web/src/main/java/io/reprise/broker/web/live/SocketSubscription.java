package io.reprise.broker.web.live;

import io.reprise.broker.model.live.SubscriptionLifecycle;
import org.jspecify.annotations.Nullable;

/** One subscription of a WebSocket client, with its subject or filter as the client wrote it. */
record SocketSubscription(String subject, boolean isMirror, FrameSource events) {

    SubscriptionLifecycle lifecycle() {
        return events.subscription();
    }

    byte @Nullable [] next() {
        StreamFrame frame = events.next();
        return frame == null ? null : frame.asSocketFrame(subject);
    }
}
