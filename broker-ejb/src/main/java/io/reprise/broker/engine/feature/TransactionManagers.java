package io.reprise.broker.engine.feature;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.spi.management.ServerCommits;
import io.reprise.broker.model.spi.management.ServerCommits.Progress;
import io.reprise.broker.model.spi.management.ServerCommits.Unfinished;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The transaction managers of this node and of the cluster's other members. An embedded broker has none. Thread-safe. */
public final class TransactionManagers {
    private volatile Optional<ServerCommits.Local> local = Optional.empty();
    private volatile Supplier<List<Member>> others = List::of;

    public record Member(String node, String transactionNodeId, ServerCommits commits) {}

    void register(ServerCommits.Local server) {
        local = Optional.of(server);
    }

    public void join(Supplier<List<Member>> otherMembers) {
        others = otherMembers;
    }

    Optional<ServerCommits.Local> local() {
        return local;
    }

    List<Member> all(String localNode) {
        return Stream.concat(
                        local.map(server -> new Member(localNode, server.transactionNodeId(), server)).stream(),
                        others.get().stream())
                .toList();
    }

    /** Throws {@code NOT_FOUND} without a transaction manager, as before the adapter has started. */
    public List<Unfinished> localUnfinished(String vpnName) {
        return local.orElseThrow(() -> new BrokerException(ErrorCode.NOT_FOUND, "No transaction manager is known"))
                .unfinished(vpnName);
    }

    public Progress localProgressOf(BranchId branch) {
        return local.map(server -> server.progressOf(branch)).orElse(Progress.UNKNOWN);
    }

    /** Asks the node that began the branch's transaction. */
    public Progress progressOf(BranchId branch) {
        return others.get().stream()
                .filter(member -> branch.transactionNode().equals(Optional.of(member.transactionNodeId())))
                .findAny()
                .map(member -> member.commits().progressOf(branch))
                .orElseGet(() -> localProgressOf(branch));
    }
}
