package io.reprise.broker.ra.fake;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.topic.TopicName;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.transaction.xa.Xid;
import org.jspecify.annotations.Nullable;

/** Records the commits on a real VPN and injects failed or late outcomes. Thread-safe. */
public final class ObservedVpn {
    private final InMemoryBroker engine;
    private final String name;
    private final AdministrationSpi administration;
    private final ScriptedLive live = new ScriptedLive();
    private final Map<String, ObservedEndpoint> endpoints = new ConcurrentHashMap<>();
    private final List<String> calls = new ArrayList<>();
    private final List<WorkUnit> committed = new ArrayList<>();
    private final Map<String, WorkUnit> prepared = new ConcurrentHashMap<>();
    private final Deque<Supplier<CommitOutcome>> scripted = new ArrayDeque<>();
    private final Map<String, CommitOutcome> scriptedAfter = new HashMap<>();
    private final List<HeldCommit> held = new CopyOnWriteArrayList<>();
    private volatile boolean holding;
    private volatile boolean inOutage;
    private volatile @Nullable RuntimeException listingFailure;

    ObservedVpn(InMemoryBroker engine, String name) {
        this.engine = engine;
        this.name = name;
        this.administration = engine.broker().administration(name);
    }

    /** Returns the VPN to give to the code under test. */
    public VpnSpi spi() {
        return observe(engine.broker().vpn(name));
    }

    VpnSpi observe(VpnSpi vpn) {
        return new RecordingVpn(vpn).proxy();
    }

    ConsumerFlow observe(BindRequest request, ConsumerFlow flow) {
        return observed(request.kind(), request.endpointName()).observe(request, flow);
    }

    public ScriptedLive live() {
        return live;
    }

    /** Makes the VPN report a database outage to callers that ask. */
    public void reportOutage() {
        inOutage = true;
    }

    /** Makes every listing of prepared branches throw. */
    public void failListings(RuntimeException failure) {
        listingFailure = failure;
    }

    /** Answers the next commit, prepare or rollback without calling the engine. */
    public synchronized void script(Supplier<CommitOutcome> outcome) {
        scripted.add(outcome);
    }

    public void script(CommitOutcome outcome) {
        script(() -> outcome);
    }

    /** Scripts the operation that follows the next call of the named method. */
    public synchronized void scriptAfter(String call, CommitOutcome outcome) {
        scriptedAfter.put(call, outcome);
    }

    /** Holds submitted units and XA steps back until they are awaited or {@link #settleAll} is called. */
    public void hold() {
        holding = true;
    }

    public void settleAll() {
        holding = false;
        held.forEach(HeldCommit::await);
    }

    /** Returns the queue, creating an exclusive one if it is missing. */
    public ObservedEndpoint createQueue(String queue) {
        if (queue(queue) == null) {
            administration.createEndpoint(
                    EndpointKind.QUEUE, queue, EndpointSettings.clientCreated(EndpointKind.QUEUE), List.of());
        }
        return observed(EndpointKind.QUEUE, queue);
    }

    public void trimWholeReplayLog() {
        administration.replayLog().trimOlderThan(Instant.ofEpochMilli(Long.MAX_VALUE));
    }

    public void createReplayLog() {
        administration.createReplayLog(
                "log",
                ReplayLogSettings.DEFAULTS.with(
                        Map.of("ingressEnabled", true, "egressEnabled", true, "maxSpoolUsage", 10)));
    }

    public @Nullable ObservedEndpoint queue(String queue) {
        return find(EndpointKind.QUEUE, queue);
    }

    public @Nullable ObservedEndpoint topicEndpoint(String endpoint) {
        return find(EndpointKind.TOPIC_ENDPOINT, endpoint);
    }

    /** Returns the names of the temporary endpoints. */
    public List<String> temporaries() {
        return Stream.of(EndpointKind.values())
                .flatMap(kind -> administration.endpoints(kind, "", 100).stream())
                .map(EndpointView::name)
                .filter(EndpointName::isTemporary)
                .toList();
    }

    /** See {@link InMemoryBroker#reopen}. */
    public void reopen() {
        engine.reopen(name);
    }

    /** Sends a text to a queue, creating the queue if it is missing. The send is not recorded. */
    public void put(String queue, String text) {
        createQueue(queue);
        Message message = Message.to(TopicName.queueTopic(queue)).text(text).build();
        engine.broker().vpn(name).commit(WorkUnit.publishing(message)).orThrow();
    }

