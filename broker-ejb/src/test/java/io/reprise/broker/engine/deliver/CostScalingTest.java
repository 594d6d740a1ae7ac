package io.reprise.broker.engine.deliver;

import static io.reprise.broker.engine.fixture.ScalingBroker.report;
import static io.reprise.broker.engine.fixture.ScalingBroker.toQueue;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.ScalingBroker;
import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.vpn.TestVpn;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.Prefetch;
import io.reprise.broker.model.endpoint.RedeliveryOverride;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.consumer.ConsumerSession;
import io.reprise.broker.model.topic.TopicName;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * At ten times the size, the cost per endpoint or message may at most double. CPU time is that of all Java threads, which
 * leaves out the database, the JIT compiler and the garbage collector.
 */
@Tag("bench")
@ParameterizedClass
@EnumSource(ScalingBroker.Data.class)
class CostScalingTest {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
    private static final int SAMPLES = 3;
    private static final int IDLE_SECONDS = 3;
    private static final int SELECTED_MESSAGES = 10_000;
    private static final int BODY_BYTES = 1_500;

    private final ScalingBroker broker;
    private final ExecutorService consumerThreads = Executors.newFixedThreadPool(100);

    CostScalingTest(ScalingBroker.Data data) {
        broker = new ScalingBroker(data);
    }

    @AfterEach
    void close() {
        consumerThreads.shutdownNow();
        broker.close();
    }

    @Test
    void idleDurableSubscriptionsWithAnExpiringMessage() throws Exception {
        subscribe(0, 500);
        double few = report("500 idle subscriptions, us of CPU per second", median(this::idleMicrosPerSecond));
        subscribe(500, 5_000);
        double many = report("5000 idle subscriptions, us of CPU per second", median(this::idleMicrosPerSecond));

        assertThat(many / 5_000).isLessThanOrEqualTo(2 * few / 500);
    }

    private void subscribe(int from, int to) {
        EndpointKind kind = EndpointKind.TOPIC_ENDPOINT;
        for (int i = from; i < to; i++) {
            broker.engine()
                    .administration
                    .createEndpoint(kind, "s" + i, EndpointSettings.standard(kind), TestVpn.filters("t/" + i));
        }
        broker.publish(
                to - from,
                100,
                i -> Message.to(TopicName.of("t/" + (from + i)))
                        .ttlMillis(Duration.ofDays(1).toMillis())
                        .text("x")
                        .build());
        assertThat(broker.engine()
                        .administration
                        .endpointStatistics(kind, "s" + (to - 1))
                        .spooledMsgCount())
                .isOne();
    }

    private double idleMicrosPerSecond() throws InterruptedException {
        Map<Long, Long> before = cpuNanosByThread();
        Thread.sleep(IDLE_SECONDS * 1_000L);
        return cpuMicrosSince(before) / IDLE_SECONDS;
    }

    @ParameterizedTest
    @ValueSource(strings = {"backlog", "waiting"})
    void consumersWithASelectorEach(String state) throws Exception {
        boolean backlog = state.equals("backlog");
        broker.engine().createQueue("q", EndpointSettings.standard(EndpointKind.QUEUE));
        // Warms up both sizes.
        selectorMicrosPerMessage(100, backlog);
        selectorMicrosPerMessage(10, backlog);

        double few = median(() -> selectorMicrosPerMessage(10, backlog));
        double many = median(() -> selectorMicrosPerMessage(100, backlog));

        report("10 selectors, " + state + ", us of CPU per message", few);
        report("100 selectors, " + state + ", us of CPU per message", many);
        assertThat(many).isLessThanOrEqualTo(2 * few);
    }

