package io.reprise.broker.engine.vpn;

import static io.reprise.broker.engine.fixture.Consumers.receive;
import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.model.testing.Waits.SOON;

import io.reprise.broker.engine.commit.CommitCounters;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.deliver.BacklogRefs;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.fixture.ChildJvm;
import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.log.Effect;
import io.reprise.broker.engine.log.EntryCodec;
import io.reprise.broker.engine.store.Database;
import io.reprise.broker.engine.store.DatabaseOptions;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.it.process.InteractiveProcess;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.replay.ReplayFailure;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.spi.management.Events;
import io.reprise.broker.model.store.LogEntry;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.function.Predicate;

/**
 * A broker in a child process that publishes, replays to a queue and consumes it until the test kills it. Before
 * continuing, it appends each publish ({@code P id}), delivery ({@code R generation id count}) and acknowledgement
 * ({@code A generation id}) to a file. It prints a line after each acknowledgement and when it reaches its stop point.
 */
public final class ReplayingProcess implements AutoCloseable {
    public static final String QUEUE = "q";
    private static final String STOPPED = "stopped";
    private static final String ACKNOWLEDGED = "acknowledged";
    private static final int ACKS_PER_PUBLISH = 5;

    private final InteractiveProcess process;

    /** The commit at which the process stops, identified by the replay step that it records. */
    public enum Step {
        START(Effect.ReplayStarted.class::isInstance),
        FEED(Effect.ReplayFed.class::isInstance),
        JOIN(Effect.ReplayJoined.class::isInstance),
        END(effect -> effect instanceof Effect.ReplayEnded ended && ended.failure() == ReplayFailure.NONE),
        /** The process does not stop. */
        NONE(effect -> false);

        private final Predicate<Effect> matcher;

        Step(Predicate<Effect> matcher) {
            this.matcher = matcher;
        }

        boolean isIn(LogEntry entry) {
            return EntryCodec.decode(entry.head()).effects().stream().anyMatch(matcher);
        }

        /** Returns whether a replay in the given state reaches this step without a new start. */
        boolean isReachableFrom(ReplayState state) {
            return switch (this) {
                case START -> false;
                case FEED, JOIN -> state.holdsBack();
                case END, NONE -> state.isRunning();
            };
        }
    }

    private ReplayingProcess(InteractiveProcess process) {
        this.process = process;
    }

    /**
     * Starts the process.
     *
     * @param step the commit before or after which it stops
     * @param forceNewReplay whether it starts a replay even if one is running
     */
    public static ReplayingProcess start(
            String url, String user, String password, Path events, Step step, boolean after, boolean forceNewReplay)
            throws IOException {
        return new ReplayingProcess(ChildJvm.start(
                ReplayingProcess.class,
                url,
                user,
                password,
                events.toString(),
                step.name(),
                Boolean.toString(after),
                Boolean.toString(forceNewReplay)));
    }

    /**
     * Waits until the process has stopped at its step or has acknowledged the given number of messages. Returns true if
     * it stopped.
     */
    public boolean await(int acknowledged) throws IOException {
        for (int i = 0; i < acknowledged; i++) {
            String line = process.nextLine();
            if (STOPPED.equals(line)) {
                return true;
            }
            if (!ACKNOWLEDGED.equals(line)) {
                throw new IOException("The process said " + line);
            }
        }
        return false;
    }

    /** Kills the process. */
    @Override
    public void close() {
        process.close();
    }

    // ---- child process ----

