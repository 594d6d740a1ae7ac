package io.reprise.broker.engine.erasure;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.history.HistoryEraser;
import io.reprise.broker.engine.log.HistoryNote;
import io.reprise.broker.engine.log.MessageSlot;

/** A job's messages in the message history: those that it found in the log, and those that have left the log and match by their headers. */
record HistorySelection(VpnCore core, JobRecord job) implements HistoryEraser.Selection {
    @Override
    public boolean isErased(long msgId) {
        return job.msgIds.contains(msgId);
    }

    @Override
    public boolean matches(long msgId, long timeMillis, String topic, HistoryNote.Headers headers) {
        boolean isCovered = !job.isFull() && msgId <= job.request.lastMsgId() && timeMillis <= job.request.timeMillis();
        return isCovered && job.criteria.matches(msgId, topic, headers) && !hasContent(msgId);
    }

    private boolean hasContent(long msgId) {
        MessageSlot slot = core.reader().slot(msgId);
        return slot != null && slot.body().length() > 0;
    }
}
