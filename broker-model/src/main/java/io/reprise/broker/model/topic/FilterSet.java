package io.reprise.broker.model.topic;

import java.util.Collection;
import java.util.List;

/**
 * The combined filters of an endpoint or replay log. A topic matches if at least one inclusion matches it and no
 * exception does, regardless of their order. A set that has only exceptions matches nothing. Immutable.
 *
 * <p>Matching is linear in the number of filters, so it suits small sets. The engine's routing table applies the same
 * rule to a million filters.
 */
public record FilterSet(List<TopicFilter> filters) {
    public FilterSet {
        filters = List.copyOf(filters);
    }

    public static FilterSet of(Collection<TopicFilter> filters) {
        return new FilterSet(List.copyOf(filters));
    }

    public boolean matches(TopicName topic) {
        boolean included = false;
        for (TopicFilter filter : filters) {
            if (filter.matches(topic)) {
                if (filter.isException()) {
                    return false;
                }
                included = true;
            }
        }
        return included;
    }
}
