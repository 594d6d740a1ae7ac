package io.reprise.broker.web.management.message;

import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.management.DeadLetterCounts;
import io.reprise.broker.model.management.DeadLetterFilter;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageView;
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

    /** Returns the attributes that can become a {@link DeadLetterFilter}. */
    Set<String> indexedFields(String groupAttribute) {
        return isIndexed ? Set.of(SOURCE, groupAttribute) : Set.of();
    }

    static DeadLetterFilter filter(Map<String, String> values, String groupAttribute) {
        return new DeadLetterFilter(values.getOrDefault(SOURCE, ""), values.getOrDefault(groupAttribute, ""));
    }

    DeadLetterCounts groups(DeadLetterFilter filter, Duration timeLimit) {
        return isIndexed
                ? messages.countDeadLetters(filter, timeLimit)
                : new DeadLetterCounts(messages.deadLetterGroups(), 0, 0);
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
