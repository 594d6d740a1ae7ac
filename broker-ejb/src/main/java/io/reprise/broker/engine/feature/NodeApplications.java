package io.reprise.broker.engine.feature;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.spi.management.ApplicationServer;
import io.reprise.broker.model.spi.management.DeployedApplication;
import io.reprise.broker.model.work.Uninterruptibly;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The applications that are deployed beside the broker, on this node and on the others. An embedded broker has none. Thread-safe. */
public final class NodeApplications implements ApplicationServer.Registry {
    private static final System.Logger LOG = SafeLogger.of(NodeApplications.class);
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(5);

    private final AtomicReference<@Nullable ApplicationServer> server = new AtomicReference<>();
    private volatile OtherNodes others = request -> Map.of();

    /** Calls {@link #answer} on each other node of a cluster, and returns the answers by the node's name. */
    public interface OtherNodes {
        Map<String, CompletableFuture<List<DeployedApplication>>> ask(Request request);
    }

    /** @param hold the recovery for which to stop the applications with these start ids; null to restart them */
    public record Request(List<String> startIds, ApplicationServer.@Nullable Hold hold) {
        public static final Request LIST = restart(List.of());

        public static Request restart(List<String> startIds) {
            return new Request(startIds, null);
        }
    }

    /** @param silentNodes the members of the cluster whose applications are unknown */
    public record Answers(Map<String, List<DeployedApplication>> byNode, List<String> silentNodes) {
        public Stream<DeployedApplication> all() {
            return byNode.values().stream().flatMap(List::stream);
        }

        /** Returns an application's deployment on each node that has it. */
        public List<DeployedApplication> named(String name) {
            return all().filter(application -> application.name().equals(name)).toList();
        }

        /** Lists the nodes on which an application meets a condition, if there are any. */
        public Optional<String> where(String name, Predicate<DeployedApplication> condition) {
            return byNode.entrySet().stream()
                    .filter(node -> node.getValue().stream()
                            .anyMatch(condition.and(
                                    application -> application.name().equals(name))))
                    .map(Map.Entry::getKey)
                    .reduce((first, second) -> first + ", " + second);
        }

        /** Whether an application has beans, and all are known to be in this VPN. It is enough that one node has activated a bean. */
        public boolean belongsTo(String name, String vpnName) {
            List<DeployedApplication.Bean> beans = named(name).stream()
                    .flatMap(application -> application.beans().stream())
                    .toList();
            Set<String> inVpn = beans.stream()
                    .filter(bean -> bean.vpnName().equals(vpnName))
                    .map(DeployedApplication.Bean::className)
                    .collect(Collectors.toSet());
            return !beans.isEmpty()
                    && named(name).stream()
                            .noneMatch(application ->
                                    application.running() && application.beans().isEmpty())
                    && beans.stream()
                            .allMatch(bean -> bean.vpnName().isEmpty()
                                    ? inVpn.contains(bean.className())
                                    : bean.vpnName().equals(vpnName));
        }

        /** Throws {@code NOT_ALLOWED} if a node is silent. */
        public Answers requireAll() {
            if (!silentNodes.isEmpty()) {
                throw new BrokerException(
                        ErrorCode.NOT_ALLOWED,
                        "The applications on " + String.join(", ", silentNodes)
                                + " are unknown. If a node is starting or leaving the cluster, repeat this afterwards."
                                + " Otherwise run 'reprise status', and look for the alarm "
                                + AlarmCode.SERVER_HOOK_FAILED.slug());
            }
            return this;
        }
    }

    @Override
    public void register(ApplicationServer local) {
        server.compareAndSet(null, local);
    }

    public void join(OtherNodes cluster) {
        others = cluster;
    }

    public Optional<ApplicationServer> local() {
        return Optional.ofNullable(server.get());
    }

    /** Begins to carry out the request on this node, and lists all of its applications. */
    public List<DeployedApplication> answer(Request request) {
        ApplicationServer local = server.get();
        if (local == null) {
            return List.of();
        }
        if (request.hold() != null) {
            local.stop(request.startIds(), request.hold());
        } else if (!request.startIds().isEmpty()) {
            local.restart(request.startIds());
        }
        return local.applications();
    }

    /** Calls {@link #answer} on all nodes, and waits up to five seconds for the others. */
    public Answers askAll(String localNode, Request wanted) {
        Map<String, CompletableFuture<List<DeployedApplication>>> requests = new TreeMap<>(others.ask(wanted));
        requests.put(localNode, CompletableFuture.completedFuture(wanted).thenApply(this::answer));
        Uninterruptibly.awaitDone(
                CompletableFuture.allOf(requests.values().toArray(CompletableFuture<?>[]::new)),
                ANSWER_TIMEOUT.toNanos());
        Answers answers = new Answers(new TreeMap<>(), new ArrayList<>());
        requests.forEach((node, request) -> {
            request.cancel(false);
            try {
                answers.byNode().put(node, request.join());
            } catch (CompletionException | CancellationException e) {
                LOG.log(System.Logger.Level.DEBUG, "Node " + node + " did not list its applications", e);
                answers.silentNodes().add(node);
            }
        });
        return answers;
    }
}
