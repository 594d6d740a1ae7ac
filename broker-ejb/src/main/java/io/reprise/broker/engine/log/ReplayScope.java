package io.reprise.broker.engine.log;

import io.reprise.broker.model.forwarding.SinceLevel;
import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import org.jspecify.annotations.Nullable;

/**
 * Which messages of its range a replay delivers, and what becomes of the endpoint's backlog.
 *
 * @param selector the message selector that logged messages must match; empty for all
 * @param keepsBacklog whether the backlog returns at the end of the range. Its messages are then not replayed
 * @param routes null if the replay started at format level 1. It then uses the current routes, which must not change
 */
public record ReplayScope(
        String selector,
        boolean keepsBacklog,
        @SinceLevel(2) @Nullable ReplayRoutes routes) {
    /** Replaces the backlog with all messages of the range. */
    public static final ReplayScope REPLACE = new ReplayScope("", false);

    private static final int KEEPS_BACKLOG = 1;
    private static final int HAS_ROUTES = 1 << 1;

    public ReplayScope(String selector, boolean keepsBacklog) {
        this(selector, keepsBacklog, null);
    }

    public ReplayScope with(ReplayRoutes fixed) {
        return new ReplayScope(selector, keepsBacklog, fixed);
    }

    public void write(WireWriter out) {
        int flags = (keepsBacklog ? KEEPS_BACKLOG : 0) | (routes == null ? 0 : HAS_ROUTES);
        out.writeString(selector).writeByte(flags);
        writeSelection(out);
    }

    @SinceLevel(2)
    private void writeSelection(WireWriter out) {
        if (routes != null) {
            routes.writeTo(out);
        }
    }

    /** Reads the output of {@link #write}, or throws a {@link MalformedWireException}. */
    public static ReplayScope read(WireReader in) {
        String selector = in.readString();
        int flags = in.readByte();
        if ((flags & ~(KEEPS_BACKLOG | HAS_ROUTES)) != 0) {
            throw new MalformedWireException("flags " + flags + " of a replay are unknown");
        }
        return new ReplayScope(
                selector, (flags & KEEPS_BACKLOG) != 0, (flags & HAS_ROUTES) == 0 ? null : ReplayRoutes.read(in));
    }
}
