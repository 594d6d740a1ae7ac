package io.reprise.broker.ra.live;

import io.reprise.broker.model.live.LiveStart;
import java.util.OptionalLong;

/** The position from which a subscriber without a queue resumes after it resubscribes. Thread-safe. */
public final class ResumePosition {
    private OptionalLong throughMsgId = OptionalLong.empty();

    /** Records that the application has received all messages up to and including this id. */
    synchronized void advanceTo(long msgId) {
        throughMsgId = OptionalLong.of(msgId);
    }

    /** Returns the start after the last delivered message, or {@code initialStart} if there is none yet. */
    synchronized LiveStart start(LiveStart initialStart) {
        return throughMsgId.isPresent() ? new LiveStart.AfterMessage(throughMsgId.getAsLong()) : initialStart;
    }
}