    /**
     * Takes the URL, user, password, event file, step, whether to stop after the step, and whether to force a new
     * replay.
     */
    public static void main(String[] args) throws Exception {
        ScheduledExecutorService threads = Executors.newScheduledThreadPool(4);
        Database database = Database.connect(args[0], args[1], args[2], DatabaseOptions.defaults());
        Step step = Step.valueOf(args[4]);
        boolean after = Boolean.parseBoolean(args[5]);
        EngineSettings settings = TestSettings.defaults("child")
                .withCheckpointInterval(Duration.ofMillis(20))
                .withBackgroundTaskInterval(Duration.ofMillis(20))
                .build();
        Map<String, VpnSupervisor> vpns = new HashMap<>();
        FeatureHost features = new FeatureHost(name -> Objects.requireNonNull(vpns.get(name)));
        EngineBroker.startFeatures(features);
        VpnSupervisor life = new VpnSupervisor(
                "default",
                () -> blockingAtStep(database.openVpn("default", "child"), step, after),
                new OwnedVpn.EngineContext(
                        new EngineThreads(Thread::new, threads, threads), settings, InstantSource.system(), features),
                new CommitCounters(),
                new VpnEvents((nanos, operations, messages, bytes) -> {}, new Events(), "default", Runnable::run));
        vpns.put("default", life);
        life.openNow();
        AdministrationSpi administration = new EngineAdministration(
                life,
                name -> {
                    throw new BrokerException(ErrorCode.VPN_DOWN, name);
                },
                features);
        TestClient client = TestClient.of(features);
        ReplayState state =
                client.replay().status(MANAGEMENT, EndpointKind.QUEUE, QUEUE).state();
        FileOutputStream events = new FileOutputStream(args[3], true);
        Semaphore publishPermits = new Semaphore(ACKS_PER_PUBLISH);
        threads.execute(() -> publish(client, publishPermits, events));
        if (Boolean.parseBoolean(args[6]) || !step.isReachableFrom(state)) {
            client.replay()
                    .start(MANAGEMENT, EndpointKind.QUEUE, QUEUE, ReplayRequest.from(new ReplayStart.Beginning()));
        }
        try (ConsumerSession session =
                client.bind(new BindRequest(EndpointKind.QUEUE, QUEUE, "child")).openSession()) {
            for (int done = 1; true; done++) {
                consume(life.epoch().core(), client, Objects.requireNonNull(receive(session, SOON)), events);
                System.out.println(ACKNOWLEDGED);
                System.out.flush();
                publishPermits.release(done % ACKS_PER_PUBLISH == 0 ? 1 : 0);
            }
        }
    }

    /** Wraps a store so that its appends block forever at the step. */
    private static VpnStore blockingAtStep(VpnStore real, Step step, boolean after) {
        return (VpnStore) Proxy.newProxyInstance(
                VpnStore.class.getClassLoader(), new Class<?>[] {VpnStore.class}, (proxy, method, arguments) -> {
                    boolean stops = method.getName().equals("append") && step.isIn((LogEntry) arguments[0]);
                    if (stops && !after) {
                        stop();
                    }
                    try {
                        Object result = method.invoke(real, arguments);
                        if (stops) {
                            stop();
                        }
                        return result;
                    } catch (InvocationTargetException e) {
                        throw Objects.requireNonNull(e.getCause());
                    }
                });
    }

    private static void stop() throws InterruptedException {
        System.out.println(STOPPED);
        System.out.flush();
        new CountDownLatch(1).await();
    }

    private static void publish(TestClient client, Semaphore publishPermits, FileOutputStream events) {
        while (true) {
            publishPermits.acquireUninterruptibly();
            publish(client, events);
        }
    }

    public static void publish(TestClient client, FileOutputStream events) {
        long msgId = client.vpn()
                .commit(WorkUnit.publishing(TestVpn.message("t/1", "m")))
                .orThrow()
                .firstMsgId();
        write(events, "P " + msgId);
    }

    public static void consume(VpnCore core, TestClient client, Delivery delivery, FileOutputStream events) {
        int generation = BacklogRefs.of(core, delivery).generation();
        write(events, "R " + generation + " " + delivery.msgId() + " " + delivery.deliveryCount());
        client.vpn().commit(WorkUnit.acknowledging(delivery)).orThrow();
        write(events, "A " + generation + " " + delivery.msgId());
    }

    /** Writes the line with one system call, so that it survives a kill once the call has returned. */
    private static synchronized void write(FileOutputStream events, String line) {
        try {
            events.write((line + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
