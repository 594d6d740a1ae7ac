package io.reprise.broker.ra.fake;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Browse;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.delivery.StoredMessage;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.EndpointView;
import io.reprise.broker.model.management.MessageState;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.replay.ReplayRange;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.DeliveryAction;
import io.reprise.broker.model.spi.consumer.FlowDecorator;
import io.reprise.broker.model.vpn.Caller;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Reads the state of a real endpoint and records what its consumers do. Returning a message waits until the engine has stored
 * the return, so that the order of redelivery does not depend on timing. Thread-safe.
 */
public final class ObservedEndpoint {
    private final InMemoryBroker engine;
    private final AdministrationSpi administration;
    private final String vpn;
    private final EndpointKind kind;
    private final String name;
    private final ObservedReplays replays = new ObservedReplays();
    private final List<BindRequest> binds = new CopyOnWriteArrayList<>();
    private final Set<ConsumerSession> sessions = ConcurrentHashMap.newKeySet();
    private final AtomicInteger failures = new AtomicInteger();
    private final AtomicInteger releases = new AtomicInteger();
    private volatile Runnable afterPresent = () -> {};
    private volatile Runnable beforeSession = () -> {};

    ObservedEndpoint(InMemoryBroker engine, String vpn, EndpointKind kind, String name) {
        this.engine = engine;
        this.administration = engine.broker().administration(vpn);
        this.vpn = vpn;
        this.kind = kind;
        this.name = name;
    }

    public EndpointView view() {
        return administration.endpoint(kind, name).orElseThrow();
    }

    /** Changes one attribute, named as in the management API. */
    public void set(String attribute, Object value) {
        EndpointView before = view();
        administration.changeEndpoint(kind, name, before.settings().with(Map.of(attribute, value)), before.version());
    }

    /** Returns the messages that no consumer has taken, in order, each as {@code text:failed attempts}. */
    public List<String> waiting() {
        List<MessageView> waiting = messages(MessageState.FREE, MessageState.BUFFERED);
        Map<Long, String> texts = new HashMap<>();
        Browse browse = TestClient.of(engine.broker(), Caller.management(vpn)).browse(kind, name, "");
        for (StoredMessage stored = browse.next(); stored != null; stored = browse.next()) {
            texts.put(stored.msgId(), new String(stored.message().body(), StandardCharsets.UTF_8));
        }
        return waiting.stream()
                .map(message -> texts.get(message.msgId()) + ":" + message.deliveryCount())
                .toList();
    }

    /** Runs an action after the engine has recorded that the application gets a message, and before the caller gets it. */
    public void afterPresent(Runnable action) {
        afterPresent = action;
    }

    public void beforeSession(Runnable action) {
        beforeSession = action;
    }

    public int readyCount() {
        return waiting().size();
    }

    /** Counts the unsettled messages, including those held by a prepared branch. */
    public int inFlightCount() {
        return messages(MessageState.IN_FLIGHT, MessageState.IN_DOUBT).size();
    }

    public int failures() {
        return failures.get();
    }

    public int releases() {
        return releases.get();
    }

    public int openFlows() {
        return administration.endpointStatistics(kind, name).bindCount();
    }

    public int openSessions() {
        return sessions.size();
    }

    public List<BindRequest> binds() {
        return List.copyOf(binds);
    }

    public ObservedReplays replays() {
        return replays;
    }

    private List<MessageView> messages(MessageState... states) {
        engine.flush(vpn);
        return administration.messages(kind, name).after(0, 1_000).stream()
                .filter(message -> List.of(states).contains(message.state()))
                .toList();
    }

    /** Call this before settling, because a session on another node's VPN forgets a delivery once it is settled. */
    boolean has(Delivery delivery) {
        return sessions.stream().anyMatch(session -> session.find(delivery.token()) != null);
    }

    void recordFailure() {
        failures.incrementAndGet();
        engine.flush(vpn);
    }

    ConsumerFlow observe(BindRequest request, ConsumerFlow flow) {
        binds.add(request);
        return new FlowDecorator(flow) {
            @Override
            public ConsumerSession openSession() {
                beforeSession.run();
                ConsumerSession session = flow.openSession();
                sessions.add(session);
                return new RecordingSession(session).proxy();
            }

            @Override
            public Optional<ReplayRange> startReplay(String replayId, ReplayRequest replay) {
                return replays.start(flow, replayId, replay, openSessions());
            }
        };
    }

    final class RecordingSession extends Decorator<ConsumerSession> {
        RecordingSession(ConsumerSession target) {
            super(ConsumerSession.class, target);
        }

        public boolean present(Delivery taken) {
            boolean presented = target.present(taken);
            afterPresent.run();
            return presented;
        }

        public void apply(Delivery delivery, DeliveryAction action) {
            (action == DeliveryAction.FAIL ? failures : releases).incrementAndGet();
            target.apply(delivery, action);
            engine.flush(vpn);
        }

        public void close() {
            sessions.remove(target);
            target.close();
            engine.flush(vpn);
        }
    }
}
