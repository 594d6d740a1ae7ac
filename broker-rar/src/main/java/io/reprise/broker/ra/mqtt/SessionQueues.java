package io.reprise.broker.ra.mqtt;

import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.management.EndpointAdministration;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.message.LargeBody;
import io.reprise.broker.model.session.EndedQueue;
import io.reprise.broker.model.spi.ClusterLock;
import io.reprise.broker.model.spi.CoordinationSpi;
import io.reprise.broker.model.spi.LockSpi;
import io.reprise.broker.model.spi.QueueChange;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.ra.wire.WireClient;
import io.reprise.broker.ra.wire.WireContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Creates and deletes the queues of sessions and of shared subscriptions. A record is written before its queue is created and removed after
 * it is deleted, so that a crash leaves no queue without a session. A change is rejected if this node has lost the session's lock. A
 * group's lock is taken after the session's, so it is valid for as long as the session's is. Thread-safe; all methods block.
 */
final class SessionQueues {
    private static final Duration LOCK_RETRY = Duration.ofMillis(5);

    /** Keeps a slow member of a group from taking the whole backlog. */
    private static final long MEMBER_WINDOW = 100;

    private final WireContext context;

    /** Keeps a group's last member from deleting the queue while another client joins. */
    private final List<Object> groupLocks =
            Stream.generate(Object::new).limit(64).toList();

    SessionQueues(WireContext context) {
        this.context = context;
    }

    static String nameOf(String clientId) {
        return EndpointName.ofMqttSession(clientId).text();
    }

    static String nameOf(MqttFilter shared) {
        return EndpointName.ofMqttShare(shared.text()).text();
    }

    /** Throws if the queue is missing and the client's user may not own another one. */
    void requireWithinQueueLimit(Client client, String queue) {
        if (find(client.vpn().name(), queue).isEmpty()) {
            context.requireEndpointAllowance(new WireClient(client.vpn().name(), client.identity(), client.vpn()));
        }
    }

    /** Gives the session's own queue exactly these filters, creating it if necessary. */
    void configure(Client client, SessionStore store, Set<TopicFilter> filters) {
        String name = nameOf(client.id());
        String vpn = client.vpn().name();
        Optional<EndpointView> queue = find(vpn, name);
        if (queue.isEmpty()) {
            store.lock().change(new QueueChange.Create(client.caller(), name, settings(), List.copyOf(filters)));
        } else if (!filters.equals(Set.copyOf(queue.get().subscriptions()))) {
            store.lock().change(new QueueChange.SetSubscriptions(Caller.management(vpn), name, filters));
        }
    }

    void join(Client client, SessionStore store, Subscription shared) {
        String name = nameOf(shared.filter());
        withGroupLock(store.id().vpn(), name, () -> {
            store.commit(store.set(shared));
            if (find(store.id().vpn(), name).isEmpty()) {
                store.lock()
                        .change(new QueueChange.Create(
                                client.caller(),
                                name,
                                settings()
                                        .shared()
                                        .with(EndpointAttributes.PERMISSION, Permission.CONSUME)
                                        .with(EndpointAttributes.MAX_DELIVERED_UNACKED_MSGS_PER_FLOW, MEMBER_WINDOW),
                                shared.filter().filters()));
            }
        });
    }

    void leave(SessionStore store, MqttFilter shared) {
        String name = nameOf(shared);
        String key = SessionStore.SUBSCRIPTION + shared.text();
        withGroupLock(store.id().vpn(), name, () -> {
            if (!store.records().existsElsewhere(store.id().clientId(), key)) {
                delete(store, name);
            }
            store.commit(store.remove(key));
        });
    }

    void delete(SessionStore store, String name) {
        String vpn = store.id().vpn();
        if (find(vpn, name).isPresent()) {
            store.lock().change(new QueueChange.Delete(Caller.management(vpn), name));
        }
        if (EndedQueue.reason(store.records(), name).isPresent()) {
            store.commit(EndedQueue.clear(name));
        }
    }

    /** Returns why the session must end; empty unless one of its queues has missed a message. */
    static Optional<String> reasonToEnd(SessionStore store) {
        return Stream.concat(Stream.of(nameOf(store.id().clientId())), groupsOf(store))
                .flatMap(name -> EndedQueue.reason(store.records(), name).stream())
                .findFirst();
    }

    /** Returns the names of the queues of the session's shared subscriptions. */
    static Stream<String> groupsOf(SessionStore store) {
        return store.subscriptions().stream()
                .map(Subscription::filter)
                .filter(MqttFilter::isShared)
                .map(SessionQueues::nameOf);
    }

    Optional<EndpointView> find(String vpn, String name) {
        return endpoints(Caller.management(vpn)).endpoint(EndpointKind.QUEUE, name);
    }

    EndpointAdministration endpoints(Caller caller) {
        return context.broker().routing().endpoints(caller);
    }

    private EndpointSettings settings() {
        return EndpointSettings.clientCreated(EndpointKind.QUEUE)
                .with(EndpointAttributes.MAX_SPOOL_USAGE, (long)
                        context.settings().sessionQueueMegabytes())
                .with(EndpointAttributes.MAX_MSG_SIZE, (long) LargeBody.MAX_WHOLE_BYTES);
    }

    private void withGroupLock(String vpn, String name, Runnable action) {
        synchronized (groupLocks.get(Math.floorMod(name.hashCode(), groupLocks.size()))) {
            Optional<LockSpi> lock = context.broker().coordination().map(cluster -> awaitLock(cluster, vpn, name));
            try {
                action.run();
            } finally {
                lock.ifPresent(LockSpi::close);
            }
        }
    }

    /** Waits for a group's lock. Another node holds it for at most two commits, or until it is disconnected from the cluster. */
    private static LockSpi awaitLock(CoordinationSpi cluster, String vpn, String name) {
        while (true) {
            Optional<LockSpi> lock = cluster.tryLock(vpn, name, "", ClusterLock.Holder.NONE);
            if (lock.isPresent()) {
                return lock.get();
            }
            LockSupport.parkNanos(LOCK_RETRY.toNanos());
        }
    }
}
