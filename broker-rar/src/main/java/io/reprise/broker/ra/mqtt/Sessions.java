package io.reprise.broker.ra.mqtt;

import static java.util.Objects.requireNonNull;

import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.session.SessionRecords;
import io.reprise.broker.model.spi.CoordinationSpi;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.ra.wire.WireContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Holds the sessions that are in use, and the timers of offline sessions. A timer triggers a review, which publishes
 * the session's will and expires the session when these are due. Thread-safe.
 */
final class Sessions {
    private static final System.Logger LOG = SafeLogger.of(Sessions.class);
    private static final long CLOSE_SECONDS = 10;
    private static final int MAX_CONCURRENT_REVIEWS = 4;

    /** The most sessions that may wait for the database: half of the workers, so that pings and QoS 0 messages flow during an outage. */
    private static final int MAX_BLOCKING_SESSIONS = 8;

    private final WireContext context;
    private final SessionQueues queues;
    private final EndAlarms alarms;
    private final Permits blockingPermits = new Permits(MAX_BLOCKING_SESSIONS);
    private final Map<SessionId, SessionReference> inUse = new ConcurrentHashMap<>();
    private final Map<SessionId, Future<?>> timers = new ConcurrentHashMap<>();

    /** The {@link #term} in which each VPN's sessions were last reviewed. */
    private final Map<String, Object> reviewedTerms = new ConcurrentHashMap<>();

    /** For each VPN, the sessions that have missed a message and still wait for their review. */
    private final Map<String, Queue<String>> ending = new ConcurrentHashMap<>();

    private final CountDownLatch drained = new CountDownLatch(1);
    private volatile boolean closing;

    private record SessionReference(Session session, int referenceCount) {}

    Sessions(WireContext context) {
        this.context = context;
        queues = new SessionQueues(context);
        alarms = new EndAlarms(context.broker().shared(Alarms.class, Alarms::new), context.clock());
    }

    WireContext context() {
        return context;
    }

    SessionQueues queues() {
        return queues;
    }

    EndAlarms alarms() {
        return alarms;
    }

    Permits blockingPermits() {
        return blockingPermits;
    }

    boolean isClosing() {
        return closing;
    }

    /** Returns the single instance for this id. Each call must be matched by {@link #release}. */
    Session acquire(SessionId id) {
        return requireNonNull(inUse.compute(
                        id,
                        (key, reference) -> reference == null
                                ? new SessionReference(new Session(this, id), 1)
                                : new SessionReference(reference.session(), reference.referenceCount() + 1)))
                .session();
    }

    void release(SessionId id) {
        inUse.computeIfPresent(
                id,
                (key, reference) -> reference.referenceCount() == 1
                        ? null
                        : new SessionReference(reference.session(), reference.referenceCount() - 1));
        if (closing && inUse.isEmpty()) {
            drained.countDown();
        }
    }

    /** Sets or cancels the next review. Only the session itself calls this. */
    void schedule(SessionId id, OptionalLong atMillis) {
        Future<?> previous = timers.remove(id);
        if (previous != null) {
            previous.cancel(false);
        }
        atMillis.ifPresent(millis -> timers.put(
                id,
                context.timer()
                        .schedule(
                                () -> acquire(id).review(() -> {}),
                                millis - context.clock().millis(),
                                TimeUnit.MILLISECONDS)));
    }

    /** Retries a failed review in a second or, if the VPN is unavailable on this node, when the VPN returns. */
    void reviewFailed(SessionId id, MqttException cause) {
        LOG.log(System.Logger.Level.DEBUG, () -> id + " could not be updated: " + cause.text());
        schedule(
                id,
                closing || term(id.vpn()).isEmpty()
                        ? OptionalLong.empty()
                        : OptionalLong.of(context.clock().millis() + 1000));
    }

    /** Reviews all sessions of the VPNs that have been recovered, or have lost a node, since the last call, and those that have missed a message. */
    void reviewDue() {
        List<String> vpns = context.broker().vpnNames();
        reviewedTerms.keySet().retainAll(vpns);
        ending.values().removeIf(Queue::isEmpty);
        for (String vpn : vpns) {
            term(vpn).ifPresent(term -> reviewDue(vpn, term));
        }
        alarms.clearOld();
    }

    private void reviewDue(String vpn, Object term) {
        if (!term.equals(reviewedTerms.put(vpn, term))) {
            reviewAll(vpn);
        } else if (!ending.containsKey(vpn)) {
            reviewEnded(vpn);
        }
    }

    private void reviewAll(String vpn) {
        try {
            startReviews(vpn, records(vpn).ids());
        } catch (BrokerException notServed) {
            reviewedTerms.remove(vpn);
        }
    }

    /** Every node does this, because only the node that has a session's connection can close it. */
    private void reviewEnded(String vpn) {
        try {
            Set<String> queueNames = Set.copyOf(records(vpn).endedQueues());
            if (!queueNames.isEmpty()) {
                ending.put(vpn, startReviews(vpn, usersOf(vpn, queueNames)));
            }
        } catch (BrokerException e) {
            LOG.log(System.Logger.Level.DEBUG, () -> "Ended sessions will be looked for again: " + e.getMessage());
        }
    }

    /** A queue's name is a hash, so its sessions have to be searched. */
    private List<String> usersOf(String vpn, Set<String> queueNames) {
        boolean hasGroups = !queueNames.stream().allMatch(EndpointName::isMqttSession);
        return records(vpn).ids().stream()
                .filter(id -> queueNames.contains(SessionQueues.nameOf(id))
                        || (hasGroups
                                && SessionQueues.groupsOf(
                                                SessionStore.forReading(context.broker(), new SessionId(vpn, id)))
                                        .anyMatch(queueNames::contains)))
                .toList();
    }

    /** Returns the ids whose review has not begun, as a live view. */
    private Queue<String> startReviews(String vpn, List<String> clientIds) {
        Queue<String> ids = new ConcurrentLinkedQueue<>(clientIds);
        for (int i = 0; i < MAX_CONCURRENT_REVIEWS; i++) {
            reviewNext(vpn, ids);
        }
        return ids;
    }

    /** Reviews the next session. Only a few reviews run at once, so that reconnecting clients find free threads. */
    private void reviewNext(String vpn, Queue<String> ids) {
        String next = ids.poll();
        if (next != null && !closing) {
            acquire(new SessionId(vpn, next)).review(() -> reviewNext(vpn, ids));
        }
    }

    private SessionRecords records(String vpn) {
        return context.broker().administration(vpn).sessionRecords();
    }

    /**
     * Returns a token that changes when sessions may have lost their connections or timers, or empty if the VPN is
     * unavailable. On a single server the token is the records object, which each recovery replaces.
     */
    private Optional<Object> term(String vpn) {
        try {
            Optional<CoordinationSpi> cluster = context.broker().coordination();
            if (cluster.isEmpty()) {
                return Optional.of(records(vpn));
            }
            context.broker().requireStarted(vpn);
            return Optional.of(cluster.get().term(vpn));
        } catch (BrokerException notServed) {
            reviewedTerms.remove(vpn);
            return Optional.empty();
        }
    }

    /** Waits until the closed connections have stored their state. Wills and expiries wait for the next start. */
    void close() {
        closing = true;
        timers.values().forEach(timer -> timer.cancel(false));
        try {
            if (!inUse.isEmpty() && !drained.await(CLOSE_SECONDS, TimeUnit.SECONDS)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        inUse.size() + " MQTT sessions will be recovered as after a crash");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
