package io.reprise.broker.model.management;

import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;

/**
 * A replay log's current configuration.
 *
 * @param version increases with every change, including changes to the filters, and serves as the ETag
 * @param createdMillis when the log was created, in Unix milliseconds
 * @param filters sorted by text; they apply only if {@code topicFilterEnabled} is set
 */
public record ReplayLogView(
        String name, ReplayLogSettings settings, long version, long createdMillis, List<TopicFilter> filters) {}
