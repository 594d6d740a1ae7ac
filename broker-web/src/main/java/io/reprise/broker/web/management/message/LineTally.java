package io.reprise.broker.web.management.message;

import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.management.DeadLetterCounts;
import io.reprise.broker.model.management.DeadLetterFilter;
import io.reprise.broker.model.management.DeadLetterGroup;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageMatches;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.search.MessageSearch;
import io.reprise.broker.model.search.SearchProgress;
import io.reprise.broker.model.spi.LineQuery;
import io.reprise.broker.web.semp.SearchTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Counts dead letters by line while the VPN's owner runs release 1.4 or 1.5, and so lists only its 1,000 largest groups. If there are more, it reads
 * the messages of the others, newest first, until it has all or the request's time is up. It keeps at most {@link LineQuery#MAX_LINES} lines, each with
 * {@link LineQuery#MAX_TEXTS} samples, and {@link #MAX_IDS} ids of groups. Used for one request.
 */
final class LineTally {
    private static final int MAX_IDS = 200_000;
    private static final int PAGE_SIZE = 500;
    private static final String INCOMPLETE =
            "The VPN's owner runs an earlier release, and there are too many texts to read in time. "
                    + "Further lines may be in the last row, and a line may have more texts. Upgrade the owner, or raise timeLimit.";

    private final EndpointMessages messages;
    private final String source;
    private final SearchTime time;
    private final Map<String, Line> lines = new LinkedHashMap<>();
    private final Set<String> listedIds = new HashSet<>();
    private final Set<String> readIds = new HashSet<>();
    private long unlistedMessages;

    /** The owner lists its groups largest first, so the first texts of a line are its most frequent, unless all are small. */
    private static final class Line {
        private DeadLetterGroup all;
        private final Map<String, DeadLetterGroup> texts = new LinkedHashMap<>();
        private long textCount;

        Line(DeadLetterGroup first) {
            all = new DeadLetterGroup("", 0, first.firstTimeMillis(), first.lastTimeMillis(), first.sample());
        }
    }

    LineTally(EndpointMessages messages, String source, SearchTime time) {
        this.messages = messages;
        this.source = source;
        this.time = time;
    }

    DeadLetterLine.Counts count() {
        DeadLetterCounts counts = messages.countDeadLetters(new DeadLetterFilter(source, ""), time.remaining());
        for (DeadLetterGroup group : counts.groups()) {
            if (group.id().isEmpty() || !add(group, listedIds.add(group.id()))) {
                unlistedMessages += group.messages();
            }
        }
        boolean isCut = counts.unlistedGroups() > 0 && counts.uncountedMessages() == 0 && !readUnlisted();
        List<DeadLetterLine> rows = new ArrayList<>();
        lines.forEach((id, line) -> rows.add(describe(id, line, isCut)));
        if (unlistedMessages > 0) {
            rows.add(DeadLetterLine.withoutTexts(new DeadLetterGroup("", unlistedMessages, 0, 0, Optional.empty())));
        }
        return new DeadLetterLine.Counts(rows, counts.uncountedMessages(), isCut ? List.of(INCOMPLETE) : List.of());
    }

    /** Returns whether it has read them all. */
    private boolean readUnlisted() {
        SearchProgress at = new SearchProgress(Long.MAX_VALUE, false, false);
        do {
            MessageMatches page = messages.find(
                    new DeadLetterFilter(source, ""),
                    new MessageSearch("", at.lastMsgId(), PAGE_SIZE, time.remaining()),
                    true);
            page.messages().forEach(this::addUnlisted);
            at = page.progress();
        } while (!at.atEnd() && !time.remaining().isZero() && readIds.size() + PAGE_SIZE <= MAX_IDS);
        return at.atEnd();
    }

    private void addUnlisted(MessageView message) {
        String id = message.deadLetterGroupId();
        if (message.deadLetter().isPresent() && !listedIds.contains(id)) {
            long diedMillis = message.deadLetter().orElseThrow().timeMillis();
            Optional<MessageView> sample = withFailureAtDeath(message);
            if (sample.isPresent()
                    && add(new DeadLetterGroup(id, 1, diedMillis, diedMillis, sample), readIds.add(id))) {
                unlistedMessages--;
            }
        }
    }

    /** A message that has failed again on this queue shows that failure. Its group's sample has the first. Empty if the group is gone. */
    private Optional<MessageView> withFailureAtDeath(MessageView message) {
        String id = message.deadLetterGroupId();
        DeadLetter death = message.deadLetter().orElseThrow();
        if (id.equals(DeadLetterGroup.idOf(death, message.lastFailure()))
                || id.equals(DeadLetterGroup.frameIdOf(death, message.lastFailure()))
                || id.equals(DeadLetterGroup.textIdOf(death, message.lastFailure()))) {
            return Optional.of(message);
        }
        return messages.countDeadLetters(new DeadLetterFilter(source, id), time.remaining()).groups().stream()
                .flatMap(group -> group.sample().stream())
                .findFirst();
    }

    /** Returns false if there is no room for its line. */
    private boolean add(DeadLetterGroup text, boolean isNew) {
        MessageView sample = text.sample().orElseThrow();
        String id = DeadLetterGroup.lineIdOf(sample.deadLetter().orElseThrow(), sample.lastFailure());
        if (lines.size() == LineQuery.MAX_LINES && !lines.containsKey(id)) {
            return false;
        }
        Line line = lines.computeIfAbsent(id, absent -> new Line(text));
        line.all = merge(line.all, text);
        line.textCount += isNew ? 1 : 0;
        if (line.texts.size() < LineQuery.MAX_TEXTS || line.texts.containsKey(text.id())) {
            line.texts.merge(text.id(), text, LineTally::merge);
        }
        return true;
    }

    private static DeadLetterGroup merge(DeadLetterGroup group, DeadLetterGroup more) {
        return new DeadLetterGroup(
                group.id(),
                group.messages() + more.messages(),
                Math.min(group.firstTimeMillis(), more.firstTimeMillis()),
                Math.max(group.lastTimeMillis(), more.lastTimeMillis()),
                group.sample());
    }

    /** Such an owner knows a line's id only if there is a stack trace. It can then also count the line. */
    private DeadLetterLine describe(String id, Line line, boolean isCut) {
        MessageView sample = line.all.sample().orElseThrow();
        boolean isKnown =
                id.equals(DeadLetterGroup.frameIdOf(sample.deadLetter().orElseThrow(), sample.lastFailure()));
        DeadLetterGroup all = new DeadLetterGroup(
                isKnown ? id : "",
                line.all.messages(),
                line.all.firstTimeMillis(),
                line.all.lastTimeMillis(),
                line.all.sample());
        if (isCut && isKnown) {
            all =
                    messages
                            .countDeadLetters(new DeadLetterFilter(source, id), MessageListing.UNLIMITED)
                            .groups()
                            .stream()
                            .filter(group -> group.id().equals(id))
                            .findFirst()
                            .orElse(all);
            unlistedMessages -= all.messages() - line.all.messages();
        }
        List<DeadLetterGroup> texts = line.texts.values().stream()
                .sorted(Comparator.comparingLong(DeadLetterGroup::messages).reversed())
                .toList();
        return new DeadLetterLine(all, () -> new DeadLetterCounts(texts, line.textCount - texts.size(), 0));
    }
}
