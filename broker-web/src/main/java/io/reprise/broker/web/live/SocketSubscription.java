package io.reprise.broker.web.live;

import io.reprise.broker.model.live.LiveEvent;
import io.reprise.broker.model.live.LiveSubscription;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One subscription of a WebSocket client.
 *
 * @param subject the subject or filter as the client wrote it
 */
record SocketSubscription(String subject, LiveSubscription events, StreamFrames frames) {

    /** Returns the text of the next frame, or null if none is available. */
    @Nullable
    String next() {
        for (LiveEvent event = events.poll(); event != null; event = events.poll()) {
            Optional<StreamFrame> frame = frames.of(event);
            if (frame.isPresent()) {
                return ServerFrames.subscriptionFrame(subject, frame.get());
            }
        }
        return null;
    }
}
