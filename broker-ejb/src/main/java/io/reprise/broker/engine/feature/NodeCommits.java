package io.reprise.broker.engine.feature;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.spi.management.ServerCommits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Asks the transaction managers of this node and of the cluster's other members. An embedded broker has none. Thread-safe. */
public final class NodeCommits implements ServerCommits, ServerCommits.Registry {
    private volatile Optional<ServerCommits> local = Optional.empty();
    private volatile Supplier<List<Member>> others = List::of;

    public record Member(String node, String transactionNodeId, ServerCommits commits) {}

    /**
     * @param commits a sentence on each unfinished commit, by its id
     * @param failures a sentence on each node whose commits are unknown
     */
    public record Answers(Map<String, String> commits, List<String> failures) {}

    @Override
    public void register(ServerCommits server) {
        local = Optional.of(server);
    }

    public void join(Supplier<List<Member>> otherMembers) {
        others = otherMembers;
    }

    @Override
    public List<Unfinished> unfinished(String vpnName) {
        return local.map(server -> server.unfinished(vpnName)).orElse(List.of());
    }

    @Override
    public Progress progressOf(BranchId branch) {
        return local.map(server -> server.progressOf(branch)).orElse(Progress.UNKNOWN);
    }

    /** Lists a VPN's unfinished commits on all nodes. Blocks for a few seconds on each that is silent. */
    public Answers askAll(String localNode, String vpnName) {
        Answers answers = new Answers(new TreeMap<>(), new ArrayList<>());
        ask(localNode, this, vpnName, answers);
        others.get().forEach(member -> ask(member.node(), member.commits(), vpnName, answers));
        return answers;
    }

    private static void ask(String node, ServerCommits server, String vpnName, Answers answers) {
        try {
            for (Unfinished commit : server.unfinished(vpnName)) {
                answers.commits()
                        .put(
                                node + " " + commit.id(),
                                "Transaction " + commit.id() + " of node '" + node + "' has yet to commit in "
                                        + commit.awaited() + ".");
            }
        } catch (BrokerException e) {
            answers.failures().add("The commits of node '" + node + "' are unknown: " + e.getMessage() + ".");
        }
    }

    /** Throws unless an administrator can decide a branch in this way without contradicting a transaction manager that is present. */
    public void requireDecidable(BranchId branch, boolean commit) {
        Progress progress = others.get().stream()
                .filter(member -> branch.transactionNode().equals(Optional.of(member.transactionNodeId())))
                .map(Member::commits)
                .findAny()
                .orElse(this)
                .progressOf(branch);
        if (progress == Progress.RUNNING) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED,
                    "The transaction of branch " + branch
                            + " is still running, and WildFly will decide it. If it waits for a database, end its session there");
        }
        if (progress == Progress.COMMITTED && !commit) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED,
                    "WildFly has decided to commit the transaction of branch " + branch
                            + ". Commit the branch, or wait for XA recovery");
        }
    }
}
