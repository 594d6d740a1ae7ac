package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.endpoint.EndpointKind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Finds the dead letters that are the same published message from the same endpoint. It reads no bodies. */
record DeadLetterTwins(MessageListing listing, DeadLetterIndex index) {
    private static final int MAX_CANDIDATES = 10_000;

    /** Returns the id of the oldest twin of each message that has one. */
    Map<Long, Long> of(List<Long> msgIds) {
        Map<Long, Long> twins = pair(candidates(msgIds));
        twins.keySet().retainAll(Set.copyOf(msgIds));
        return twins;
    }

    /** Returns, in id order, the given messages that share their original with others, and those others. */
    private Set<Long> candidates(List<Long> msgIds) {
        return index.readWithoutCounting(table -> {
            Set<Long> candidates = new TreeSet<>();
            for (long msgId : msgIds) {
                List<Long> copies = candidates.contains(msgId) ? List.of() : table.copiesOf(msgId, MAX_CANDIDATES);
                if (copies.size() > 1) {
                    candidates.addAll(copies);
                    candidates.add(msgId);
                }
            }
            return candidates;
        });
    }

    private Map<Long, Long> pair(Set<Long> candidates) {
        Map<List<Object>, Long> oldest = new HashMap<>();
        Map<Long, Long> twins = new HashMap<>();
        for (long msgId : candidates) {
            MessageSlot slot = listing.core().reader().slot(msgId);
            DeadLetter death = slot == null ? null : slot.deadLetter();
            if (slot != null && death != null && listing.readableTopics().test(slot.topic())) {
                EndpointKind kind =
                        ReturnPath.kindOfSource(slot.alias(), listing.core().directory());
                Long first = oldest.putIfAbsent(List.of(slot.rootMsgId(), kind, death.endpointName()), msgId);
                if (first != null) {
                    twins.put(msgId, first);
                    twins.putIfAbsent(first, msgId);
                }
            }
        }
        return twins;
    }
}
