package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.change.ConfigurationDraft;
import io.reprise.broker.engine.change.EndpointSteps;
import io.reprise.broker.engine.commit.ConfigurationPlan;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.maintenance.BackgroundTask;
import io.reprise.broker.engine.match.RoutingTable;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.delivery.TemporaryEndpoint;
import io.reprise.broker.model.delivery.TemporaryRequest;
import io.reprise.broker.model.delivery.TemporaryRequest.Queue;
import io.reprise.broker.model.delivery.TemporaryRequest.SharedSubscription;
import io.reprise.broker.model.delivery.TemporaryRequest.Subscription;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The temporary endpoints of a VPN, which last at most until this server stops serving it. They are ordinary endpoints
 * with a reserved name, and are deleted when their last owner closes. Those left by a crash are hidden when the VPN is
 * recovered, and deleted by the first commit after that. Failed deletions are retried in the background. Thread-safe.
 *
 * <p>A request often has a queue of its own, so an empty queue is only hidden when it is closed, which needs no commit. Its deletion is stored with
 * the next creation, or in the background. After a crash, such a queue is left over like any other.
 */
public final class TemporaryEndpoints implements BackgroundTask {
    private static final System.Logger LOG = SafeLogger.of(TemporaryEndpoints.class);

    /** Each is a statement for which the VPN's senders wait. */
    private static final int MAX_ROWS_PER_COMMIT = 10;

    final TemporaryTopics topics = new TemporaryTopics();

    private final VpnCore core;
    /** The owners by endpoint id. Used only by the committer thread. */
    private final Map<Long, Set<Owner>> owners = new HashMap<>();

    private final ConcurrentLinkedQueue<Owner> pendingReleases = new ConcurrentLinkedQueue<>();
    private volatile List<EndpointConfig> leftOver;

    /** The deletions of hidden queues. Each creation takes some, so they never outnumber the queues that existed at once. */
    private final ConcurrentLinkedQueue<ConfigurationPlan> deferredDeletions = new ConcurrentLinkedQueue<>();

    /**
     * @param leftOver the result of {@link #removeLeftOver}
     */
    public TemporaryEndpoints(VpnCore core, List<EndpointConfig> leftOver) {
        this.core = core;

        this.leftOver = leftOver;
    }

    /**
     * Removes the temporary endpoints left from before the last takeover from the loaded configuration, and returns
     * them. Call it before serving clients.
     */
    public static List<EndpointConfig> removeLeftOver(EndpointDirectory directory, RoutingTable routing) {
        List<EndpointConfig> temporary =
                directory.all().stream().filter(EndpointConfig::isTemporary).toList();
        temporary.forEach(endpoint -> {
            routing.remove(endpoint.id());
            directory.remove(endpoint);
        });
        return temporary;
    }

    /** Submits the deletion. If called before the commit thread starts, it precedes all client operations. */
    public void deleteLeftOver() {
        if (!leftOver.isEmpty()) {
            core.configure(state -> plan(state, steps -> steps.delete(leftOver), () -> leftOver = List.of()));
        }
    }

    /**
     * Creates a temporary endpoint, or joins an existing shared one.
     *
     * @param username the owner; empty if no access rules apply
     * @throws BrokerException see {@link io.reprise.broker.model.vpn.Routing#createTemporary}
     */
    TemporaryEndpoint create(TemporaryRequest request, String username) {
        if (request instanceof TemporaryRequest.Topic) {
            return topics.create(username);
        }
        Owner owner = new Owner(request.kind(), name(request));
        EndpointSettings owned = settings(request).with(EndpointAttributes.OWNER, username);
        EndpointSettings settings = request.standard() ? owned.withStandardDelivery() : owned;
        EndpointSteps.requireSelector(settings);
        List<TopicFilter> filters = topics(request);
        try {
            core.configure(state -> planAcquire(state, owner, settings, filters))
                    .await()
                    .orThrow();
        } catch (BrokerException e) {
            if (e.code() == ErrorCode.OUTCOME_UNKNOWN) {
                pendingReleases.add(owner);
            }
            throw e;
        }
        owner.releaseTopic = topics.holdOwn(filters, username);
        return owner;
    }

    private static String name(TemporaryRequest request) {
        String suffix = request instanceof SharedSubscription shared
                ? "shared/" + shared.sharedName()
                : UUID.randomUUID().toString();
        return EndpointName.ofTemporary(suffix).text();
    }

    private static EndpointSettings settings(TemporaryRequest request) {
        if (request instanceof Subscription subscription) {
            return EndpointSettings.temporary(request.kind(), false, subscription.selector());
        }
        return request instanceof SharedSubscription shared
                ? EndpointSettings.temporary(request.kind(), true, shared.selector())
                : EndpointSettings.temporary(request.kind(), false, "");
    }

    static List<TopicFilter> topics(TemporaryRequest request) {
        if (request instanceof Queue || request instanceof TemporaryRequest.Topic) {
            return List.of();
        }
        return List.of(
                request instanceof Subscription subscription
                        ? subscription.topic()
                        : ((SharedSubscription) request).topic());
    }

