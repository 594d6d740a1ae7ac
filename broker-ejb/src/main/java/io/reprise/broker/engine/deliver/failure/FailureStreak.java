package io.reprise.broker.engine.deliver.failure;

import io.reprise.broker.engine.log.Effect.Removal;

/** The failed attempts on an endpoint since its last acknowledgement. Guarded by the {@code DispatchMonitor}. */
public final class FailureStreak {
    private long failures;
    private long failuresOfLast;
    private long lastMsgId;
    private long lastMillis;

    public void failed(long msgId, long nowMillis) {
        failures++;
        failuresOfLast = msgId == lastMsgId ? failuresOfLast + 1 : 1;
        lastMsgId = msgId;
        lastMillis = nowMillis;
    }

    /** An acknowledgement ends the streak, and so does an administrator's removal of the message that failed last. */
    public void removed(long msgId, Removal reason) {
        if (reason == Removal.ACKNOWLEDGED || (reason == Removal.PURGED && msgId == lastMsgId)) {
            reset();
        }
    }

    public void reset() {
        failures = 0;
        failuresOfLast = 0;
        lastMsgId = 0;
    }

    /** Returns the length of the streak if it involves several messages, and otherwise 0. */
    public long failuresOfSeveral() {
        return failures > failuresOfLast ? failures : 0;
    }

    /** Returns how many of the latest failures were of this message. */
    public long failuresOf(long msgId) {
        return msgId == lastMsgId ? failuresOfLast : 0;
    }

    public long lastMsgId() {
        return lastMsgId;
    }

    public long lastMillis() {
        return lastMillis;
    }
}
