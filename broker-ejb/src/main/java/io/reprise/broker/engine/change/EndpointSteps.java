package io.reprise.broker.engine.change;

import io.reprise.broker.engine.endpoint.BeanClaims;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.SettingSources;
import io.reprise.broker.engine.selector.Selector;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.Holdings;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.settings.FirstVersion;
import io.reprise.broker.model.spi.BeanFilters;
import io.reprise.broker.model.spi.declaration.DeclaredEndpoint;
import io.reprise.broker.model.spi.transfer.SubscriberText;
import io.reprise.broker.model.topic.TopicFilter;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The operations on endpoints in a {@link ConfigurationDraft}. A rejected operation throws {@link BrokerException} and
 * leaves the draft unchanged. Used only by the committer thread. Callers must first validate settings with {@link
 * #requireValid}.
 */
public record EndpointSteps(ConfigurationDraft draft) {

    /** Runs the checks on an endpoint's name and settings that need no VPN state. Any thread may call it. */
    public static void requireValid(EndpointKind kind, String name, EndpointSettings settings) {
        EndpointName.of(name);
        if (settings.kind() != kind) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMETER,
                    EndpointConfig.label(kind, name) + " cannot have the settings of a "
                            + settings.kind().text());
        }
        requireSelector(settings);
        PartitionedQueues.check(EndpointConfig.label(kind, name), settings);
    }

    /** @throws BrokerException {@code INVALID_SELECTOR} */
    public static void requireSelector(EndpointSettings settings) {
        if (!settings.selector().isBlank()) {
            Selector.compile(settings.selector());
        }
    }

    EndpointConfig require(EndpointKind kind, String name) {
        EndpointConfig endpoint = draft.endpoint(kind, name);
        if (endpoint == null) {
            throw draft.notFound(EndpointConfig.label(kind, name));
        }
        return endpoint;
    }

    /** @param expectedVersion -1 for any */
    EndpointConfig requireAtVersion(EndpointKind kind, String name, long expectedVersion) {
        EndpointConfig endpoint = require(kind, name);
        ConfigurationDraft.requireVersion(endpoint.label(), endpoint.version(), expectedVersion);
        return endpoint;
    }

    /** Creates an endpoint for an administrator, with the VPN's defaults for what is unset. */
    public EndpointConfig createAsAdministrator(
            EndpointKind kind, String name, EndpointSettings settings, Collection<TopicFilter> subscriptions) {
        return createAsGiven(kind, name, draft.retryDefaults().applyTo(name, settings), subscriptions);
    }

    /** Creates an endpoint for an administrator. The values that were set, or differ from the VPN's defaults, are overrides. */
    public EndpointConfig createAsGiven(
            EndpointKind kind, String name, EndpointSettings settings, Collection<TopicFilter> subscriptions) {
        Set<String> chosen = SettingSources.differences(draft.retryDefaults().initialSettings(kind, name), settings);
        return create(
                kind,
                name,
                settings,
                subscriptions,
                retrySources(settings, SettingSources.ADMINISTRATOR).with(chosen, SettingSources.ADMINISTRATOR));
    }

    /** Records who set the retry attributes, so that later defaults spare them. */
    private static SettingSources retrySources(EndpointSettings settings, String source) {
        Set<String> chosen = new HashSet<>(EndpointSettings.RETRY_ATTRIBUTES);
        chosen.removeAll(settings.values().unset());
        return SettingSources.NONE.with(chosen, source);
    }

    /** Creates an endpoint for a client, with the VPN's defaults. A subscription on a declared topic follows that declaration. */
    public EndpointConfig create(
            EndpointKind kind, String name, EndpointSettings settings, Collection<TopicFilter> subscriptions) {
        DeclaredEndpoint topic = draft.directory().declarations().of(kind, name, subscriptions);
        if (topic == null || kind == EndpointKind.QUEUE) {
            // Tells a choice from a former default, which 'reprise defaults upgrade' replaces.
            Set<String> chosen = SettingSources.differences(EndpointSettings.defaults(kind), settings);
            chosen.retainAll(EndpointSettings.formerDefaults(kind).keySet());
            return create(
                    kind,
                    name,
                    draft.retryDefaults().applyTo(name, settings),
                    subscriptions,
                    retrySources(settings, SettingSources.APPLICATION).with(chosen, SettingSources.APPLICATION));
        }
        new DeclarationSteps(draft, draft.directory().declarations()).createTargets(topic.settings());
        EndpointSettings declared = DeclarationSteps.follow(
                draft.retryDefaults().applyTo(name, settings.withStandardDelivery()), SettingSources.NONE, topic);
        return create(kind, name, declared, subscriptions, SettingSources.NONE.following(topic.sources()));
    }

    EndpointConfig create(
            EndpointKind kind,
            String name,
            EndpointSettings settings,
            Collection<TopicFilter> subscriptions,
            SettingSources sources) {
        if (draft.endpoint(kind, name) != null) {
            throw draft.alreadyExists(EndpointConfig.label(kind, name));
        }
        List<TopicFilter> filters = List.copyOf(new TreeSet<>(subscriptions));
        rejectSecondTopic(kind, name, filters);
        draft.deferCheck(() -> DeadMessageQueues.check(this::queue, kind, name, null, settings));
        return put(new EndpointConfig(
                draft.newEndpointId(),
                kind,
                name,
                settings,
                FirstVersion.next(),
                draft.nowMillis(),
                filters,
                sources,
                null));
    }

    private EndpointConfig put(EndpointConfig after) {
        draft.put(after);
        new StagingSteps(draft).follow(after);
        return after;
    }

    private @Nullable EndpointConfig queue(String name) {
        return draft.endpoint(EndpointKind.QUEUE, name);
    }

    /** A topic endpoint has at most one subscription. */
    private static void rejectSecondTopic(EndpointKind kind, String name, Collection<TopicFilter> filters) {
        if (kind == EndpointKind.TOPIC_ENDPOINT && filters.size() > 1) {
            throw BrokerException.refused(
                    ErrorCode.NOT_ALLOWED,
                    "subscriptions of " + EndpointConfig.label(kind, name),
                    filters,
                    "one; remove the other first, or use a queue");
        }
    }

    /** @param source who overrides the values that change: {@link SettingSources#ADMINISTRATOR} or {@link SettingSources#APPLICATION} */
    public EndpointConfig change(
            EndpointKind kind, String name, EndpointSettings settings, long expectedVersion, String source) {
        EndpointConfig before = requireAtVersion(kind, name, expectedVersion);
        return change(
                before,
                settings,
                before.sources().with(SettingSources.differences(before.settings(), settings), source));
    }

    /** Makes an administrator's overrides of the current values of some attributes. */
    public void confirm(EndpointKind kind, String name, Set<String> attributes) {
        EndpointConfig before = require(kind, name);
        put(before.withSources(before.sources().with(attributes, SettingSources.ADMINISTRATOR)));
    }

    /** Stores a subscriber's text, unless the subscription's topic or selector has changed since it was read. */
    public void noteSubscriber(EndpointConfig read, @Nullable SubscriberText text) {
        EndpointConfig current = require(read.kind(), read.name());
        if (current.subscribesTo(read.subscriptions(), read.settings().selector())) {
            put(current.withSubscriber(text));
        }
    }

    EndpointConfig change(EndpointConfig before, EndpointSettings settings, SettingSources sources) {
        EndpointKind kind = before.kind();
        rejectTypeChangeDuringReplay(before, settings, draft.endpointState(before));
        if (settings.isLastValueQueue() && !before.settings().isLastValueQueue()) {
            rejectLastValueQueueWithBacklog(before);
        }
        PartitionedQueues.rejectChangeWithMessages(before, settings, draft.holdings(before));
        draft.deferCheck(() -> DeadMessageQueues.check(this::queue, kind, before.name(), before.settings(), settings));
        return put(before.withSettings(settings).withSources(sources));
    }

    /** A replay suspends the old backlog and may restore it, so the queue's type must not change meanwhile. */
    private static void rejectTypeChangeDuringReplay(
            EndpointConfig before, EndpointSettings after, @Nullable EndpointState state) {
        boolean changesType = after.isLastValueQueue() != before.settings().isLastValueQueue()
                || after.partitionCount() != before.settings().partitionCount();
        if (changesType && state != null && state.replay().state().isRunning()) {
            throw BrokerException.refused(
                    ErrorCode.NOT_ALLOWED,
                    "maxMsgSpoolUsage or partitionCount of " + before.label(),
                    "a replay is running",
                    "a change that keeps the queue's type; cancel the replay first");
        }
    }

    /** A last-value queue holds one message. A queue with several cannot become one: the broker does not choose which to keep. */
    private void rejectLastValueQueueWithBacklog(EndpointConfig queue) {
        Holdings holdings = draft.holdings(queue);
        if (holdings.total() > 1) {
            throw BrokerException.refused(
                    ErrorCode.NOT_ALLOWED,
                    queue.label() + " to become a last-value queue",
                    holdings.describe(),
                    "at most 1: purge it first");
        }
    }

    public void delete(EndpointKind kind, String name, long expectedVersion) {
        EndpointConfig removed = require(kind, name);
        DeadMessageQueues.requireDeletable(removed);
        withStagingQueue(requireAtVersion(kind, name, expectedVersion)).forEach(draft::remove);
    }

    /** Returns the queues that have an endpoint's messages. They are deleted together, or the staged ones could never be released. */
    private List<EndpointConfig> withStagingQueue(EndpointConfig endpoint) {
        EndpointConfig staging = new StagingSteps(draft).stagingQueue(endpoint);
        return staging == null ? List.of(endpoint) : List.of(endpoint, staging);
    }

    /** Deletes the given endpoints, including any that are not in the directory. */
    public void delete(Collection<EndpointConfig> removed) {
        removed.forEach(draft::remove);
    }

    public void subscribe(EndpointKind kind, String name, TopicFilter filter) {
        EndpointConfig before = require(kind, name);
        if (keepSubscriptions(kind, name, List.of(filter))) {
            return;
        }
        if (before.subscriptions().contains(filter)) {
            throw new BrokerException(
                    ErrorCode.ALREADY_EXISTS,
                    "subscription '" + filter.text() + "' already exists on " + before.label());
        }
        TreeSet<TopicFilter> filters = new TreeSet<>(before.subscriptions());
        filters.add(filter);
        replaceSubscriptions(before, filters);
    }

    public void unsubscribe(EndpointKind kind, String name, TopicFilter filter) {
        EndpointConfig before = require(kind, name);
        TreeSet<TopicFilter> filters = new TreeSet<>(before.subscriptions());
        if (!filters.remove(filter)) {
            throw new BrokerException(
                    ErrorCode.NOT_FOUND, "subscription '" + filter.text() + "' does not exist on " + before.label());
        }
        replaceSubscriptions(before, filters);
    }

    public void setSubscriptions(String queueName, Collection<TopicFilter> filters) {
        replaceSubscriptions(require(EndpointKind.QUEUE, queueName), new TreeSet<>(filters));
        keepSubscriptions(EndpointKind.QUEUE, queueName, filters);
    }

    /** Takes over those of these subscriptions that a bean has added, so that they outlast it. Returns whether there were any. */
    boolean keepSubscriptions(EndpointKind kind, String name, Collection<TopicFilter> filters) {
        EndpointConfig before = require(kind, name);
        BeanClaims claims = before.sources().beans().without(filters);
        if (claims.equals(before.sources().beans())) {
            return false;
        }
        draft.put(before.withSources(before.sources().with(claims)));
        return true;
    }

    /** Adds a bean's missing subscriptions, and updates its claims. */
    public void subscribeBean(String queueName, BeanFilters request) {
        EndpointConfig before = require(EndpointKind.QUEUE, queueName);
        BeanClaims claims = before.sources().beans().after(request, before.subscriptions());
        TreeSet<TopicFilter> filters = new TreeSet<>(before.subscriptions());
        EndpointConfig after =
                filters.addAll(request.filters()) ? before.withSubscriptions(List.copyOf(filters)) : before;
        draft.put(after.withSources(after.sources().with(claims)));
    }

    /** Removes and returns the subscriptions that their beans have released, except those that a bound consumer names. */
    public Set<TopicFilter> removeReleased(String queueName, Set<TopicFilter> named) {
        EndpointConfig before = require(EndpointKind.QUEUE, queueName);
        Set<TopicFilter> removed = new TreeSet<>(before.sources().beans().released());
        removed.removeAll(named);
        TreeSet<TopicFilter> filters = new TreeSet<>(before.subscriptions());
        if (filters.removeAll(removed)) {
            replaceSubscriptions(before, filters);
        }
        return removed;
    }

    public void setTopic(String topicEndpointName, TopicFilter topic) {
        replaceSubscriptions(require(EndpointKind.TOPIC_ENDPOINT, topicEndpointName), new TreeSet<>(Set.of(topic)));
    }

    void replaceSubscriptions(EndpointConfig before, TreeSet<TopicFilter> filters) {
        rejectSecondTopic(before.kind(), before.name(), filters);
        draft.put(before.withSubscriptions(List.copyOf(filters)));
    }
}
