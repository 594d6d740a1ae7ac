package io.reprise.broker.engine.feature;

import io.reprise.broker.engine.store.XaServerTable;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.management.ServerCommits.Unfinished;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Lists the unfinished XA commits of all nodes, for a backup or recovery. An absent node counts only if it recorded recent XA work. Thread-safe. */
public final class NodeCommits {
    private final TransactionManagers managers;
    private final XaServers servers;

    NodeCommits(TransactionManagers managers, XaServers servers) {
        this.managers = managers;
        this.servers = servers;
    }

    /**
     * @param commits a sentence on each unfinished commit, by its id
     * @param failures a sentence on each node whose commits are unknown
     */
    public record Answers(Map<String, String> commits, List<String> failures) {
        private void add(TransactionManagers.Member member, Unfinished commit) {
            commits.put(
                    member.transactionNodeId() + " " + commit.id(),
                    "Transaction " + commit.id() + " of node '" + member.node() + "' has yet to commit in "
                            + commit.awaited() + ".");
        }
    }

    /** Lists a VPN's unfinished commits on all nodes. Blocks for a few seconds on each that is silent. */
    public Answers askAll(String localNode, String vpnName, Predicate<Unfinished> wanted) {
        Answers answers = new Answers(new TreeMap<>(), new ArrayList<>());
        Set<String> reached = new HashSet<>();
        for (TransactionManagers.Member member : managers.all(localNode)) {
            try {
                member.commits().unfinished(vpnName).stream()
                        .filter(wanted)
                        .forEach(commit -> answers.add(member, commit));
            } catch (BrokerException e) {
                if (e.code() == ErrorCode.NOT_FOUND) {
                    continue;
                }
                answers.failures()
                        .add("The commits of node '" + member.node() + "' are unknown: " + e.getMessage() + ".");
            }
            reached.add(member.transactionNodeId());
        }
        answers.failures().addAll(describeAbsent(vpnName, reached));
        return answers;
    }

    private List<String> describeAbsent(String vpnName, Set<String> reached) {
        try {
            return servers.announced().stream()
                    .filter(row -> row.vpnName().equals(vpnName) && !reached.contains(row.transactionNodeId()))
                    .map(NodeCommits::describeAbsent)
                    .toList();
        } catch (BrokerException e) {
            return List.of("The commits of absent nodes are unknown: " + e.getMessage() + ".");
        }
    }

    private static String describeAbsent(XaServerTable.Row row) {
        return "Node '" + row.node() + "' with the transaction node identifier '" + row.transactionNodeId()
                + "' is absent or a standby, and may have unfinished commits. Start it; if it is a standby and this lasts over a minute, stop the active server."
                + " Only if its transaction log is gone for good, complete its prepared transactions in the application's database and run"
                + " 'reprise nodes forget " + row.node() + "'.";
    }
}
