package io.reprise.broker.engine.replay.point;

import io.reprise.broker.engine.feature.NodeCommits;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The commits for which one pause waits after its deliveries have ended, because a backup would lack their rows. Commits that begin later
 * belong to other endpoints, and do not count. Thread-safe.
 */
final class AwaitedCommits {
    private static final int MAX_NAMED = 10;

    private final Supplier<NodeCommits.Answers> nodes;

    /** Null until all nodes have answered after the last delivery. */
    private @Nullable Set<String> awaited;

    AwaitedCommits(Supplier<NodeCommits.Answers> nodes) {
        this.nodes = nodes;
    }

    /** Returns a sentence on each commit and each silent node that the pause waits for. */
    synchronized List<String> check(boolean deliveriesEnded) {
        if (awaited != null && awaited.isEmpty()) {
            return List.of();
        }
        NodeCommits.Answers answers = nodes.get();
        if (awaited != null) {
            answers.commits().keySet().retainAll(awaited);
        }
        if (deliveriesEnded && answers.failures().isEmpty()) {
            awaited = Set.copyOf(answers.commits().keySet());
        }
        return Stream.concat(answers.failures().stream(), answers.commits().values().stream())
                .toList();
    }

    static String summarize(List<String> sentences) {
        return sentences.stream().limit(MAX_NAMED).collect(Collectors.joining(" "));
    }
}
