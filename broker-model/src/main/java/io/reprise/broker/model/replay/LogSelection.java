package io.reprise.broker.model.replay;

import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;

/**
 * The part of the replay log that a search or an export reads.
 *
 * @param afterMsgId the exclusive start; see {@link ReplayLog#beforeTime}
 * @param throughMsgId the inclusive end
 * @param filters the topics, and exceptions to them. All topics are selected if there are only exceptions, or no filters
 */
public record LogSelection(long afterMsgId, long throughMsgId, List<TopicFilter> filters) {
    public static final LogSelection ALL = new LogSelection(0, Long.MAX_VALUE, List.of());

    public LogSelection {
        filters = List.copyOf(filters);
    }

    public boolean isInRange(LoggedMessage message) {
        return message.msgId() > afterMsgId && message.msgId() <= throughMsgId;
    }

    public boolean hasTopicOf(LoggedMessage message) {
        if (filters.isEmpty()) {
            return true;
        }
        TopicName topic = TopicName.of(message.topic());
        return filters.stream().noneMatch(filter -> filter.isException() && filter.matches(topic))
                && (filters.stream().allMatch(TopicFilter::isException)
                        || filters.stream().anyMatch(filter -> filter.matches(topic)));
    }
}
