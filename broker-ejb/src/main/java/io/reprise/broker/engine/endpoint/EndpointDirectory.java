package io.reprise.broker.engine.endpoint;

import io.reprise.broker.engine.match.RoutingTable;
import io.reprise.broker.engine.object.ObjectDirectory;
import io.reprise.broker.engine.selector.Selector;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.spi.ArrivedMessage;
import io.reprise.broker.model.spi.access.SimilarNames;
import io.reprise.broker.model.spi.declaration.Declarations;
import io.reprise.broker.model.store.Vpn;
import io.reprise.broker.model.topic.TopicName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The in-memory configuration of a VPN: its settings, its replay log, and its endpoints by id and by name. Only the
 * VPN's commit thread changes it, after the change is stored. Any thread may read it.
 */
public final class EndpointDirectory {
    private static final System.Logger LOG = SafeLogger.of(EndpointDirectory.class);
    private static final int MAX_REVISIONS = 1_000;

    private final Map<Long, EndpointConfig> byId = new ConcurrentHashMap<>();
    /** Compiled selectors by endpoint id. Endpoints without a selector have no entry. */
    private final Map<Long, Selector> selectors = new ConcurrentHashMap<>();

    private final Map<EndpointKind, ConcurrentSkipListMap<String, EndpointConfig>> byName =
            new EnumMap<>(EndpointKind.class);

    private final Map<String, Integer> countByOwner = new ConcurrentHashMap<>();
    private final Map<String, Integer> countByOwnerKey = new ConcurrentHashMap<>();
    private final ObjectDirectory objects = new ObjectDirectory();
    private final StagingQueues stagingQueues = new StagingQueues();
    private final Set<String> appliedRevisions = ConcurrentHashMap.newKeySet();
    private volatile Diverts diverts = new Diverts(objects);
    private volatile Declarations declarations = Declarations.NONE;
    private volatile VpnConfig vpn = VpnConfig.of(new Vpn());
    private volatile @Nullable ReplayLogConfig replayLog;

    public EndpointDirectory() {
        for (EndpointKind kind : EndpointKind.values()) {
            byName.put(kind, new ConcurrentSkipListMap<>());
        }
    }

    /** Returns the VPN's other configuration objects, such as ACL profiles and client usernames. */
    public ObjectDirectory objects() {
        return objects;
    }

    /**
     * Returns whether the endpoint's messages are removed when their time to live ends. A move back suspends that, because a message that it
     * has copied would expire in both brokers (docs/design/DRAIN.md).
     */
    public boolean removesExpired(EndpointConfig endpoint) {
        VpnSettings settings = vpn.settings();
        return endpoint.settings().respectTtlEnabled()
                && (settings.enabled() || settings.values().get(VpnAttributes.EXPIRE_WHILE_DISABLED));
    }

    public StagingQueues stagingQueues() {
        return stagingQueues;
    }

    public Diverts diverts() {
        Diverts current = diverts;
        if (current.generation() != objects.generation()) {
            current = objects.readConsistently(() -> new Diverts(objects));
            diverts = current;
        }
        return current;
    }

    /** Returns what an application server last declared in this ownership epoch. It is not stored. */
    public Declarations declarations() {
        return declarations;
    }

    public boolean hasApplied(Declarations offered) {
        return appliedRevisions.contains(offered.revision());
    }

    /** Records declarations after their changes are stored. Any thread may call it. */
    public void put(Declarations applied) {
        if (appliedRevisions.size() >= MAX_REVISIONS) {
            appliedRevisions.clear();
        }
        declarations = applied;
        appliedRevisions.add(applied.revision());
    }

    public VpnConfig vpn() {
        return vpn;
    }

    public void put(VpnConfig changed) {
        vpn = changed;
    }

    /** Returns the replay log's configuration, or null if the VPN has no replay log. */
    public @Nullable ReplayLogConfig replayLog() {
        return replayLog;
    }

    /** Sets the replay log's configuration; null if the log was deleted. */
    public void putReplayLog(@Nullable ReplayLogConfig changed) {
        replayLog = changed;
    }

    /** Returns whether endpoints can be replayed, which requires a replay log with egress enabled. */
    public boolean isReplayEnabled() {
        ReplayLogConfig log = replayLog;
        return log != null && log.settings().egressEnabled();
    }

    public @Nullable EndpointConfig byId(long id) {
        return byId.get(id);
    }

    /** Returns the named endpoint, or null. The default dead message queue is found by both its names. */
    public @Nullable EndpointConfig byName(EndpointKind kind, String name) {
        boolean undelivered = kind == EndpointKind.QUEUE && name.equals(EndpointName.UNDELIVERED);
        return names(kind).get(undelivered ? EndpointName.DEAD_MESSAGE_QUEUE.text() : name);
    }

