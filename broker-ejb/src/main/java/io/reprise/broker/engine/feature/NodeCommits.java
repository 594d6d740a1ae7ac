package io.reprise.broker.engine.feature;

import io.reprise.broker.engine.store.VpnCatalog;
import io.reprise.broker.engine.store.XaServerTable;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.error.ErrorText;
import io.reprise.broker.model.publish.BranchId;
import io.reprise.broker.model.spi.management.ServerCommits;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks the transaction managers of this node and of the cluster's other members. An embedded broker has none. A server that cannot be asked
 * counts only if it has left an {@linkplain CommitAnnouncements announcement}. Thread-safe.
 */
public final class NodeCommits implements ServerCommits, ServerCommits.Registry {
    private volatile Optional<Local> local = Optional.empty();
    private volatile Optional<Supplier<List<Member>>> cluster = Optional.empty();
    private volatile Optional<Storage> storage = Optional.empty();
    private volatile Optional<CommitAnnouncements> announcements = Optional.empty();

    private record Storage(VpnCatalog catalog, String node, InstantSource clock) {}

    public record Member(String node, String transactionNodeId, ServerCommits commits) {}

    /**
     * @param commits a sentence on each unfinished commit, by its id
     * @param failures a sentence on each node whose commits are unknown
     */
    public record Answers(Map<String, String> commits, List<String> failures) {
        private void add(Member member, Unfinished commit) {
            commits.put(
                    member.transactionNodeId() + " " + commit.id(),
                    "Transaction " + commit.id() + " of node '" + member.node() + "' has yet to commit in "
                            + commit.awaited() + ".");
        }
    }

    @Override
    public synchronized void register(Local server) {
        local = Optional.of(server);
        startAnnouncements();
    }

    /** May come before or after {@link #register}. */
    public synchronized void connected(VpnCatalog catalog, String node, InstantSource clock) {
        storage = Optional.of(new Storage(catalog, node, clock));
        startAnnouncements();
    }

    private void startAnnouncements() {
        announcements = local.flatMap(server ->
                storage.map(at -> new CommitAnnouncements(server, at.catalog().xaServers(), at.node(), at.clock())));
    }

    public void join(Supplier<List<Member>> otherMembers) {
        cluster = Optional.of(otherMembers);
    }

    private List<Member> others() {
        return cluster.map(Supplier::get).orElse(List.of());
    }

    private Stream<Member> members(String localNode) {
        return Stream.concat(
                local.map(server -> new Member(localNode, server.transactionNodeId(), server)).stream(),
                others().stream());
    }

    private List<XaServerTable.Row> announced() {
        return storage.map(at -> at.catalog().xaServers().all()).orElse(List.of());
    }

    @Override
    public void announce(String vpnName) {
        announcements.ifPresent(own -> own.announce(vpnName));
    }

    /** Withdraws the announcements for the VPNs that have been idle since the last call. */
    public void runOnce() {
        announcements.ifPresent(CommitAnnouncements::runOnce);
    }

    /** Returns what a stopping server must run after its last transaction. */
    public Optional<Runnable> lastTask() {
        return announcements.map(own -> own::runLast);
    }

    @Override
    public void forget(String node) {
        Storage at = storage.orElseThrow(() ->
                new BrokerException(ErrorCode.DATABASE_UNAVAILABLE, "This node has not reached the database yet"));
        List<String> running = members(at.node()).map(Member::transactionNodeId).toList();
        Map<String, List<XaServerTable.Row>> absent = announced().stream()
                .filter(row -> !running.contains(row.transactionNodeId()))
                .collect(Collectors.groupingBy(XaServerTable.Row::node, TreeMap::new, Collectors.toList()));
        List<XaServerTable.Row> rows = absent.get(node);
        if (rows == null) {
            throw new BrokerException(
                    ErrorCode.NOT_ALLOWED,
                    "Cannot forget node '" + ErrorText.truncate(node)
                            + "': it is running, or nothing waits for it. Absent nodes that are awaited: "
                            + (absent.isEmpty() ? "none" : String.join(", ", absent.keySet())));
        }
        rows.forEach(at.catalog().xaServers()::delete);
    }

    /** Throws {@code NOT_FOUND} without a transaction manager, as before the adapter has started. */
    @Override
    public List<Unfinished> unfinished(String vpnName) {
        return local.orElseThrow(() -> new BrokerException(ErrorCode.NOT_FOUND, "No transaction manager is known"))
                .unfinished(vpnName);
    }

    @Override
    public Progress progressOf(BranchId branch) {
        return local.map(server -> server.progressOf(branch)).orElse(Progress.UNKNOWN);
    }

    /** Lists a VPN's unfinished commits on all nodes. Blocks for a few seconds on each that is silent. */
    public Answers askAll(String localNode, String vpnName, Predicate<Unfinished> wanted) {
        Answers answers = new Answers(new TreeMap<>(), new ArrayList<>());
        Set<String> reached = new HashSet<>();
        for (Member member : members(localNode).toList()) {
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
            return announced().stream()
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

    /** Throws unless an administrator can decide a branch in this way without contradicting a transaction manager that is present. */
    public void requireDecidable(BranchId branch, boolean commit) {
        Progress progress = others().stream()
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
