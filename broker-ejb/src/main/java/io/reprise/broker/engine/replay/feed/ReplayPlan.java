package io.reprise.broker.engine.replay.feed;

import io.reprise.broker.engine.log.ReplayScope;
import java.util.OptionalLong;

/**
 * A replay request resolved to message ids, ready for the VPN's commit thread.
 *
 * @param endpointId the endpoint to replay to
 * @param replayId the id of a client's request; empty for an administrator's
 * @param fromMsgId the start of the range, exclusive
 * @param startMsgId the first id of the range, which must not have been trimmed; empty if trimming may move the start
 * @param throughMsgId the end of the range, inclusive; the commit thread limits it to the last assigned id
 * @param ratePerSecond the maximum rate; 0 means unlimited
 * @param byClient whether someone other than an administrator asks, who must not get messages through a later divert
 */
public record ReplayPlan(
        long endpointId,
        String replayId,
        long fromMsgId,
        OptionalLong startMsgId,
        long throughMsgId,
        int ratePerSecond,
        ReplayScope scope,
        boolean byClient) {}
