package io.reprise.broker.engine.replay.point;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.feature.NodeCommits;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The commits for which one pause or recovery waits after its deliveries have ended. A backup would lack their rows, and after a restore they
 * would appear twice. Commits that begin later belong to other endpoints, and do not count. Thread-safe.
 */
public final class AwaitedCommits {
    private static final int MAX_NAMED = 10;

    private final Supplier<NodeCommits.Answers> nodes;

    /** Null until all nodes have answered after the last delivery. */
    private @Nullable Set<String> awaited;

    public AwaitedCommits(VpnCore core, NodeCommits commits) {
        this.nodes = () -> commits.askAll(core.node(), core.store().vpn());
    }

    /** Returns a sentence on each commit and each silent node that is still awaited. */
    public synchronized List<String> check(boolean deliveriesEnded) {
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

    public static String summarize(List<String> sentences) {
        return sentences.stream().limit(MAX_NAMED).collect(Collectors.joining(" "));
    }
}
