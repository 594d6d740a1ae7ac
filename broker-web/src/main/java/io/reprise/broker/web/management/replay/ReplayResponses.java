package io.reprise.broker.web.management.replay;

import io.reprise.broker.model.replay.ReplayPreview;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStatus;
import io.reprise.broker.model.spi.BrokenPoints;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Builds the response data for a replay start or a dry run. Times are Unix seconds. Stateless. */
final class ReplayResponses {
    private static final String TOPIC_FILTER_REMARK =
            "The replay log holds only messages that matched its topic filter when they were "
                    + "published. Other messages are not replayed.";

    private ReplayResponses() {}

    static Map<String, Object> started(ReplayRequest request, ReplayRange range) {
        Map<String, Object> result = new LinkedHashMap<>();
        result.put("fromTime", range.fromTimeMillis() / 1_000);
        result.put("firstMsgId", range.firstMsgId());
        result.put("lastMsgId", range.lastMsgId());
        result.put("loggedMsgCount", range.loggedMsgs());
        result.put("ratePerSecond", (long) request.ratePerSecond());
        result.put("trimmedBeforeTime", (range.trimmedBeforeMillis() + 999) / 1_000);
        result.put("unloggedBeforeTime", range.unloggedBeforeMillis() / 1_000);
        result.put("dryRun", false);
        return result;
    }

    static Map<String, Object> previewed(ReplayRequest request, ReplayPreview preview, ReplayStatus running) {
        Map<String, Object> result = started(request, preview.range());
        result.put("dryRun", true);
        result.put("matchingMsgCount", preview.matchingMsgs());
        result.put("removedMsgCount", preview.removedMsgs());
        result.put("removedNotLoggedMsgCount", preview.removedNotLoggedMsgs());
        result.put("discardedMsgCount", preview.discardedMsgs());
        result.put("discardThroughMsgId", preview.discardThroughMsgId());
        result.put("discardCheck", preview.discardCheck());
        result.put("replacesReplay", running.state().isRunning());
        result.put("replacedMsgCount", preview.replacedMsgs());
        result.put("keptMsgCount", preview.keptMsgs());
        result.put("missingMsgCount", preview.missingMsgs());
        result.put("unrecordedBeforeTime", (preview.unrecordedBeforeMillis() + 999) / 1_000);
        result.put("lostWork", preview.lostWork());
        result.put("rejection", preview.rejection());
        result.put("hasGap", preview.hasGap());
        result.put("brokenRestorePointNames", preview.brokenRestorePoints());
        result.put("summary", summary(preview, running));
        result.put("topicFilterEnabled", preview.topicFilterEnabled());
        result.put(
                "topicFilterRemark",
                preview.topicFilterEnabled() && request.consumed().isEmpty() ? TOPIC_FILTER_REMARK : "");
        return result;
    }

    private static String summary(ReplayPreview preview, ReplayStatus running) {
        StringBuilder text = new StringBuilder("The replay would deliver " + messages(preview.matchingMsgs()));
        long removed = preview.removedMsgs() + preview.replacedMsgs();
        if (preview.keptMsgs() == 0) {
            text.append(" and remove " + messages(removed) + " from the queue.");
        } else {
            text.append(removed == 0 ? "" : ", remove " + messages(removed));
            text.append(" and keep " + messages(preview.keptMsgs()) + " on the queue.");
        }
        if (running.state().isRunning()) {
            text.append(" Warning: it cancels an unfinished replay");
            text.append(running.state().holdsBack() ? ", which has not reached the end of its range." : ".");
        }
        if (preview.replacedMsgs() > 0) {
            text.append(" Of that replay, " + messages(preview.replacedMsgs()) + " would leave the queue unconsumed.");
        }
        if (preview.discardedMsgs() > 0) {
            text.append(
                    " Warning: " + messages(preview.discardedMsgs()) + " now waiting would not be delivered at all.");
        }
        if (preview.removedNotLoggedMsgs() > 0) {
            text.append(" " + messages(preview.removedNotLoggedMsgs()) + " not in the log would be lost for good.");
        }
        if (preview.range().trimmedBeforeMillis() != 0) {
            text.append(preview.range().hasGap() ? " Warning: messages after the start have" : " The log has");
            text.append(" been trimmed, and " + (preview.range().hasGap() ? "the log " : "") + "reaches back only to "
                    + Instant.ofEpochMilli(preview.range().trimmedBeforeMillis()) + ".");
        }
        if (preview.range().unloggedBeforeMillis() != 0) {
            text.append(" " + createdLater(preview.range().unloggedBeforeMillis()));
        }
        if (!preview.rejection().isEmpty()) {
            text.append(" Warning: the replay would fail. " + preview.rejection());
        }
        if (preview.missingMsgs() > 0) {
            text.append(" Warning: the log lacks " + messages(preview.missingMsgs()) + " consumed in this period.");
        }
        if (preview.unrecordedBeforeMillis() != 0) {
            text.append(" Warning: acknowledgements are recorded only from "
                    + Instant.ofEpochMilli(preview.unrecordedBeforeMillis()) + ".");
        }
        if (!preview.lostWork().isEmpty()) {
            text.append(" Warning: " + preview.lostWork() + ".");
        }
        BrokenPoints.describe(preview.brokenRestorePoints())
                .ifPresent(warning -> text.append(" " + warning + ", so take a new backup afterwards."));
        return text.toString();
    }

    static String createdLater(long createdMillis) {
        return "The log was created at " + Instant.ofEpochMilli(createdMillis)
                + ", and lacks what was published before then.";
    }

    private static String messages(long count) {
        return String.format(Locale.ROOT, count == 1 ? "%d message" : "%,d messages", count);
    }
}