    /** Like {@link #byName}, but also finds a queue by a declared alias, unless another queue has that name. */
    public @Nullable EndpointConfig resolve(EndpointKind kind, String name) {
        String aliased = kind == EndpointKind.QUEUE ? aliasedQueue(name) : null;
        return byName(kind, aliased == null ? name : aliased);
    }

    /** Returns the topic of the queue that an alias stands for, and any other topic unchanged. */
    public TopicName withoutAlias(TopicName topic) {
        String aliased = topic.isQueueTopic() ? aliasedQueue(topic.queueName()) : null;
        return aliased == null ? topic : TopicName.queueTopic(aliased);
    }

    private @Nullable String aliasedQueue(String name) {
        String aliased = declarations.aliases().get(name);
        return aliased != null && byName(EndpointKind.QUEUE, name) == null ? aliased : null;
    }

    /** Returns the ids of the endpoints that a message is routed to, or null if it is sent to a queue that does not exist. */
    public long @Nullable [] route(ArrivedMessage arrived, RoutingTable routing) {
        TopicName topic = withoutAlias(arrived.message().topic());
        if (routing.addressesMissingQueue(topic)) {
            return null;
        }
        Diverts current = diverts();
        if (!current.startAt(topic)) {
            return routing.match(topic).toArray();
        }
        return current.destinations(topic, arrived, routing).stream()
                .flatMapToLong(
                        destination -> LongStream.of(routing.match(destination).toArray()))
                .distinct()
                .sorted()
                .toArray();
    }

    /** Returns whether a newly published message passes the endpoint's selector. */
    public boolean matchesSelector(EndpointConfig endpoint, ArrivedMessage message) {
        Selector selector = selectors.get(endpoint.id());
        return selector == null || selector.matches(message, 1);
    }

    /** Adds an endpoint, or replaces the one with the same id. */
    public void put(EndpointConfig endpoint) {
        String selector = endpoint.settings().selector();
        if (selector.isBlank()) {
            selectors.remove(endpoint.id());
        } else {
            putSelector(endpoint, selector);
        }
        addToOwner(byId.put(endpoint.id(), endpoint), -1);
        addToOwner(endpoint, 1);
        stagingQueues.put(endpoint);
        names(endpoint.kind()).put(endpoint.name(), endpoint);
    }

    /** New selectors are validated before they are stored. One stored by an earlier version must not keep the VPN from opening. */
    private void putSelector(EndpointConfig endpoint, String selector) {
        try {
            selectors.put(endpoint.id(), Selector.compile(selector));
        } catch (BrokerException invalid) {
            selectors.remove(endpoint.id());
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The stored selector of " + endpoint.label()
                            + " is invalid. The endpoint keeps all messages until the selector is corrected.",
                    invalid);
        }
    }

    public void remove(EndpointConfig endpoint) {
        addToOwner(byId.remove(endpoint.id()), -1);
        stagingQueues.remove(endpoint);
        selectors.remove(endpoint.id());
        names(endpoint.kind()).remove(endpoint.name());
    }

    private void addToOwner(@Nullable EndpointConfig endpoint, int change) {
        if (endpoint != null) {
            String owner = endpoint.settings().get(EndpointAttributes.OWNER);
            String key = SimilarNames.key(owner);
            countByOwner.merge(owner, change, Integer::sum);
            countByOwner.remove(owner, 0);
            countByOwnerKey.merge(key, change, Integer::sum);
            countByOwnerKey.remove(key, 0);
        }
    }

    public int countOwnedBy(String user) {
        return countByOwner.getOrDefault(user, 0);
    }

    public int countOwnedBySimilar(List<String> names) {
        return names.stream()
                .map(SimilarNames::key)
                .distinct()
                .mapToInt(key -> countByOwnerKey.getOrDefault(key, 0))
                .sum();
    }

    public Collection<EndpointConfig> all() {
        return byId.values();
    }

    public int count(EndpointKind kind) {
        return names(kind).size();
    }

    /** Returns up to {@code limit} endpoints whose names sort after {@code afterName}, in name order. */
    public List<EndpointConfig> page(EndpointKind kind, String afterName, int limit) {
        List<EndpointConfig> page = new ArrayList<>(Math.min(limit, 100));
        for (EndpointConfig endpoint : names(kind).tailMap(afterName, false).values()) {
            if (page.size() == limit) {
                break;
            }
            page.add(endpoint);
        }
        return page;
    }

    private ConcurrentSkipListMap<String, EndpointConfig> names(EndpointKind kind) {
        return Objects.requireNonNull(byName.get(kind));
    }
}
