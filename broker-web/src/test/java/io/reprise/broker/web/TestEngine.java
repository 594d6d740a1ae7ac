package io.reprise.broker.web;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.engine.fixture.TestTime;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.management.EndpointMessages;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.HealthCheck;
import io.reprise.broker.model.vpn.Replay;
import io.reprise.broker.web.request.PayloadType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The real engine on its in-memory store, with a manual clock. The code under test uses {@link #observed}; tests arrange and check state
 * through the other methods, which the spy does not record. Thread-safe.
 */
public final class TestEngine implements AutoCloseable {
    private static final Pattern ID_PLACEHOLDER = Pattern.compile("RMID\\((\\d+)\\)");

    private final Spy spy = new Spy();
    private final AtomicReference<Instant> now;
    private volatile Duration stepPerReading = Duration.ZERO;
    private final BrokerSpi broker;
    private final Runnable stop;
    private final BrokerSpi observed;

    public TestEngine() {
        this(HttpServer.NOW);
    }

    TestEngine(Instant start) {
        now = new AtomicReference<>(start);

        InMemoryBroker engine = InMemoryBroker.start(new Time(), settings -> settings);
        broker = engine.broker();
        stop = engine::close;

        observed = observe(broker);
    }

    /** Uses a node of a cluster. Closing it stops the whole cluster. */
    public TestEngine(InMemoryCluster cluster, int node) {
        now = new AtomicReference<>(HttpServer.NOW);
        broker = cluster.node(node).broker();
        stop = cluster::close;
        observed = observe(broker);
    }

    private final class Time implements TestTime {
        @Override
        public Instant instant() {
            return now();
        }

        /** Takes no step of {@link #advanceAtEachReading}. */
        @Override
        public long nanoTime() {
            return TimeUnit.MILLISECONDS.toNanos(
                    Objects.requireNonNull(now.get()).toEpochMilli());
        }
    }

    private BrokerSpi observe(BrokerSpi target) {
        target.reportHealth(new HealthCheck("adapter", true, "works"));
        return spy.decorate(BrokerSpi.class, target);
    }

    public BrokerSpi observed() {
        return observed;
    }

    public Spy spy() {
        return spy;
    }

    public BrokerSpi broker() {
        return broker;
    }

    /** The default VPN. */
    public AdministrationSpi vpn() {
        return broker.administration(Broker.DEFAULT_VPN);
    }

    public Instant now() {
        return Objects.requireNonNull(now.updateAndGet(before -> before.plus(stepPerReading)));
    }

    /** Makes work that watches the clock seem slow. */
    public void advanceAtEachReading(Duration step) {
        stepPerReading = step;
    }

    public void advance(Duration time) {
        now.updateAndGet(before -> before.plus(time));
    }

    public ReplicationGroupMsgId id(long msgId) {
        return new ReplicationGroupMsgId(vpn().vpn().origin(), msgId);
    }

    /** Replaces each {@code RMID(n)} with the replication group id of message n. */
    public String withIds(String text) {
        return ID_PLACEHOLDER
                .matcher(text)
                .replaceAll(match -> id(Long.parseLong(match.group(1))).format());
    }

    /** Creates an enabled endpoint that clients may consume from. */
    public void createEndpoint(EndpointKind kind, String name, String... filters) {
        EndpointSettings settings = EndpointSettings.clientCreated(kind)
                .with(Map.of("permission", "consume", "maxMsgSize", PayloadType.MAX_BYTES));
        vpn().createEndpoint(
                        kind,
                        name,
                        settings,
                        Stream.of(filters).map(TopicFilter::of).toList());
    }

    public void changeEndpoint(EndpointKind kind, String name, Map<String, ?> change) {
        EndpointSettings settings = vpn().endpoint(kind, name).orElseThrow().settings();
        vpn().changeEndpoint(kind, name, settings.with(change), -1);
    }

    /** Stores the messages in one commit and returns the id of the first. */
    public long publish(Message... messages) {
        WorkUnit unit = new WorkUnit();
        Stream.of(messages).forEach(unit::publish);
        return broker().vpn(Broker.DEFAULT_VPN).commit(unit).orThrow().firstMsgId();
    }

    /** The guaranteed messages that the code under test submitted, whether or not they were stored. */
    public List<Message> published() {
        return spy.calls(VpnSpi.class, "commit", "submit")
                .flatMap(call -> call.argument(WorkUnit.class).publishes().stream())
                .toList();
    }

    /** The direct messages that the code under test published. */
    public List<Message> publishedDirect() {
        return spy.calls(LiveSubjects.class, "publish")
                .map(call -> call.argument(Message.class))
                .toList();
    }

    /** The identities with which the code under test connected. */
    public List<ClientIdentity> callers() {
        return spy.calls()
                .flatMap(call -> call.arguments().stream())
                .map(argument -> argument instanceof Caller caller ? caller.client() : argument)
                .filter(ClientIdentity.class::isInstance)
                .map(ClientIdentity.class::cast)
                .toList();
    }

    /** The administrative actions on messages and replays that the code under test requested. */
    public List<Call> actions() {
        Set<String> reads = Set.of("after", "message", "count", "status", "counts", "logs");
        return spy.calls()
                .filter(call -> call.target() instanceof EndpointMessages || call.target() instanceof Replay)
                .filter(call -> !reads.contains(call.name()))
                .toList();
    }

    /** Makes commits end with the given outcome, without reaching the engine. */
    public void failCommits(CommitOutcome outcome) {
        spy.intercept(VpnSpi.class, "commit", call -> outcome);
        spy.intercept(VpnSpi.class, "submit", call -> PendingOutcome.of(outcome));
    }

    public void restoreCommits() {
        spy.restore(VpnSpi.class, "commit", "submit");
    }

    /** Runs a competing change just before the next call of a method. */
    public void beforeNext(Class<?> type, String method, Runnable change) {
        spy.intercept(type, method, call -> {
            spy.restore(type, method);
            change.run();
            return call.proceed();
        });
    }

    /** Hides a health check, as if its component had never started. */
    public void hideHealth(String name) {
        spy.intercept(
                BrokerSpi.class,
                "health",
                call -> broker().health().stream()
                        .filter(check -> !check.name().equals(name))
                        .toList());
    }

    @Override
    public void close() {
        stop.run();
    }
}
