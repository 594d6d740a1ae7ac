package io.reprise.broker.engine.state.index;

import io.reprise.broker.engine.log.MessageSlot;
import java.util.List;

/**
 * The messages that one commit added to the replay log, including any that have since been trimmed [LOG.md L11].
 *
 * @param messages their number; if it is 0, the other fields are meaningless
 * @param sizeBytes their total size
 * @param timeMillis when they were stored. All share it: a message moved between endpoints keeps its time, but is not logged again
 * @param firstMsgId the id of the first
 */
public record LoggedPart(int messages, long sizeBytes, long timeMillis, long firstMsgId) {
    static final LoggedPart NONE = new LoggedPart(0, 0, 0, 0);

    public static LoggedPart of(List<MessageSlot> slots) {
        int messages = 0;
        long sizeBytes = 0;
        MessageSlot first = null;
        for (MessageSlot slot : slots) {
            if (slot.logged()) {
                first = first == null ? slot : first;
                messages++;
                sizeBytes += slot.sizeBytes();
            }
        }
        return first == null ? NONE : new LoggedPart(messages, sizeBytes, first.spooledTimeMillis(), first.msgId());
    }
}
