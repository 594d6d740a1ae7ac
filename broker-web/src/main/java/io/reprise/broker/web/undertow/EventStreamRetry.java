package io.reprise.broker.web.undertow;

import io.reprise.broker.model.error.ErrorCode;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The answer to an event stream's request in place of 503, which would close an {@code EventSource} for good [HTML, server-sent events]. */
public final class EventStreamRetry {
    public static final String PATH = "/rest/subscribe";
    public static final String CONTENT_TYPE = "text/event-stream;charset=UTF-8";

    private EventStreamRetry() {}

    /** Returns whether the client reconnects by itself. A browser has no event id until it has received all snapshots. */
    public static boolean isWanted(@Nullable String lastEventId, @Nullable String accept) {
        return lastEventId != null || "text/event-stream".equals(accept);
    }

    /**
     * Asks the client to reconnect in a second. No blank line follows, because that would dispatch an event and could
     * reset the last event id.
     */
    public static byte[] body(ErrorCode reason) {
        return (": " + reason.slug() + "\nretry: 1000\n").getBytes(StandardCharsets.UTF_8);
    }
}
