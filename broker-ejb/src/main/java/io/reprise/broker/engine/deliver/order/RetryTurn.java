package io.reprise.broker.engine.deliver.order;

import io.reprise.broker.engine.log.Lanes;

/** How a consumer chooses between a retry whose delay has ended and another message. A higher priority always comes first. */
public enum RetryTurn {
    /** The older message comes first, which is usually the retry. */
    BY_POSITION,
    /** The other message comes first. */
    YIELD;

    boolean putsRetryFirst(int retryLane, long retryMsgId, int otherLane, long otherMsgId) {
        int lead = Lanes.priority(retryLane) - Lanes.priority(otherLane);
        return lead == 0 ? this == BY_POSITION && retryMsgId < otherMsgId : lead > 0;
    }
}
