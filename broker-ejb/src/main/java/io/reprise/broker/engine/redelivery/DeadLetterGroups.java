package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.deliver.read.TimedSearch;
import io.reprise.broker.model.management.DeadLetterCounts;
import io.reprise.broker.model.management.DeadLetterFilter;
import io.reprise.broker.model.management.DeadLetterGroup;
import io.reprise.broker.model.management.MessageView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Counts and lists a queue's dead letters by cause and source, from its {@link DeadLetterIndex}. Not thread-safe. */
record DeadLetterGroups(MessageListing listing, DeadLetterIndex index) {
    private static final int MAX_LINES = 1_000;
    private static final int MAX_TEXTS = 5;

    DeadLetterCounts largest(DeadLetterFilter filter, long deadlineMillis) {
        return withSamples(index.read(deadlineMillis, table -> summary(table, filter)));
    }

    /** Like {@link #largest}, among the messages that are counted already. */
    DeadLetterCounts largestSoFar(DeadLetterFilter filter) {
        return withSamples(index.readWithoutCounting(table -> summary(table, filter)));
    }

    private static DeadLetterTable.Summary summary(DeadLetterTable table, DeadLetterFilter filter) {
        return table.summary(filter, filter.groupId().isEmpty() ? MAX_LINES : MAX_TEXTS);
    }

    private DeadLetterCounts withSamples(DeadLetterTable.Summary summary) {
        List<DeadLetterGroup> groups = new ArrayList<>();
        long others = summary.messages();
        for (DeadLetterTable.Group group : summary.largest()) {
            // A retry that is running may just have taken the first message.
            Optional<MessageView> sample = listing.sample(group.firstMsgId()).or(() -> newestSample(group));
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

    private Optional<MessageView> newestSample(DeadLetterTable.Group group) {
        DeadLetterFilter filter = new DeadLetterFilter("", group.id());
        return index.readWithoutCounting(table -> table.ids(filter, Long.MAX_VALUE, 1, true)).stream()
                .findFirst()
                .flatMap(listing::sample);
    }

    DeadLetterTwins twins() {
        return new DeadLetterTwins(listing, index);
    }

    long count(DeadLetterFilter filter) {
        return filter.equals(DeadLetterFilter.NONE)
                ? listing.count()
                : index.read(DeadLetterIndex.NO_DEADLINE, table -> table.size(filter));
    }

    /** Returns the pages of the matching ids, or empty if the messages could not all be counted before the deadline. */
    Optional<TimedSearch.Batches<Long>> ids(DeadLetterFilter filter, boolean newestFirst, long deadlineMillis) {
        if (filter.equals(DeadLetterFilter.NONE)) {
            return Optional.of(listing.ids(newestFirst));
        }
        return index.read(deadlineMillis, DeadLetterTable::uncounted) > 0
                ? Optional.empty()
                : Optional.of(pages(filter, newestFirst));
    }

    private TimedSearch.Batches<Long> pages(DeadLetterFilter filter, boolean newestFirst) {
        return (fromMsgId, limit) ->
                index.read(DeadLetterIndex.NO_DEADLINE, table -> table.ids(filter, fromMsgId, limit, newestFirst));
    }
}
