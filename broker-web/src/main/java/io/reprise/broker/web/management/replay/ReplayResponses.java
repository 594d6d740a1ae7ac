package io.reprise.broker.web.management.replay;

import io.reprise.broker.model.replay.ReplayPreview;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import java.util.LinkedHashMap;
import java.util.Map;

/** Builds the response data for a replay start or a dry run. Times are Unix seconds. Stateless. */
final class ReplayResponses {
    private static final String TOPIC_FILTER_REMARK =
            "The replay log holds only messages that matched its topic filter when they were "
                    + "published. Other messages are not replayed, even if they are on the endpoint; "
                    + "removedNotLoggedMsgCount counts those.";

    private ReplayResponses() {}

    static Map<String, Object> started(ReplayRequest request, ReplayRange range) {
        Map<String, Object> result = new LinkedHashMap<>();
        result.put("fromTime", range.fromTimeMillis() / 1_000);
        result.put("firstMsgId", range.firstMsgId());
        result.put("lastMsgId", range.lastMsgId());
        result.put("loggedMsgCount", range.loggedMsgs());
        result.put("ratePerSecond", (long) request.ratePerSecond());
        result.put("dryRun", false);
        return result;
    }

    static Map<String, Object> previewed(ReplayRequest request, ReplayPreview preview) {
        Map<String, Object> result = started(request, preview.range());
        result.put("dryRun", true);
        result.put("matchingMsgCount", preview.matchingMsgs());
        result.put("removedMsgCount", preview.removedMsgs());
        result.put("removedNotLoggedMsgCount", preview.removedNotLoggedMsgs());
        result.put("topicFilterEnabled", preview.topicFilterEnabled());
        result.put("topicFilterRemark", preview.topicFilterEnabled() ? TOPIC_FILTER_REMARK : "");
        return result;
    }
}
