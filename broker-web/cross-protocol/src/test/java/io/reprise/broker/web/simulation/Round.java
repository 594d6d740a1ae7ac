package io.reprise.broker.web.simulation;

import io.reprise.broker.engine.fixture.InMemoryCluster;
import io.reprise.broker.it.process.FaultyProxy;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.EndpointStatistics;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.testing.Seeds;
import io.reprise.broker.model.topic.TopicName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.awaitility.core.ConditionTimeoutException;

/** A few seconds of traffic, changes and faults on a new VPN, followed by a drain and the audit. */
final class Round {
    /** How long an outage, the drain or a client's last call may take. */
    static final Duration TIMEOUT = Duration.ofSeconds(Long.getLong("campaign.adapters.timeout", 120));

    private static final int STEPS = 50;
    private static final int SENDS_PER_STEP = 5;
    private static final int BACKLOG_MESSAGES = 30;

    final Journal journal = new Journal();
    final ClientLedger ledger = new ClientLedger(journal);
    final ExecutorService threads = Executors.newCachedThreadPool();
    final Vpn vpn;
    final boolean mayStopNodes;

    /** Where a client last began to receive with acknowledgements whose answers it must not miss. */
    volatile String automaticallyReadQueue = Vpn.QUEUES.get(0);

    private final long seed;
    private final Dice dice;
    private final Map<String, Long> totals;
    private final Operator operator;
    private final List<Client> clients = new ArrayList<>();
    private final List<CompletableFuture<Void>> running = new ArrayList<>();
    private final Semaphore sendPermits = new Semaphore(0);
    private final Phaser ticks = new Phaser(1);
    private volatile List<String> undrained = List.of();
    private volatile boolean waitsForBranches;
    private volatile boolean draining;
    private volatile boolean over;

    /** @param totals a thread-safe map that counts what the round did */
    Round(Nodes nodes, long seed, boolean mayStopNodes, Map<String, Long> totals) {
        this.mayStopNodes = mayStopNodes;
        this.seed = seed;
        this.totals = totals;
        dice = new Dice(new Random(seed)).split();
        vpn = new Vpn("r" + seed, nodes, dice.split());
        operator = new Operator(this, dice.split());
    }

    /** Returns the report of a failed round. */
    Optional<String> run() throws IOException {
        try (journal) {
            setUp();
            runTraffic();
            journal.note("operator", "starts the audit");
            new Audit(this, operator).run();
            journal.note("operator", "deletes the VPN");
            vpn.delete();
            count("rounds");

        } catch (Exception | AssertionError e) {
            journal.violation("The round did not finish", e);
            journal.noteThreads();
        } finally {
            draining = true;
            over = true;
            stopClients();
            for (FaultyProxy proxy :
                    clients.stream().flatMap(client -> client.proxy().stream()).toList()) {
                proxy.close();
            }
        }
        return journal.report(
                "the round -D" + Seeds.PROPERTY + "=" + seed + " on " + vpn.nodes.size + " node(s)",
                Path.of("target", "adapter-simulation", seed + "-" + vpn.nodes.size + ".log"));
    }

    /** Clients still run if the round did not finish. They should end before their proxies give up their ports. */
    private void stopClients() {
        CompletableFuture.allOf(running.toArray(CompletableFuture<?>[]::new))
                .exceptionally(reported -> null)
                .completeOnTimeout(null, 10, TimeUnit.SECONDS)
                .join();
        threads.shutdownNow();
    }

    private void setUp() throws Exception {
        vpn.create();
        operator.configuration.create();
        for (int i = 1; i <= 2; i++) {
            add(JmsLibrary.IN_PROCESS, "local" + i);
            add(JmsLibrary.ARTEMIS, "core" + i);
            add(JmsLibrary.QPID, "amqp" + i);
            add(new MqttClient(3 + i, "mqtt" + i, this, dice.split()));
        }
        add(new JmsClient(JmsLibrary.ARTEMIS, List.of(JmsSession.Mode.AUTO), "core3", this, dice.split()));
        add(new HttpClient("http1", this, dice.split()));
        undrained = operator.configuration.endpoints();
    }