    /** Returns the names of the commit, prepare and rollback calls, in order. */
    public synchronized List<String> calls() {
        return List.copyOf(calls);
    }

    /** Returns the units that the engine accepted, in order. */
    public synchronized List<WorkUnit> committed() {
        return List.copyOf(committed);
    }

    public List<Message> published() {
        return committed().stream().flatMap(unit -> unit.publishes().stream()).toList();
    }

    public List<Long> acknowledged() {
        return committed().stream()
                .flatMap(unit -> unit.acknowledgements().stream())
                .map(Delivery::msgId)
                .toList();
    }

    private @Nullable ObservedEndpoint find(EndpointKind kind, String endpoint) {
        return administration.endpoint(kind, endpoint).isPresent() ? observed(kind, endpoint) : null;
    }

    private ObservedEndpoint observed(EndpointKind kind, String endpoint) {
        return endpoints.computeIfAbsent(
                kind + ":" + endpoint, unused -> new ObservedEndpoint(engine, name, kind, endpoint));
    }

    private synchronized CommitOutcome call(String method, @Nullable WorkUnit commits, Supplier<CommitOutcome> real) {
        calls.add(method);
        if (!scripted.isEmpty()) {
            return scripted.remove().get();
        }
        CommitOutcome next = scriptedAfter.remove(method);
        if (next != null) {
            script(next);
        }
        CommitOutcome outcome = real.get();
        if (commits != null && (outcome instanceof CommitOutcome.Stored || outcome instanceof CommitOutcome.Admitted)) {
            committed.add(commits);
        }
        return outcome;
    }

    private static String key(Xid xid) {
        return xid.getFormatId()
                + Arrays.toString(xid.getGlobalTransactionId())
                + Arrays.toString(xid.getBranchQualifier());
    }

    final class RecordingVpn extends Decorator<VpnSpi> {
        RecordingVpn(VpnSpi target) {
            super(VpnSpi.class, target);
        }

        public VpnSpi named(String clientName) {
            return observe(target.named(clientName));
        }

        public CommitOutcome commit(WorkUnit unit) {
            return call("commit", unit, () -> target.commit(unit));
        }

        public PendingOutcome submit(WorkUnit unit) {
            if (unit.ticket() != null && unit.isEmpty()) {
                return target.submit(unit);
            }
            return runOrHold(() -> commit(unit));
        }

        public PendingOutcome submitPrepare(Xid xid, WorkUnit unit) {
            return runOrHold(() -> prepare(xid, unit));
        }

        public PendingOutcome submitCommitPrepared(Xid xid) {
            return runOrHold(() -> commitPrepared(xid));
        }

        private PendingOutcome runOrHold(Supplier<CommitOutcome> step) {
            if (!holding) {
                return PendingOutcome.of(step.get());
            }
            HeldCommit pending = new HeldCommit(step);
            held.add(pending);
            return pending;
        }

        public PendingOutcome fail(Delivery delivery) {
            List<ObservedEndpoint> sources = endpoints.values().stream()
                    .filter(endpoint -> endpoint.has(delivery))
                    .toList();
            PendingOutcome outcome = target.fail(delivery);
            sources.forEach(ObservedEndpoint::recordFailure);
            return outcome;
        }

        /** Waits as after a failure, because the messages of an ordered queue are blocked until the rejection is stored. */
        public PendingOutcome reject(Delivery delivery) {
            PendingOutcome outcome = target.reject(delivery);
            engine.flush(name);
            return outcome;
        }

        public CommitOutcome prepare(Xid xid, WorkUnit unit) {
            prepared.put(key(xid), unit);
            return call("prepare", null, () -> target.prepare(xid, unit));
        }

        public CommitOutcome commitPrepared(Xid xid) {
            return call("commitPrepared", prepared.get(key(xid)), () -> target.commitPrepared(xid));
        }

        public CommitOutcome rollbackPrepared(Xid xid) {
            return call("rollbackPrepared", null, () -> target.rollbackPrepared(xid));
        }

        public void requireAvailable() {
            if (inOutage) {
                throw new BrokerException(ErrorCode.DATABASE_UNAVAILABLE, "the database is down");
            }
            target.requireAvailable();
        }

        public List<Xid> preparedBranches() {
            RuntimeException failure = listingFailure;
            if (failure != null) {
                throw failure;
            }
            return target.preparedBranches();
        }

        public LiveSubjects live() {
            return live.wrap(target.live());
        }
    }
}
