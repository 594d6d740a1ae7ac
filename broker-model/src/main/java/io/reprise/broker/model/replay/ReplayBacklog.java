package io.reprise.broker.model.replay;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;

/**
 * What a replay does with the messages that wait on its endpoint when it starts; see docs/replay.md.
 *
 * @param heldBack whether they are all held back until the range has been added. None of them is then replayed
 * @param discardThroughMsgId those up to this id are deleted unless the replay delivers them; 0 for none
 * @param discardCheck the value from a preview, with which the start is refused if it could delete a message that the preview did not count;
 *     empty for no check
 */
public record ReplayBacklog(boolean heldBack, long discardThroughMsgId, String discardCheck) {
    /** The default. The waiting messages and the range are delivered in the order of publication, each message once. */
    public static final ReplayBacklog IN_ORDER = new ReplayBacklog(false, 0, "");

    /** The waiting messages are not replayed, and are held back until the range has been added, as with {@code keepBacklog=true}. */
    public static final ReplayBacklog KEEP = new ReplayBacklog(true, 0, "");

    /** The range replaces all waiting messages, as with {@code keepBacklog=false}. */
    public static final ReplayBacklog DISCARD = new ReplayBacklog(false, Long.MAX_VALUE, "");

    /** Throws {@code INVALID_PARAMETER} for a negative id, or for an id together with {@code heldBack}. */
    public ReplayBacklog {
        if (discardThroughMsgId < 0 || (heldBack && discardThroughMsgId != 0)) {
            throw BrokerException.refused(
                    ErrorCode.INVALID_PARAMETER,
                    "discardThroughMsgId of a replay",
                    discardThroughMsgId,
                    heldBack ? "0, because the backlog is kept" : "0 or a message id");
        }
    }

    /** Returns the equivalent of the option {@code keepBacklog}. */
    public static ReplayBacklog of(boolean keepBacklog) {
        return keepBacklog ? KEEP : DISCARD;
    }

    /** Discards only what a preview with {@link #DISCARD} has counted. Later messages stay in order. */
    public static ReplayBacklog discardAsIn(ReplayPreview preview) {
        return new ReplayBacklog(false, preview.discardThroughMsgId(), preview.discardCheck());
    }
}
