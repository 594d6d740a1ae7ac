package io.reprise.broker.engine.redelivery;

import io.reprise.broker.model.management.DeadLetterGroup;
import io.reprise.broker.model.management.MessageView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Groups the oldest messages of a dead message queue by cause. It reads no bodies. */
final class DeadLetterGroups {
    private static final int MAX_MESSAGES = 10_000;
    private static final int PAGE_SIZE = 500;
    private static final int MAX_TRACKED_GROUPS = 1_000;
    private static final int MAX_GROUPS = 100;

    private DeadLetterGroups() {}

    static List<DeadLetterGroup> of(MessageListing listing) {
        Map<String, DeadLetterGroup> byId = new LinkedHashMap<>();
        long after = 0;
        for (int read = 0; read < MAX_MESSAGES; read += PAGE_SIZE) {
            List<MessageView> page = listing.after(after, PAGE_SIZE);
            page.forEach(message -> add(message, byId));
            if (page.size() < PAGE_SIZE) {
                break;
            }
            after = page.get(PAGE_SIZE - 1).msgId();
        }
        List<DeadLetterGroup> groups = new ArrayList<>(byId.values().stream()
                .sorted(Comparator.comparingLong(DeadLetterGroup::messages).reversed())
                .limit(MAX_GROUPS)
                .toList());
        long others = listing.count()
                - groups.stream().mapToLong(DeadLetterGroup::messages).sum();
        if (others > 0) {
            groups.add(new DeadLetterGroup("", others, 0, 0, Optional.empty()));
        }
        return groups;
    }

    private static void add(MessageView message, Map<String, DeadLetterGroup> byId) {
        String id = message.deadLetterGroupId();
        if (id.isEmpty() || (byId.size() == MAX_TRACKED_GROUPS && !byId.containsKey(id))) {
            return;
        }
        long millis = message.deadLetter().orElseThrow().timeMillis();
        byId.merge(
                id,
                new DeadLetterGroup(id, 1, millis, millis, Optional.of(message)),
                (group, added) -> new DeadLetterGroup(
                        id,
                        group.messages() + 1,
                        Math.min(group.firstTimeMillis(), millis),
                        Math.max(group.lastTimeMillis(), millis),
                        group.sample()));
    }
}
