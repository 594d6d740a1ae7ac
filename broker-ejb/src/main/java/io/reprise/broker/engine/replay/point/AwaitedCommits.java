package io.reprise.broker.engine.replay.point;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.feature.NodeCommits;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.ErrorText;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The commits for which one pause or recovery waits after its deliveries have ended. A backup would lack their rows, and after a restore they
 * would appear twice. Those of other endpoints do not count, nor do any that begin later. Thread-safe.
 */
public final class AwaitedCommits {
    private static final int MAX_NAMED = 10;

    private final Supplier<NodeCommits.Answers> nodes;

    /** Null until all nodes have answered after the last delivery. */
    private @Nullable Set<String> awaited;

    public AwaitedCommits(VpnCore core, NodeCommits commits, Set<Long> endpointIds) {
        this.nodes = () -> commits.askAll(
                core.node(), core.store().vpn(), commit -> mayBeAmong(core, commit.endpointName(), endpointIds));
    }

    /** A commit without a known endpoint, such as a servlet's, may belong to any application. */
    private static boolean mayBeAmong(VpnCore core, String endpointName, Set<Long> endpointIds) {
        List<Long> named = Stream.of(EndpointKind.values())
                .flatMap(kind -> Stream.ofNullable(core.directory().resolve(kind, endpointName)))
                .filter(endpoint -> !endpoint.isTemporary())
                .map(EndpointConfig::id)
                .toList();
        return named.isEmpty() || named.stream().anyMatch(endpointIds::contains);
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
        return sentences.stream().collect(ErrorText.joiningFirst(MAX_NAMED, " "));
    }
}
