package io.reprise.broker.it.bench;

import io.reprise.broker.engine.configuration.Configuration;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.store.Database;
import io.reprise.broker.engine.store.DatabaseOptions;
import io.reprise.broker.engine.vpn.EngineBroker;
import io.reprise.broker.engine.vpn.EngineThreads;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.consumer.SynchronousReceiver;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import java.io.PrintStream;
import java.nio.file.Files;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * Measures the engine through its SPI in a plain JVM, without a server, client library or transaction manager. Use it
 * for profiling. It also prints the CPU time per message, which depends little on other load on the machine.
 */
public final class EngineBenchmark {
    private static final int BODY_BYTES = 1024;
    private static final String QUEUE = "bench";
    private static final Duration RECEIVE_TIMEOUT = Duration.ofSeconds(1);

    private final PrintStream out = System.out;
    private final BenchOptions options;
    private final BrokerSpi broker;
    private final VpnSpi vpn;
    private final LongAdder published = new LongAdder();

    private EngineBenchmark(BenchOptions options, BrokerSpi broker) {
        this.options = options;
        this.broker = broker;
        this.vpn = broker.vpn(Broker.DEFAULT_VPN);
    }

    public static void main(String[] arguments) throws Exception {
        if (Networked.needsRestart()) {
            Networked.restart(EngineBenchmark.class, Files.createTempDirectory("reprise-delays"));
            return;
        }
        BenchOptions options = BenchOptions.fromSystem();
        EmbeddedMariaDb database =
                EmbeddedMariaDb.start(options.database(Files.createTempDirectory("reprise-engine-bench")));
        ScheduledExecutorService threads = Executors.newScheduledThreadPool(8);
        try (database) {
            EngineBroker broker = EngineBroker.open(
                    () -> Database.connect(
                            database.jdbcUrl(), database.user(), database.password(), DatabaseOptions.defaults()),
                    new EngineThreads(Thread::new, threads, threads),
                    EngineSettings.from(Configuration.read(System.getProperties()), "bench"),
                    InstantSource.system());
            try {
                EngineBenchmark benchmark = new EngineBenchmark(options, broker);
                benchmark.run();
                if (options.rows().contains("erase")) {
                    benchmark.erase(new ErasureBenchmark(broker));
                }
            } finally {
                broker.close(Duration.ofSeconds(5));
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private void run() throws Exception {
        broker.administration(Broker.DEFAULT_VPN)
                .createEndpoint(
                        EndpointKind.QUEUE, QUEUE, EndpointSettings.clientCreated(EndpointKind.QUEUE), List.of());
        for (int round = 0; round < options.rounds(); round++) {
            for (int threads : new int[] {1, 4, 16, 64}) {
                publish("publish-" + threads, threads, 1);
            }
            publish("batch-1", 1, 100);
            publish("batch-4", 4, 100);
            deliver("mdb-15", 20, 15);
            keepMessageHistory(10);
            deliver("mdb-15-history", 20, 15);
            keepMessageHistory(0);
            deliver("mdb-45", 60, 45);
        }
    }

    private void publish(String row, int threads, int messages) throws Exception {
        if (!options.selects(row)) {
            return;
        }
        Load load = new Load(threads, Window.after(options.warmUp(), options.window()));
        measure(row, load, () -> publish(messages));
        broker.administration(Broker.DEFAULT_VPN).purge(EndpointKind.QUEUE, QUEUE);
    }

    private void keepMessageHistory(long quotaMb) {
        broker.administration(Broker.DEFAULT_VPN)
                .changeVpn(VpnSettings.DEFAULTS.with(VpnAttributes.MAX_MSG_HISTORY_USAGE, quotaMb), -1);
    }

    private int publish(int messages) {
        WorkUnit unit = new WorkUnit();
        for (int i = 0; i < messages; i++) {
            unit.publish(Message.to(TopicName.queueTopic(QUEUE))
                    .bytes(new byte[BODY_BYTES])
                    .build());
        }
        vpn.commit(unit).orThrow();
        published.add(messages);
        return messages;
    }

    /**
     * Measures the receive rate. As in the server benchmark, senders may run only a limited distance ahead of the
     * sessions.
     */
    private void deliver(String row, int senders, int sessions) throws Exception {
        if (!options.selects(row)) {
            return;
        }
        ReceiveCounter received = new ReceiveCounter();
        List<Thread> receivers = new ArrayList<>();
        try (ConsumerFlow flow = broker.redelivery()
                .bindFlow(Caller.management(Broker.DEFAULT_VPN), new BindRequest(EndpointKind.QUEUE, QUEUE, "bench"))) {
            for (int i = 0; i < sessions; i++) {
                ConsumerSession session = flow.openSession();
                Thread thread = new Thread(() -> receive(session, received), "receiver-" + i);
                thread.start();
                receivers.add(thread);
            }
            Load load = new Load(senders, Window.after(options.warmUp(), options.window()));
            received.begin(load.window(), options.ahead());
            measure(row, load, () -> {
                received.beforeSend();
                return publish(1);
            });
            out.printf("%-12s %9.0f/s received%n", row, received.perSecond());
        }
        for (Thread receiver : receivers) {
            receiver.join();
        }
        broker.administration(Broker.DEFAULT_VPN).purge(EndpointKind.QUEUE, QUEUE);
    }

    /** Runs the traffic of {@code mdb-15} without a break, for as long as the erasures take. */
    private void erase(ErasureBenchmark erasure) throws Exception {
        erasure.fillLog();
        erasure.eraseIdle();
        ReceiveCounter received = new ReceiveCounter();
        received.begin(Window.after(Duration.ZERO, Duration.ofDays(1)), options.ahead());
        ExecutorService clients = Executors.newCachedThreadPool();
        try (ConsumerFlow flow = broker.redelivery()
                .bindFlow(Caller.management(Broker.DEFAULT_VPN), new BindRequest(EndpointKind.QUEUE, QUEUE, "bench"))) {
            Stream.generate(flow::openSession)
                    .limit(15)
                    .forEach(session -> clients.execute(() -> {
                        while (!clients.isShutdown()) {
                            receive(session, received);
                        }
                    }));
            Callable<Boolean> sender = () -> {
                while (!clients.isShutdown()) {
                    received.beforeSend();
                    publish(1);
                }
                return true;
            };
            List<Future<Boolean>> senders =
                    Stream.generate(() -> clients.submit(sender)).limit(20).toList();
            erasure.eraseBeside(received, options);
            clients.shutdown();
            for (Future<Boolean> each : senders) {
                each.get();
            }
        } finally {
            clients.shutdownNow();
        }
    }

    private void receive(ConsumerSession session, ReceiveCounter received) {
        Delivery delivery = new SynchronousReceiver(session).receive(RECEIVE_TIMEOUT);
        while (delivery != null) {
            vpn.commit(WorkUnit.acknowledging(delivery)).orThrow();
            received.add();
            delivery = new SynchronousReceiver(session).receive(RECEIVE_TIMEOUT);
        }
    }

    private void measure(String row, Load load, Load.Step step) throws Exception {
        CpuTime before = CpuTime.now();
        long publishedBefore = published.sum();
        LoadResult measured = load.run(Thread::new, () -> step);
        String cpu = CpuTime.now().since(before).perMessage(published.sum() - publishedBefore);
        out.printf(
                "%-12s %9.0f/s   p50 %8.0f µs   p99 %8.0f µs   %s%n",
                row, measured.perSecond(), measured.p50Micros(), measured.p99Micros(), cpu);
    }
}
