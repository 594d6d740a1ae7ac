package io.reprise.broker.engine.log;

import io.reprise.broker.model.message.MalformedWireException;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.message.WireWriter;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Which messages of its range a replay delivers, and what becomes of the endpoint's backlog.
 *
 * @param selector the message selector that logged messages must match; empty for all
 * @param keepsBacklog whether the backlog returns at the end of the range. Its messages are then not replayed
 * @param routes null if the replay started at format level 1. It then uses the current routes, which must not change
 * @param consumed the commits whose acknowledgements select the messages, in place of subscriptions and routes; or null [LOG.md L38]
 * @param rollForward null unless those commits follow a restore point
 * @param redo null if it follows the order of publication
 * @param movableStart whether a trim before the first batch moves the start, instead of failing the replay [LOG.md L52]
 * @param discardThroughMsgId below {@link Long#MAX_VALUE}, the replay {@linkplain #merges merges} the waiting messages after this id
 */
public record ReplayScope(
        String selector,
        boolean keepsBacklog,
        @Nullable ReplayRoutes routes,
        @Nullable CommitRange consumed,
        @Nullable RollForward rollForward,
        @Nullable Redo redo,
        boolean movableStart,
        long discardThroughMsgId) {
    /** Replaces the backlog with all messages of the range. */
    public static final ReplayScope REPLACE = new ReplayScope("", false);

    private static final int KEEPS_BACKLOG = 1;
    private static final int HAS_ROUTES = 1 << 1;
    private static final int BY_CONSUMPTION = 1 << 2;
    private static final int ROLLS_FORWARD = 1 << 3;
    private static final int REDOES = 1 << 4;
    private static final int MOVABLE_START = 1 << 5;
    private static final int MERGES = 1 << 6;
    private static final int DATED_ADDRESS = 1 << 7;
    private static final int KNOWN_FLAGS = (DATED_ADDRESS << 1) - 1;

    public ReplayScope(String selector, boolean keepsBacklog) {
        this(selector, keepsBacklog, null, null, null, null, false, Long.MAX_VALUE);
    }

    public ReplayScope discardingThrough(long msgId) {
        return new ReplayScope(selector, keepsBacklog, routes, consumed, rollForward, redo, movableStart, msgId);
    }

    /** Whether waiting messages that the replay does not select are delivered among its copies, in the order of their ids [LOG.md L21]. */
    public boolean merges() {
        return discardThroughMsgId != Long.MAX_VALUE;
    }

    /** Whether a waiting message stays on the endpoint if the replay does not deliver it. */
    public boolean keeps(long msgId) {
        return keepsBacklog || msgId > discardThroughMsgId;
    }

    public ReplayScope with(ReplayRoutes fixed) {
        return new ReplayScope(
                selector, keepsBacklog, fixed, consumed, rollForward, redo, movableStart, discardThroughMsgId);
    }

    public ReplayScope consumedIn(CommitRange commits) {
        return new ReplayScope(
                selector,
                keepsBacklog,
                new ReplayRoutes("", List.of()),
                commits,
                rollForward,
                redo,
                movableStart,
                discardThroughMsgId);
    }

    public ReplayScope rollingForward(@Nullable RollForward recovery) {
        return new ReplayScope(
                selector, keepsBacklog, routes, consumed, recovery, redo, movableStart, discardThroughMsgId);
    }

    public ReplayScope redoing(@Nullable Redo how) {
        return new ReplayScope(
                selector, keepsBacklog, routes, consumed, rollForward, how, movableStart, discardThroughMsgId);
    }

    public ReplayScope withMovableStart() {
        return new ReplayScope(selector, keepsBacklog, routes, consumed, rollForward, redo, true, discardThroughMsgId);
    }

    /** Whether the replay belongs to a stored recovery. */
    public boolean isRecovery() {
        return redo != null && redo.isRecovery();
    }

    /** Returns the first commit of the recovery that the replay belongs to, or 0. */
    public long recoveryCommitNo() {
        return rollForward == null ? 0 : rollForward.beganCommitNo();
    }

    /** Whether it belongs to a recovery that runs one transaction at a time. */
    public boolean isSerial() {
        return redo != null && redo.isSerial();
    }

    public void write(WireWriter out) {
        int flags = (keepsBacklog ? KEEPS_BACKLOG : 0)
                | (routes == null ? 0 : HAS_ROUTES)
                | (routes == null || routes.addressSinceMillis() == 0 ? 0 : DATED_ADDRESS)
                | (consumed == null ? 0 : BY_CONSUMPTION)
                | (rollForward == null ? 0 : ROLLS_FORWARD)
                | (redo == null ? 0 : REDOES)
                | (movableStart ? MOVABLE_START : 0)
                | (merges() ? MERGES : 0);
        out.writeString(selector).writeVarInt(flags);
        writeSelection(out);
        if (redo != null) {
            redo.write(out);
        }
        if (merges()) {
            out.writeVarLong(discardThroughMsgId);
        }
    }

    private void writeSelection(WireWriter out) {
        if (routes != null) {
            routes.writeTo(out);
        }
        if (consumed != null) {
            out.writeVarLong(consumed.first()).writeVarLong(consumed.last());
        }
        if (rollForward != null) {
            rollForward.write(out);
        }
    }

    /** Reads the output of {@link #write}, or throws a {@link MalformedWireException}. */
    public static ReplayScope read(WireReader in) {
        String selector = in.readString();
        int flags = in.readVarInt();
        if ((flags & ~KNOWN_FLAGS) != 0) {
            throw new MalformedWireException("flags " + flags + " of a replay are unknown");
        }
        return new ReplayScope(
                selector,
                (flags & KEEPS_BACKLOG) != 0,
                (flags & HAS_ROUTES) == 0 ? null : ReplayRoutes.read(in, (flags & DATED_ADDRESS) != 0),
                (flags & BY_CONSUMPTION) == 0 ? null : new CommitRange(in.readVarLong(), in.readVarLong()),
                (flags & ROLLS_FORWARD) == 0 ? null : RollForward.read(in),
                (flags & REDOES) == 0 ? null : Redo.read(in),
                (flags & MOVABLE_START) != 0,
                (flags & MERGES) == 0 ? Long.MAX_VALUE : in.readVarLong());
    }
}
