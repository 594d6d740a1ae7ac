package io.reprise.broker.engine.redelivery;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.delivery.DeadLetter;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Finds the dead letters that are the same published message from the same endpoint. It reads no bodies. */
final class DeadLetterTwins {
    private static final int MAX_MESSAGES = 100_000;
    private static final int MAX_CANDIDATES = 10_000;
    private static final int PAGE_SIZE = 1_000;

    private DeadLetterTwins() {}

    /** Returns the id of each such message's oldest twin. */
    static Map<Long, Long> of(MessageListing listing) {
        Map<List<Object>, Long> oldest = new HashMap<>();
        Map<Long, Long> twins = new HashMap<>();
        for (long msgId : candidates(listing.core(), listing.endpoint().id())) {
            MessageSlot slot = listing.core().reader().slot(msgId);
            DeadLetter death = slot == null ? null : slot.deadLetter();
            if (slot != null && death != null && listing.readableTopics().test(slot.topic())) {
                Long first = oldest.putIfAbsent(List.of(slot.rootMsgId(), death.endpointName()), msgId);
                if (first != null) {
                    twins.put(msgId, first);
                    twins.putIfAbsent(first, msgId);
                }
            }
        }
        return twins;
    }

    /** Returns the messages that share their original with another. Reads page by page, so that commits go on. */
    private static Set<Long> candidates(VpnCore core, long queueId) {
        Map<Long, Long> firstByRoot = new HashMap<>();
        Set<Long> candidates = new LinkedHashSet<>();
        long last = 0;
        for (int read = 0; read < MAX_MESSAGES && candidates.size() < MAX_CANDIDATES; read += PAGE_SIZE) {
            long from = last;
            TreeMap<Long, Long> roots = core.callOnCommitter(state -> rootsAfter(state, queueId, from));
            roots.forEach((msgId, root) -> {
                Long first = root == 0 ? null : firstByRoot.putIfAbsent(root, msgId);
                if (first != null) {
                    candidates.addAll(List.of(first, msgId));
                }
            });
            if (roots.size() < PAGE_SIZE) {
                break;
            }
            last = roots.lastKey();
        }
        return candidates;
    }

    private static TreeMap<Long, Long> rootsAfter(VpnState state, long queueId, long afterMsgId) {
        TreeMap<Long, Long> roots = new TreeMap<>();
        EndpointState queue = state.endpoint(queueId);
        if (queue != null) {
            MessagePages.after(state, queueId, afterMsgId, PAGE_SIZE)
                    .forEach(msgId -> roots.put(msgId, queue.note(msgId).rootMsgId()));
        }
        return roots;
    }
}