    private ConfigurationPlan planAcquire(
            VpnState state, Owner owner, EndpointSettings settings, List<TopicFilter> topics) {
        EndpointConfig existing = core.directory().byName(owner.kind, owner.name);
        if (existing != null) {
            requireSame(existing, settings, topics);
            return ConfigurationPlan.withoutEntities(() -> addOwner(owner));
        }
        ConfigurationPlan creation =
                plan(state, steps -> steps.create(owner.kind, owner.name, settings, topics), () -> addOwner(owner));
        return ConfigurationPlan.all(List.of(takeDeferredDeletions(), creation));
    }

    /** A failed deletion is not repeated, so that it cannot fail every creation. The next recovery finds the row. */
    private ConfigurationPlan takeDeferredDeletions() {
        return ConfigurationPlan.all(Stream.generate(deferredDeletions::poll)
                .limit(MAX_ROWS_PER_COMMIT)
                .takeWhile(Objects::nonNull)
                .toList());
    }

    private void addOwner(Owner owner) {
        EndpointConfig owned = core.endpoint(owner.kind, owner.name);
        owners.computeIfAbsent(owned.id(), none -> new HashSet<>()).add(owner);
    }

    private static void requireSame(EndpointConfig existing, EndpointSettings settings, List<TopicFilter> topics) {
        if (!existing.subscriptions().equals(topics)
                || !existing.settings().selector().equals(settings.selector())) {
            throw BrokerException.refused(
                    ErrorCode.NOT_ALLOWED,
                    "sharing " + existing.label(),
                    "topic " + topics + " with selector '" + settings.selector() + "'",
                    "topic " + existing.subscriptions() + " with selector '"
                            + existing.settings().selector() + "', as used by the active consumers");
        }
    }

    private ConfigurationPlan planRelease(VpnState state, Owner owner) {
        EndpointConfig owned = core.directory().byName(owner.kind, owner.name);
        Set<Owner> currentOwners = owned == null ? Set.of() : owners.getOrDefault(owned.id(), Set.of());
        if (owned == null || !currentOwners.contains(owner)) {
            return ConfigurationPlan.withoutEntities(() -> {});
        }
        if (currentOwners.size() > 1) {
            return ConfigurationPlan.withoutEntities(() -> currentOwners.remove(owner));
        }
        return planDeletion(state, owned);
    }

    private ConfigurationPlan planDeletion(VpnState state, EndpointConfig owned) {
        return plan(state, steps -> steps.delete(List.of(owned)), () -> owners.remove(owned.id()));
    }

    /** Returns false if the queue has messages, which would go on taking room. */
    private boolean hideIfEmpty(VpnState state, String queueName) {
        EndpointConfig queue = core.directory().byName(EndpointKind.QUEUE, queueName);
        if (queue == null || state.ownHoldings(queue.id()).total() > 0) {
            return false;
        }
        ConfigurationPlan deletion = planDeletion(state, queue);
        deletion.apply().run();
        deferredDeletions.add(new ConfigurationPlan(deletion.effects(), deletion.write(), () -> {}));
        return true;
    }

    private ConfigurationPlan plan(VpnState state, Consumer<EndpointSteps> step, Runnable afterCommit) {
        ConfigurationDraft draft = ConfigurationDraft.of(core, state);
        step.accept(new EndpointSteps(draft));
        return ConfigurationPlan.all(
                List.of(draft.plan(core), new ConfigurationPlan(List.of(), writes -> {}, afterCommit)));
    }

    /** A subscription is never just hidden: its name can be used again, and its rows hold a topic and a selector. */
    private void removeOwner(Owner owner) {
        if (owner.kind != EndpointKind.QUEUE || !core.rerouteOnCommitter(state -> hideIfEmpty(state, owner.name))) {
            core.configure(state -> planRelease(state, owner)).await().orThrow();
        }
    }

    @Override
    public void runOnce() {
        deleteLeftOver();
        for (Owner owner = pendingReleases.peek(); owner != null; owner = pendingReleases.peek()) {
            removeOwner(owner);
            pendingReleases.remove(owner);
        }
        if (!deferredDeletions.isEmpty()) {
            core.requireDatabase();
            core.configure(state -> takeDeferredDeletions()).await().orThrow();
        }
    }

    /** Between two requests there is always one row, which the next creation deletes more cheaply. */
    @Override
    public boolean hasMore() {
        return deferredDeletions.stream().skip(1).findAny().isPresent();
    }

    /** One owner's handle on a temporary endpoint. */
    private final class Owner implements TemporaryEndpoint {
        private final EndpointKind kind;
        private final String name;
        private final AtomicBoolean closed = new AtomicBoolean();
        private volatile Runnable releaseTopic = () -> {};

        Owner(EndpointKind kind, String name) {
            this.kind = kind;
            this.name = name;
        }

        @Override
        public EndpointKind kind() {
            return kind;
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public void close() {
            if (!closed.compareAndSet(false, true)) {
                return;
            }
            releaseTopic.run();
            try {
                core.requireDatabase();
                removeOwner(this);
            } catch (BrokerException e) {
                pendingReleases.add(this);
                LOG.log(
                        System.Logger.Level.DEBUG,
                        EndpointConfig.label(kind, name) + " is not deleted yet: " + e.getMessage());
            }
        }
    }
}
