package io.reprise.broker.web.live;

import io.reprise.broker.model.live.LiveSubscription;
import org.jspecify.annotations.Nullable;

/** One subscription of a WebSocket client, with its subject or filter as the client wrote it. */
record SocketSubscription(String subject, LiveSubscription events, StreamFrames frames) {

    byte @Nullable [] next() {
        StreamFrame frame = frames.next(events);
        return frame == null ? null : frame.asSocketFrame(subject);
    }
}
