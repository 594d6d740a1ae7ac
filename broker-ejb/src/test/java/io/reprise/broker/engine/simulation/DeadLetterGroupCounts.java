package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.DeadLetterCounts;
import io.reprise.broker.model.management.DeadLetterFilter;
import io.reprise.broker.model.management.DeadLetterGroup;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.management.MessageView;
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
        Map<String, Map<String, Long>> listedTexts = new HashMap<>();
        for (List<MessageView> page = dead.after(0, PAGE_SIZE);
                !page.isEmpty();
                page = dead.after(page.get(page.size() - 1).msgId(), PAGE_SIZE)) {
            page.forEach(message -> addText(message, failureAtDeath(message, dead), listedTexts));
        }
        checkLines(dead, listedTexts);
        checkedCommitNo = world.lastCommitNo();
    }

    /** A delivery from the dead message queue can fail too. The message then shows that failure, and its text's sample the first. */
    private static Optional<DeliveryFailure> failureAtDeath(MessageView message, EndpointMessages dead) {
        if (message.deliveryCount() == 0 || message.deadLetter().isEmpty()) {
            return message.lastFailure();
        }
        return count(dead, message.deadLetterGroupId()).groups().stream()
                .flatMap(text -> text.sample().stream())
                .findFirst()
                .orElse(message)
                .lastFailure();
    }

    private static void addText(
            MessageView message, Optional<DeliveryFailure> failure, Map<String, Map<String, Long>> lines) {
        message.deadLetter()
                .ifPresent(death -> lines.computeIfAbsent(
                                DeadLetterGroup.lineIdOf(
                                        message.deathEndpointKind().orElseThrow(), death, failure),
                                id -> new HashMap<>())
                        .merge(message.deadLetterGroupId(), 1L, Long::sum));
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

    private static DeadLetterCounts count(EndpointMessages dead, String groupId) {
        return dead.countDeadLetters(new DeadLetterFilter("", groupId), Duration.ofHours(1));
    }

    private static Map<String, Long> sizesOf(DeadLetterCounts counts) {
        return counts.groups().stream()
                .filter(group -> !group.id().isEmpty())
                .collect(Collectors.toMap(DeadLetterGroup::id, DeadLetterGroup::messages));
    }
}