    private void add(JmsLibrary library, String name) throws Exception {
        add(new JmsClient(library, JmsSession.Mode.of(library), name, this, dice.split()));
    }

    private void add(Client client) throws Exception {
        clients.add(client);
        client.subscribe();
        client.subscription = operator.configuration.adoptNewEndpoint().orElse("");
    }

    private void runTraffic() throws Exception {
        clients.forEach(client -> running.add(CompletableFuture.runAsync(client::run, threads)));
        Future<?> faults = threads.submit(new Faults(this, clients, dice.split()));
        for (int step = 0; step < STEPS; step++) {
            sendPermits.release(SENDS_PER_STEP);
            tick();
            operator.step();
            dice.pause(sendPermits.availablePermits() > 4 * SENDS_PER_STEP ? 100 : 40);
        }
        journal.note("operator", "starts the drain");
        draining = true;
        faults.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        operator.configuration.reset();
        drain();
        over = true;
        tick();
        for (Future<?> client : running) {
            client.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        }
    }

    private void drain() {
        try {
            InMemoryCluster.soon()
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(60))
                    .until(() -> {
                        waitsForBranches = !vpn.call(administration ->
                                        administration.transactions().list())
                                .isEmpty();
                        undrained = operator.configuration.endpoints().stream()
                                .filter(this::hasMessages)
                                .toList();
                        tick();
                        return undrained.isEmpty() && !waitsForBranches;
                    });
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    "The clients cannot drain "
                            + undrained.stream().map(this::describe).toList() + " with the branches "
                            + vpn.call(administration ->
                                    administration.transactions().list()),
                    e);
        }
    }

    private boolean hasMessages(String endpoint) {
        EndpointStatistics statistics = vpn.statistics(endpoint);
        if (statistics.delayedMsgCount() > 0) {
            vpn.run(administration ->
                    administration.messages(Vpn.kind(endpoint), endpoint).releaseDelayed());
        }
        return statistics.spooledMsgCount() > 0
                || vpn.replayStatus(endpoint).state().isRunning();
    }

    private String describe(String endpoint) {
        EndpointKind kind = Vpn.kind(endpoint);
        return endpoint + ": "
                + vpn.call(administration -> List.of(
                        vpn.statistics(endpoint),
                        vpn.replayStatus(endpoint),
                        administration.flows(kind, endpoint),
                        administration.messages(kind, endpoint).after(0, 3)));
    }

    /** Publishes a batch through the Java API, which is faster than the consumers. */
    void publishBacklog(Dice choices, String topic) {
        Unit unit = new Unit("api");
        WorkUnit work = new WorkUnit();
        for (int i = 0; i < BACKLOG_MESSAGES; i++) {
            SentMessage sent = ledger.newMessage(unit, topic, choices.pick(10, 100), 4, 0);
            work.publish(Message.to(TopicName.of(topic))
                    .correlationId(sent.key())
                    .property("k", sent.k())
                    .text(sent.body())
                    .build());
        }
        unit.submitted();
        try {
            vpn.broker().vpn(vpn.name).commit(work).orThrow();
            unit.confirmed();
        } catch (BrokerException e) {
            journal.note("api", "failed: " + e);
            if (e.code() != ErrorCode.OUTCOME_UNKNOWN) {
                unit.refused();
            }
        }
    }

    /** Wakes the idle clients. */
    synchronized void tick() {
        ticks.arrive();
    }

    void awaitTick() {
        try {
            ticks.awaitAdvanceInterruptibly(ticks.getPhase(), over ? 0 : 300, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            // The operator waits for the broker, which may in turn wait for a client.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    boolean maySend() {
        return !draining && sendPermits.tryAcquire();
    }

    boolean needsConsumer(String endpoint) {
        return !over && undrained.contains(endpoint);
    }

    boolean waitsForBranches() {
        return waitsForBranches;
    }

    boolean isDraining() {
        return draining;
    }

    boolean isOver() {
        return over;
    }

    void count(String what) {
        totals.merge(what, 1L, Long::sum);
    }
}
