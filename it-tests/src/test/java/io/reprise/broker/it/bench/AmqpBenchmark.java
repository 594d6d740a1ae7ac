package io.reprise.broker.it.bench;

import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.it.process.FreePort;
import io.reprise.broker.it.server.ApplicationUser;
import io.reprise.broker.it.server.ServerConfiguration;
import io.reprise.broker.it.server.ServerManagement;
import io.reprise.broker.it.server.ServerSettings;
import io.reprise.broker.it.server.WildFlyServer;
import io.reprise.broker.it.suite.BrokerEar;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.wire.Listeners;
import io.reprise.broker.model.spi.wire.Protocol;
import jakarta.jms.ConnectionFactory;
import jakarta.jms.JMSContext;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import org.apache.qpid.jms.JmsConnectionFactory;
import org.jboss.as.controller.client.helpers.Operations;
import org.jboss.dmr.ModelNode;

/**
 * Measures durable publish-to-consume throughput with stock Qpid JMS, against Reprise and a non-paging Artemis in one
 * server. Also measures idle connections.
 */
final class AmqpBenchmark {
    private static final String IDLE_ROW = "idle-connections";
    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final ApplicationUser USER =
            ApplicationUser.withGeneratedPassword("bench", "reprise-admin", "guest");

    /** Artemis's address for the queue; Reprise's queue gets the same name. */
    private static final String QUEUE = "jms.queue." + BenchRow.UNPAGED_QUEUE;

    private static final List<Row> ROWS = List.of(
            new Row("amqp-1", 1, 1, ""),
            new Row("amqp-16", 16, 1, ""),
            new Row("amqp-batch", 1, 100, ""),
            new Row("amqp-async", 1, 1, "?jms.forceAsyncSend=true"));

    private record Row(String name, int senders, int messagesPerCommit, String uriOptions) {}

    private AmqpBenchmark() {}

    static void run(BenchOptions options, Path folder, Report report) throws Exception {
        List<Row> rows =
                ROWS.stream().filter(row -> options.selects(row.name())).toList();
        if (rows.isEmpty() && !options.selects(IDLE_ROW)) {
            return;
        }
        try (EmbeddedMariaDb database =
                        EmbeddedMariaDb.start(options.database(Files.createTempDirectory("reprise-bench")));
                WildFlyServer server = WildFlyServer.create(settings(folder, database))) {
            server.start();
            URI artemis = openArtemis(server.management());
            server.stop();
            server.start();
            server.management().deploy(BrokerEar.file());
            RepriseClient client = new RepriseClient(server.httpUri(), USER.name(), USER.password());
            client.awaitReady(LIMIT);
            client.createQueue(QUEUE, Map.of());
            System.out.println("Artemis journal: " + ArtemisSetup.journal(Files.readAllLines(server.log())));
            if (options.selects(IDLE_ROW)) {
                for (Protocol protocol : Protocol.values()) {
                    new IdleConnections(server.pid(), client.awaitListener(protocol.slug(), LIMIT), USER)
                            .measure(report);
                }
            }
            compare(
                    rows,
                    Map.of(Peer.REPRISE, client.awaitListener("amqp", LIMIT), Peer.ARTEMIS, artemis),
                    options,
                    report);
        }
    }

    private static ServerSettings settings(Path folder, EmbeddedMariaDb database) {
        return ServerSettings.in(folder.resolve("amqp-server"))
                .withConfiguration(ServerConfiguration.reprise().withArtemis())
                .withDatabase(database)
                .withJavaOptions(BenchOptions.serverJavaOptions())
                .withProperties(BenchOptions.engineProperties())
                .withProperties(Listeners.onFreePort("amqp"))
                .withProperties(Listeners.onFreePort("mqtt"))
                .withProperty("reprise.wire.maxConnections", "20000")
                .withProperty("reprise.wire.idleTimeout", "600000")
                .withUser(USER);
    }

    private static URI openArtemis(ServerManagement management) {
        int port = FreePort.any();
        ModelNode binding = Operations.createAddOperation(
                Operations.createAddress("socket-binding-group", "standard-sockets", "socket-binding", "amqp"));
        binding.get("port").set(port);
        management.call(binding);
        ModelNode acceptor = Operations.createAddOperation(Operations.createAddress(
                "subsystem", "messaging-activemq", "server", "default", "remote-acceptor", "amqp"));
        acceptor.get("socket-binding").set("amqp");
        acceptor.get("params", "protocols").set("AMQP");
        management.call(acceptor);
        new ArtemisSetup(management).run();
        return URI.create("amqp://127.0.0.1:" + port);
    }

    /** The brokers take turns going first. */
    private static void compare(List<Row> rows, Map<Peer, URI> brokers, BenchOptions options, Report report)
            throws Exception {
        List<Peer> turns = new ArrayList<>(options.peers());
        for (int round = options.firstRound(); round <= options.rounds(); round++) {
            for (Row row : rows) {
                for (Peer peer : turns) {
                    Sample sample = measure(
                            new JmsConnectionFactory(
                                    USER.name(), USER.password(), brokers.get(peer) + row.uriOptions()),
                            row,
                            options);
                    sample.print(round, row.name(), peer.label());
                    if (round > 0) {
                        report.addRate(row.name(), "Qpid JMS, publish to consume", peer == Peer.REPRISE, sample);
                    }
                }
            }
            Collections.reverse(turns);
        }
    }

    /** Returns the rate at which one auto-acknowledging listener receives, and leaves the queue empty. */
    private static Sample measure(ConnectionFactory factory, Row row, BenchOptions options) throws Exception {
        Semaphore sendPermits = new Semaphore(options.ahead());
        LongAdder received = new LongAdder();
        try (JMSContext context = factory.createContext()) {
            Window window = Window.after(options.warmUp(), options.window());
            CompletableFuture<CpuTime> cpu = CpuTime.during(window);
            context.createConsumer(context.createQueue(QUEUE)).setMessageListener(message -> {
                if (window.contains(System.nanoTime())) {
                    received.increment();
                }
                sendPermits.release();
            });
            List<Sender> senders = new CopyOnWriteArrayList<>();
            LoadResult sent = new Load(row.senders(), window).run(Thread::new, () -> {
                Sender sender = new Sender(factory, QUEUE, row.messagesPerCommit(), Sender.BODY_BYTES);
                senders.add(sender);
                return () -> {
                    acquire(sendPermits, row.messagesPerCommit());
                    return sender.run();
                };
            });
            acquire(sendPermits, options.ahead());
            for (Sender sender : senders) {
                sender.close();
            }
            return new Sample(sent.withPerSecond(window.perSecond(received.sum())), cpu.get());
        }
    }

    private static void acquire(Semaphore sendPermits, int messages) throws InterruptedException {
        if (!sendPermits.tryAcquire(messages, LIMIT.toSeconds(), TimeUnit.SECONDS)) {
            throw new IllegalStateException("Sent messages did not reach the consumer");
        }
    }
}
