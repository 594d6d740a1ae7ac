package io.reprise.broker.web.management.spool;

import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.web.semp.Columns;
import io.reprise.broker.web.semp.Listing;
import io.reprise.broker.web.semp.Row;
import java.util.List;
import java.util.function.Function;

/** The topic filters of one object, sorted by their text. */
record FilterListing(List<TopicFilter> filters, Columns columns, Function<TopicFilter, Row> toRow) implements Listing {
    @Override
    public Batch readAfter(String afterName, int limit) {
        List<Row> page = filters.stream()
                .filter(filter -> filter.text().compareTo(afterName) > 0)
                .limit(limit)
                .map(toRow)
                .toList();
        return Batch.of(page, limit);
    }

    @Override
    public int total() {
        return filters.size();
    }
}
