package io.reprise.broker.model.definition;

import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.List;

/** A replay log in a definitions document. Its filters are sorted and distinct. */
public record ReplayLogDefinition(String name, ReplayLogSettings settings, List<TopicFilter> filters) {}
