package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.DeadLetterCounts;
import io.reprise.broker.model.management.DeadLetterGroup;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.spi.LineQuery;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Checks that the groups of dead letters, which the broker updates from changes, equal a fresh grouping of the listed messages. */
final class DeadLetterGroupCounts implements Invariant {
    private static final int PAGE_SIZE = 1_000;
    private long checkedCommitNo;

    @Override
    public void checkIdle(World world) {
        if (checkedCommitNo == world.lastCommitNo()
                || world.ledger.endpoint(Ledger.DEAD).isEmpty()) {
            return;
        }
        EndpointMessages dead = world.monitor().messages(EndpointKind.QUEUE, Ledger.DEAD);
        List<DeadLetterGroup> groups = dead.deadLetterGroups();
        Map<String, Long> listed = new HashMap<>();
        Map<String, Map<String, Long>> listedTexts = new HashMap<>();
        for (List<MessageView> page = dead.after(0, PAGE_SIZE);
                !page.isEmpty();
                page = dead.after(page.get(page.size() - 1).msgId(), PAGE_SIZE)) {
            page.forEach(message -> listed.merge(message.deadLetterGroupId(), 1L, Long::sum));
            page.forEach(message -> addText(message, failureAtDeath(message, groups), listedTexts));
        }
        Map<String, Long> counted =
                groups.stream().collect(Collectors.toMap(DeadLetterGroup::id, DeadLetterGroup::messages));
        Violation.check(counted.equals(listed), "dead-letter groups", "counted %s, but listed %s", counted, listed);
        checkLines(dead, listedTexts);
        checkedCommitNo = world.lastCommitNo();
    }

    /** A delivery from the dead message queue can fail too. The message then shows that failure, and its group's sample the first. */
    private static Optional<DeliveryFailure> failureAtDeath(MessageView message, List<DeadLetterGroup> groups) {
        return groups.stream()
                .filter(group -> message.deliveryCount() > 0 && group.id().equals(message.deadLetterGroupId()))
                .flatMap(group -> group.sample().stream())
                .findFirst()
                .orElse(message)
                .lastFailure();
    }

    private static void addText(
            MessageView message, Optional<DeliveryFailure> failure, Map<String, Map<String, Long>> lines) {
        message.deadLetter()
                .ifPresent(
                        death -> lines.computeIfAbsent(DeadLetterGroup.lineIdOf(death, failure), id -> new HashMap<>())
                                .merge(DeadLetterGroup.patternIdOf(death, failure), 1L, Long::sum));
    }

    private static void checkLines(EndpointMessages dead, Map<String, Map<String, Long>> listed) {
        Map<String, Long> sizes = new HashMap<>();
        listed.forEach((line, texts) -> {
            sizes.put(line, texts.values().stream().mapToLong(Long::longValue).sum());
            DeadLetterCounts counts = count(dead, line);
            Map<String, Long> counted = sizesOf(counts);
            Violation.check(
                    texts.entrySet().containsAll(counted.entrySet())
                            && counted.size() + counts.unlistedGroups() == texts.size(),
                    "texts of a line",
                    "counted %s, but listed %s",
                    counted,
                    texts);
        });
        Map<String, Long> counted = sizesOf(count(dead, ""));
        Violation.check(counted.equals(sizes), "dead-letter lines", "counted %s, but listed %s", counted, sizes);
    }

    private static DeadLetterCounts count(EndpointMessages dead, String lineId) {
        return dead.countDeadLetters(new LineQuery("", lineId).asFilter(), Duration.ofHours(1));
    }

    private static Map<String, Long> sizesOf(DeadLetterCounts counts) {
        return counts.groups().stream()
                .filter(group -> !group.id().isEmpty())
                .collect(Collectors.toMap(DeadLetterGroup::id, DeadLetterGroup::messages));
    }
}
