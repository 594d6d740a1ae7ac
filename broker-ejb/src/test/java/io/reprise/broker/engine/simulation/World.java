package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.log.MessageSlot;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Replay;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The broker under test, its clients, and the ledger of its expected state. Used only by the simulation's thread. */
final class World implements AutoCloseable {
    static final String USER = "client";
    static final String REPLAY_LOG = "log";
    static final int REPLAY_LOG_BYTES = 2_000_000;
    static final ClientIdentity IDENTITY = new ClientIdentity(USER, "10.1.2.3", false);
    static final ClientIdentity OTHER_IDENTITY = new ClientIdentity("other", "10.1.2.4", false);

    private static final int MAX_ROUNDS = 500;

    final SimulatedThreads threads = new SimulatedThreads();
    final Ledger ledger = new Ledger(threads.clock());
    final Map<Integer, Client> clients = new TreeMap<>();
    final Map<Integer, Transaction> branches = new TreeMap<>();
    final Map<Integer, Subscriber> subscribers = new TreeMap<>();
    final Map<Integer, TemporaryDestination> temporaries = new TreeMap<>();
    final List<TemporaryDestination> endedTemporaries = new ArrayList<>();
    final Map<Integer, LockSteps.Held> locks = new TreeMap<>();
    final Deployment deployment;

    /** Used only by audited traces, whose ledger holds just the configuration. */
    final Audit audit = new Audit(ledger);

    /** Used only by traces of outages, instead of the ledger. */
    Optional<OutageLedger> outage = Optional.empty();

    /** Checks the invariants in the middle of a step, whose remainder then counts as the next step. */
    Runnable checkWithinStep = () -> {};

    World(Trace.Mode mode) {
        UnaryOperator<TestSettings> settings = defaults -> Deployment.settings(defaults)
                .withBacklogMemoryBytes(mode.hasNeighbours() ? NeighbourSteps.BACKLOG_MEMORY_BYTES : 0);
        deployment = mode.clustered() ? new ThreeNodes(threads, settings) : new SingleServer(threads, settings);
        AdministrationSpi vpn = administration();
        ReplaySteps.createLog(vpn);
        createEndpoint(EndpointKind.QUEUE, Ledger.PARK, Map.of("deadMsgQueue", ""), List.of());
        createEndpoint(EndpointKind.QUEUE, Ledger.DEAD, Map.of("deadMsgQueue", Ledger.PARK), List.of());
        AccessSteps.createUser(vpn);
    }

    void createEndpoint(EndpointKind kind, String name, Map<String, ?> attributes, List<TopicFilter> filters) {
        EndpointSettings settings = EndpointSettings.clientCreated(kind)
                .with(Map.of("permission", "consume", "maxBindCount", 10, "deadMsgQueue", Ledger.DEAD))
                // The invariants on order are strictest without these, so steps turn them on.
                .with(Map.of("groupOrderEnabled", false, "redeliveryDelayOrderEnabled", false))
                .with(attributes);
        createEndpoint(name, settings, filters);
    }

    void createEndpoint(String name, EndpointSettings settings, List<TopicFilter> filters) {
        administration().createEndpoint(settings.kind(), name, settings, filters);
        ledger.add(new EndpointLedger(ledger, name, settings, filters));
    }

    /** Node 0 is the owner at first, and reaches it over a link after a handover. */
    AdministrationSpi administration() {
        return deployment.broker(0).administration(Broker.DEFAULT_VPN);
    }

    /** Reads the broker's state without adding traffic to the links. */
    AdministrationSpi monitor() {
        return deployment.owner().administration(Broker.DEFAULT_VPN);
    }

    /** @param restricted whether the access rules of {@link #USER} apply */
    TestClient connect(int node, boolean restricted) {
        return TestClient.of(
                deployment.broker(node),
                restricted ? Caller.client(Broker.DEFAULT_VPN, IDENTITY) : TestClient.MANAGEMENT);
    }

    Replay replay() {
        return deployment.broker(0).replay();
    }

    /** Returns an upper bound on the space that prepared transactions have reserved in the replay log. */
    long preparedBytes() {
        return branches.values().stream().mapToLong(Transaction::sizeBytes).sum();
    }

    void onClient(int slot, Consumer<Client> action) {
        Optional.ofNullable(clients.get(slot)).ifPresent(action);
    }

    /** Lets the clients receive until neither they nor the engine have anything left to do. */
    void runUntilIdle() {
        awaitEngine();
        boolean changed = !clients.isEmpty();
        for (int round = 0; changed; round++) {
            Violation.check(round < MAX_ROUNDS, "never idle", "consumers and broker keep waking each other");
            long commitNo = lastCommitNo();
            changed = false;
            for (Client client : clients.values()) {
                if (client.run()) {
                    changed = true;
                    awaitEngine();
                }
            }
            // A poll that finds nothing may still have dead-lettered a message.
            awaitEngine();
            changed |= commitNo != lastCommitNo() || clients.values().stream().anyMatch(Client::hasTasks);
        }
    }

    void awaitEngine() {
        long before;
        do {
            before = threads.submitted() + lastCommitNo();
            threads.awaitTasks();
            deployment.awaitNetwork();
            deployment.owner().vpn(Broker.DEFAULT_VPN).preparedBranches();
        } while (before != threads.submitted() + lastCommitNo());
    }

    long lastCommitNo() {
        return deployment.store().lastCommitNo();
    }

    /** Returns the messages of later entries, for the cases in which the broker does not tell the sender their ids. */
    Stream<MessageSlot> storedAfter(long commitNo) {
        return deployment.store().log().stream()
                .filter(entry -> entry.commitNo() > commitNo)
                .flatMap(entry -> EntryCodec.decode(entry.head()).messages().stream());
    }

    @Override
    public void close() {
        deployment.close();
        threads.close();
    }
}
