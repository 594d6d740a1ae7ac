package io.reprise.broker.engine.live;

import io.reprise.broker.engine.match.SubscriptionTrie;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds the subjects that match any of a subscriber's filters, in topic order and a page at a time. Used only by the {@link LiveLoop}. */
final class SubjectSearch {
    /** With many filters, each still examines a page divided by this number. */
    private static final int MAX_SHARES = 16;

    private final Subjects subjects;
    private final List<TopicFilter> filters;
    private final List<String> exact = new ArrayList<>();
    private final List<WildcardSearch> wildcards = new ArrayList<>();
    private SubscriptionTrie matcher = SubscriptionTrie.EMPTY;
    private boolean hasMany;

    /** @param nextTopic the start of the next page; null if this is the last one */
    record Page(Collection<Subject> subjects, @Nullable String nextTopic) {}

    SubjectSearch(Subjects subjects, List<TopicFilter> filters) {
        this.subjects = subjects;
        this.filters = filters;
        for (TopicFilter filter : filters) {
            matcher = matcher.with(0, filter);
            if (Subscriptions.isExact(filter)) {
                exact.add(filter.pattern());
            } else {
                wildcards.add(new WildcardSearch(filter));
            }
        }
    }

    List<TopicFilter> filters() {
        return filters;
    }

    boolean matches(String topic) {
        return !matcher.matchInclusions(topic).isEmpty();
    }

    /** Returns all matching subjects if one page holds them, and otherwise null from then on. */
    @Nullable
    Collection<Subject> findIfFew() {
        if (hasMany) {
            return null;
        }
        Page first = page("", false);
        hasMany = first.nextTopic() != null;
        return hasMany ? null : first.subjects();
    }

    /** Returns the page that starts at a topic. It can be empty although others follow. */
    Page page(String fromTopic, boolean snapshotsOnly) {
        NavigableMap<String, Subject> found = new TreeMap<>();
        for (String topic : exact) {
            Subject subject = subjects.find(topic);
            if (subject != null && topic.compareTo(fromTopic) >= 0) {
                found.put(topic, subject);
            }
        }
        String next = null;
        for (WildcardSearch wildcard : wildcards) {
            int limit = Math.max(1, subjects.pageSize() / Math.min(MAX_SHARES, wildcards.size()));
            for (NavigableMap<String, Subject> index : subjects.indexes(snapshotsOnly)) {
                String stop = wildcard.forEach(index, fromTopic, limit, subject -> found.put(subject.topic, subject));
                if (stop != null && (next == null || stop.compareTo(next) < 0)) {
                    next = stop;
                }
            }
        }
        return new Page((next == null ? found : found.headMap(next)).values(), next);
    }
}
