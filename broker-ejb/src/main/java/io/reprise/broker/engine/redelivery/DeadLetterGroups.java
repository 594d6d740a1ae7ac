package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.deliver.read.TimedSearch;
import io.reprise.broker.model.management.DeadLetterCounts;
import io.reprise.broker.model.management.DeadLetterFilter;
import io.reprise.broker.model.management.DeadLetterGroup;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.spi.LineQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Counts and lists a queue's dead letters by cause and source, from its {@link DeadLetterIndex}. Not thread-safe. */
record DeadLetterGroups(MessageListing listing, DeadLetterIndexes indexes) {

    DeadLetterCounts largest(DeadLetterFilter filter, int maxGroups, long deadlineMillis) {
        DeadLetterIndex index = indexes.answering(listing.endpoint().id(), filter, deadlineMillis);
        return describe(index, index.read(deadlineMillis, table -> table.summary(filter, maxGroups)));
    }

    DeadLetterCounts largest(LineQuery query, long deadlineMillis) {
        DeadLetterIndex index = indexes.byLine(listing.endpoint().id());
        DeadLetterFilter filter = new DeadLetterFilter(query.source(), query.lineId());
        return describe(
                index,
                index.read(
                        deadlineMillis,
                        table -> query.lineId().isEmpty()
                                ? table.summary(filter, LineQuery.MAX_LINES)
                                : table.summaryWithin(filter, LineQuery.MAX_TEXTS)));
    }

    private DeadLetterCounts describe(DeadLetterIndex index, DeadLetterTable.Summary summary) {
        List<DeadLetterGroup> groups = new ArrayList<>();
        long others = summary.messages();
        for (DeadLetterTable.Group group : summary.largest()) {
            // A retry that is running may just have taken the first message.
            Optional<MessageView> sample = listing.sample(group.firstMsgId()).or(() -> newestSample(index, group));
            if (sample.isPresent()) {
                groups.add(new DeadLetterGroup(
                        group.id(), group.messages(), group.firstTimeMillis(), group.lastTimeMillis(), sample));
                others -= group.messages();
            }
        }
        if (others > 0) {
            groups.add(new DeadLetterGroup("", others, 0, 0, Optional.empty()));
        }
        return new DeadLetterCounts(groups, summary.groups() - summary.largest().size(), summary.uncounted());
    }

    private Optional<MessageView> newestSample(DeadLetterIndex index, DeadLetterTable.Group group) {
        return pages(index, new DeadLetterFilter("", group.id()), true).read(Long.MAX_VALUE, 1).stream()
                .findFirst()
                .flatMap(listing::sample);
    }

    DeadLetterTwins twins() {
        return new DeadLetterTwins(listing, indexes.any(listing.endpoint().id()));
    }

    long count(DeadLetterFilter filter) {
        return filter.equals(DeadLetterFilter.NONE)
                ? listing.count()
                : index(filter, DeadLetterIndex.NO_DEADLINE)
                        .read(DeadLetterIndex.NO_DEADLINE, table -> table.size(filter));
    }

    /** Returns the pages of the matching ids, or empty if the messages could not all be counted before the deadline. */
    Optional<TimedSearch.Batches<Long>> ids(DeadLetterFilter filter, boolean newestFirst, long deadlineMillis) {
        if (filter.equals(DeadLetterFilter.NONE)) {
            return Optional.of(listing.ids(newestFirst));
        }
        DeadLetterIndex index = index(filter, deadlineMillis);
        return index.read(deadlineMillis, DeadLetterTable::uncounted) > 0
                ? Optional.empty()
                : Optional.of(pages(index, filter, newestFirst));
    }

    private static TimedSearch.Batches<Long> pages(
            DeadLetterIndex index, DeadLetterFilter filter, boolean newestFirst) {
        return (fromMsgId, limit) ->
                index.read(DeadLetterIndex.NO_DEADLINE, table -> table.ids(filter, fromMsgId, limit, newestFirst));
    }

    private DeadLetterIndex index(DeadLetterFilter filter, long deadlineMillis) {
        return filter.groupId().isEmpty()
                ? indexes.any(listing.endpoint().id())
                : indexes.answering(listing.endpoint().id(), filter, deadlineMillis);
    }
}
