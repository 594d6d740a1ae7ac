package io.reprise.broker.web.management.spool;

import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.web.semp.Listing;
import io.reprise.broker.web.semp.Row;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The queue, topic endpoint or replay log that a request addresses, which need not exist. */
interface Spool<S> {
    /** One version of its configuration. */
    record Stored<S>(Row row, S settings, long version, List<TopicFilter> filters) {}

    Listing list();

    Optional<Stored<S>> find();

    S defaults();

    S with(S base, Map<String, @Nullable Object> changes);

    /** Returns what to store when a request, which names these attributes, replaces the settings. */
    default S replacement(S before, S requested, Set<String> named) {
        return requested;
    }

    void checkName(String name);

    Stored<S> create(String name, S settings);

    Stored<S> change(S settings, long version);

    /** Returns what its deletion would break. */
    default List<String> deletionWarnings() {
        return List.of();
    }

    void delete(long version);

    void addFilter(TopicFilter filter);

    void removeFilter(TopicFilter filter);
}
