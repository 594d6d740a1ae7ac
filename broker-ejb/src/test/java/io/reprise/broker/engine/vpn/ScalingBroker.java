package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.it.database.EmbeddedMariaDb;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageBuilder;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Broker;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** An engine on its own MariaDB, with the launcher's settings, and the workloads that scaling tests share. */
final class ScalingBroker implements AutoCloseable {
    private final EmbeddedMariaDb database = EmbeddedMariaDb.startTemporary();
    private EngineSettings settings = EngineSettings.defaults("scaling");
    private @Nullable TestBroker engine = open();

    private TestBroker open() {
        return TestBroker.on(database.jdbcUrl(), database.user(), database.password(), settings);
    }

    TestBroker engine() {
        return Objects.requireNonNull(engine);
    }

    VpnCore core() {
        return Objects.requireNonNull(EngineInternals.core(engine().broker, Broker.DEFAULT_VPN));
    }

    void configure(TestSettings changed) {
        settings = changed.build();
        reopen();
    }

    /** Restarts the engine, which empties its caches. Returns the seconds that the start took. */
    double reopen() {
        engine().broker.close(Duration.ofSeconds(10));
        engine().close();
        engine = null; // a restarted server would not have the old state on its heap
        System.gc();
        return seconds(() -> {
            engine = open();
            core().atBoundary(state -> true);
        });
    }

    static MessageBuilder toQueue(String queue, int bodyBytes) {
        return Message.to(TopicName.of(TopicName.QUEUE_PREFIX + queue)).bytes(new byte[bodyBytes]);
    }

    void publish(int count, int perTransaction, IntFunction<Message> messages) {
        for (int first = 0; first < count; first += perTransaction) {
            WorkUnit unit = new WorkUnit();
            for (int i = first; i < first + perTransaction; i++) {
                unit.publish(messages.apply(i));
            }
            engine().vpn.commit(unit).orThrow();
        }
    }

    /** Returns the microseconds per message. */
    double drain(String queue, int count, int perTransaction) {
        try (Flow flow = engine().vpn.bind(new BindRequest(EndpointKind.QUEUE, queue, "scaling"))) {
            DeliverySession session = flow.openSession();
            return 1e6
                    / count
                    * seconds(() -> {
                        for (int first = 0; first < count; first += perTransaction) {
                            WorkUnit unit = new WorkUnit();
                            for (int i = 0; i < perTransaction; i++) {
                                unit.acknowledge(TestVpn.next(session));
                            }
                            engine().vpn.commit(unit).orThrow();
                        }
                    });
        }
    }

    long query(String sql) throws SQLException {
        try (Connection connection = database.connect();
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getLong(1);
        }
    }

    long logFileBytes() throws IOException {
        return Files.size(database.log().resolveSibling("data/" + EmbeddedMariaDb.DATABASE + "/log_entry.ibd"));
    }

    static double seconds(Runnable work) {
        long start = System.nanoTime();
        work.run();
        return (System.nanoTime() - start) / 1e9;
    }

    /** Returns a quantile of an operation's duration in microseconds, after a warm-up of the same length. */
    static double micros(double quantile, int count, Runnable operation) {
        double[] all = new double[count];
        for (int i = 0; i < 2 * count; i++) {
            all[i % count] = 1e6 * seconds(operation);
        }
        Arrays.sort(all);
        return all[(int) (quantile * count)];
    }

    static long heapBytes() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
    }

    static double report(String what, double value) {
        System.out.printf("scaling: %s: %.2f%n", what, value);
        return value;
    }

    @Override
    public void close() {
        if (engine != null) {
            engine.close();
        }
        database.kill();
        database.close();
    }
}
