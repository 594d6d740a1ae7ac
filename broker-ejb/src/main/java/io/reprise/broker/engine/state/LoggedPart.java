package io.reprise.broker.engine.state;

import io.reprise.broker.engine.log.MessageSlot;
import java.util.List;

/**
 * The messages that one entry added to the replay log, including any that have since been trimmed [LOG.md L11].
 *
 * @param messages their number; if it is 0, the other fields are meaningless
 * @param sizeBytes their total size
 * @param timeMillis their spooled time, which is the same for all because moved messages are never logged
 * @param firstMsgId the id of the first
 */
record LoggedPart(int messages, long sizeBytes, long timeMillis, long firstMsgId) {
    static final LoggedPart NONE = new LoggedPart(0, 0, 0, 0);

    static LoggedPart of(List<MessageSlot> slots) {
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