    /** Waiting consumers get single messages, whose publishing is part of the measurement. */
    private double selectorMicrosPerMessage(int consumers, boolean backlog) throws Exception {
        int messages = backlog ? SELECTED_MESSAGES : SELECTED_MESSAGES / 5;
        if (backlog) {
            publishToTenants(messages, 100, consumers);
        }
        List<ConsumerFlow> flows =
                IntStream.range(0, consumers).mapToObj(this::bindTenant).toList();

        Map<Long, Long> before = cpuNanosByThread();
        List<Future<?>> running = new ArrayList<>();
        flows.forEach(flow -> running.add(consumerThreads.submit(() -> consume(flow, messages / consumers))));
        if (!backlog) {
            publishToTenants(messages, 1, consumers);
        }
        for (Future<?> consumer : running) {
            consumer.get();
        }
        double micros = cpuMicrosSince(before);

        flows.forEach(ConsumerFlow::close);
        return micros / messages;
    }

    private void publishToTenants(int messages, int perTransaction, int tenants) {
        broker.publish(
                messages,
                perTransaction,
                i -> toQueue("q", 100).property("tenant", "t" + i % tenants).build());
    }

    private ConsumerFlow bindTenant(int tenant) {
        String selector = "tenant = 't" + tenant + "'";
        return broker.engine()
                .bind(new BindRequest(
                        EndpointKind.QUEUE, "q", "test", selector, Prefetch.INHERIT, RedeliveryOverride.NONE));
    }

    /** Acknowledges in batches, so that the commits do not hide the cost of selecting. */
    private void consume(ConsumerFlow flow, int messages) {
        ConsumerSession session = flow.openSession();
        for (int first = 0; first < messages; first += 20) {
            WorkUnit unit = new WorkUnit();
            for (int i = 0; i < 20; i++) {
                unit.acknowledge(TestVpn.next(session));
            }
            broker.engine().vpn.commit(unit).orThrow();
        }
    }

    @Test
    void aPriorityBacklogBeyondTheCache() throws SQLException {
        // Compaction would add its own reads, depending on how long the drain takes.
        broker.configure(TestSettings.defaults("scaling")
                .withCacheBytes(1 << 20)
                .withBackgroundTaskInterval(Duration.ofHours(1)));
        broker.engine().createQueue("q", EndpointSettings.standard(EndpointKind.QUEUE));
        drainPriorityBacklog(4_000); // warm-up

        DrainCost few = drainPriorityBacklog(4_000);
        DrainCost many = drainPriorityBacklog(40_000);

        assertThat(many.bytesRead()).isLessThanOrEqualTo(2 * few.bytesRead()).isLessThan(2 * BODY_BYTES);
        assertThat(many.cpuMicros()).isLessThanOrEqualTo(2 * few.cpuMicros());
    }

    /** The cost per message. */
    private record DrainCost(double bytesRead, double cpuMicros) {}

    private DrainCost drainPriorityBacklog(int messages) throws SQLException {
        broker.publish(
                messages, 20, i -> toQueue("q", BODY_BYTES).priority(i % 10).build());
        long bytesBefore = bytesSentByDatabase();
        Map<Long, Long> before = cpuNanosByThread();

        broker.drain("q", messages, 100);

        double micros = cpuMicrosSince(before);
        double bytes = bytesSentByDatabase() - bytesBefore;
        String label = "priority backlog of " + messages;
        return new DrainCost(
                report(label + ", bytes read per message", bytes / messages),
                report(label + ", us of CPU per message", micros / messages));
    }

    private long bytesSentByDatabase() throws SQLException {
        return broker.query(
                "SELECT variable_value FROM information_schema.global_status WHERE variable_name = 'BYTES_SENT'");
    }

    private static double median(Callable<Double> measurement) throws Exception {
        double[] samples = new double[SAMPLES];
        for (int i = 0; i < SAMPLES; i++) {
            samples[i] = measurement.call();
        }
        Arrays.sort(samples);
        return samples[SAMPLES / 2];
    }

    private static Map<Long, Long> cpuNanosByThread() {
        Map<Long, Long> nanos = new HashMap<>();
        for (long thread : THREADS.getAllThreadIds()) {
            nanos.put(thread, THREADS.getThreadCpuTime(thread));
        }
        return nanos;
    }

    private static double cpuMicrosSince(Map<Long, Long> before) {
        return cpuNanosByThread().entrySet().stream()
                        .mapToLong(thread -> Math.max(0, thread.getValue() - before.getOrDefault(thread.getKey(), 0L)))
                        .sum()
                / 1e3;
    }
}
