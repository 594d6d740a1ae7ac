package io.reprise.broker.web.live;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A message or status for a live subscriber (a topic subscriber without a queue). Immutable.
 *
 * @param name the message's type, or the status
 * @param position the {@code replicationGroupMsgId} up to which the stream is complete after this frame; null if
 *     unknown
 * @param data the message's fields; empty for a status
 */
record StreamFrame(String name, @Nullable String position, Map<String, Object> data) {
    /** The status that only advances the position. */
    static final String ALIVE = "ALIVE";
}
