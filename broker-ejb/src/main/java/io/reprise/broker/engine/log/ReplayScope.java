package io.reprise.broker.engine.log;

import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;

/**
 * Which messages of its range a replay delivers, and what becomes of the endpoint's backlog.
 *
 * @param selector the message selector that logged messages must match; empty for all
 * @param keepsBacklog whether the backlog returns at the end of the range. Its messages are then not replayed
 */
public record ReplayScope(String selector, boolean keepsBacklog) {
    /** Replaces the backlog with all messages of the range. */
    public static final ReplayScope REPLACE = new ReplayScope("", false);

    public void write(WireWriter out) {
        out.writeString(selector).writeByte(keepsBacklog ? 1 : 0);
    }

    /** Reads the output of {@link #write}, or throws a {@link MalformedWireException}. */
    public static ReplayScope read(WireReader in) {
        String selector = in.readString();
        int flags = in.readByte();
        if (flags > 1) {
            throw new MalformedWireException("flags " + flags + " of a replay are unknown");
        }
        return new ReplayScope(selector, flags == 1);
    }
}
