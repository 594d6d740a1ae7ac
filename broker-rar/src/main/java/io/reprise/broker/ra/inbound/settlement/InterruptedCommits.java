package io.reprise.broker.ra.inbound.settlement;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An activation's commits that were left to XA recovery, with the groups of their messages [ADR 53]. It outlasts a flow, because the transaction
 * log names no groups. Has about {@link #MAX_FINISHED} entries more than that log at most. Thread-safe.
 */
public final class InterruptedCommits {
    private static final int MAX_FINISHED = 1_000;

    /** The groups of a commit from before the activation are unknown, and its set is empty. */
    private final Map<String, Set<String>> groupsById = new ConcurrentHashMap<>();

    void add(String id, Set<String> groups) {
        groupsById.put(id, Set.copyOf(groups));
    }

    void addEarlier(String id) {
        groupsById.putIfAbsent(id, Set.of());
    }

    void forget(List<String> ids) {
        ids.forEach(groupsById::remove);
    }

    boolean isKnownToHave(String group) {
        return groupsById.values().stream().anyMatch(groups -> groups.contains(group));
    }

    /**
     * Returns the unfinished commits that may have a message of this group; all of them for null.
     *
     * @param log reads the ids in the transaction log, which the other groups' messages need not wait for
     */
    List<String> unfinished(@Nullable String group, Supplier<List<String>> log) {
        if (groupsById.isEmpty()
                || (groupsById.size() <= MAX_FINISHED && idsOf(group).isEmpty())) {
            return List.of();
        }
        // A commit that is added during the read may be missing from its result.
        List<String> before = idsOf(null);
        Set<String> logged = Set.copyOf(log.get());
        before.stream().filter(id -> !logged.contains(id)).forEach(groupsById::remove);
        return idsOf(group);
    }

    private List<String> idsOf(@Nullable String group) {
        return groupsById.entrySet().stream()
                .filter(commit -> group == null
                        || commit.getValue().isEmpty()
                        || commit.getValue().contains(group))
                .map(Map.Entry::getKey)
                .toList();
    }
}
