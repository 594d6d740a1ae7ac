package io.reprise.broker.web.management.message;

import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.management.DeadLetterCounts;
import io.reprise.broker.model.management.DeadLetterFilter;
import io.reprise.broker.model.management.DeadLetterGroup;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.spi.LineQuery;
import io.reprise.broker.web.semp.SearchTime;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reads an endpoint's messages for one request. Until an upgrade from 1.3 is finalized, the VPN's owner may lack the index of dead letters, so
 * only that release's queries are used. Not thread-safe.
 */
final class MessageSource {
    static final String SOURCE = "deathEndpointName";

    private final EndpointMessages messages;
    private final boolean isIndexed;
    private @Nullable Map<Long, Long> oldestTwins;

    MessageSource(EndpointMessages messages, FormatLevel level) {
        this.messages = messages;
        this.isIndexed = level.allows(FormatLevel.SIX);
    }

    EndpointMessages messages() {
        return messages;
    }

    /** Returns the given parts of a {@link DeadLetterFilter}, or none if the owner may not take one. */
    Set<String> indexedFields(String... attributes) {
        return isIndexed ? Set.of(attributes) : Set.of();
    }

    static DeadLetterFilter filter(Map<String, String> values, String groupAttribute) {
        return new DeadLetterFilter(values.getOrDefault(SOURCE, ""), values.getOrDefault(groupAttribute, ""));
    }

    DeadLetterCounts groups(DeadLetterFilter filter, Duration timeLimit) {
        return isIndexed
                ? messages.countDeadLetters(filter, timeLimit)
                : new DeadLetterCounts(messages.deadLetterGroups(), 0, 0);
    }

    /** Before the upgrade from 1.3 is finalized, no id can select a line, so each group is shown as one. */
    DeadLetterLine.Counts lines(String source, SearchTime time) {
        if (!isIndexed) {
            return new DeadLetterLine.Counts(
                    messages.deadLetterGroups().stream()
                            .map(group -> new DeadLetterLine(group, () -> new DeadLetterCounts(List.of(group), 0, 0)))
                            .toList(),
                    0,
                    List.of());
        }
        DeadLetterCounts lines = messages.countDeadLetters(new LineQuery(source, "").asFilter(), time.remaining());
        // An owner of an earlier release gives this answer, whatever the queue holds.
        if (lines.groups().isEmpty() && lines.uncountedMessages() == 0 && messages.count() > 0) {
            return new LineTally(messages, source, time).count();
        }
        return new DeadLetterLine.Counts(
                lines.groups().stream().map(line -> withTexts(line, source)).toList(),
                lines.uncountedMessages(),
                DeadLetterGroupListing.aboutUnlisted(lines));
    }

    private DeadLetterLine withTexts(DeadLetterGroup line, String source) {
        DeadLetterFilter texts = new LineQuery(source, line.id()).asFilter();
        return line.id().isEmpty()
                ? DeadLetterLine.withoutTexts(line)
                : new DeadLetterLine(line, () -> messages.countDeadLetters(texts, Duration.ZERO));
    }

    /** Returns the id of the oldest twin of each message that has one. */
    Map<Long, Long> twinsOf(List<MessageView> views) {
        List<Long> dead = views.stream()
                .filter(view -> view.deadLetter().isPresent())
                .map(MessageView::msgId)
                .toList();
        if (dead.isEmpty()) {
            return Map.of();
        }
        if (isIndexed) {
            return messages.twinsOf(dead);
        }
        if (oldestTwins == null) {
            oldestTwins = messages.deadLetterTwins();
        }
        return oldestTwins;
    }
}
