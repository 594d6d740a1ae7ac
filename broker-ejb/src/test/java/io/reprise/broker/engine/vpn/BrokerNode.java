package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.configuration.EngineSettings;
import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.store.Database;
import io.reprise.broker.engine.store.DatabaseOptions;
import io.reprise.broker.engine.store.MariaDbServer;
import io.reprise.broker.engine.store.VpnCatalog;
import io.reprise.broker.model.compat.BrokerAdapter;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.DeliverySession;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.VpnAdministration;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.model.publish.WorkUnit;
import io.reprise.broker.model.spi.ThreadPools;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.HealthCheck;
import io.reprise.broker.model.vpn.MessageVpn;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;

/** An engine that starts in the background as it does in a server, with short intervals. It has its own database user. */
@NullMarked
final class BrokerNode implements AutoCloseable {
    static final String USER = "node";
    static final String QUEUE = "q";
    static final Duration TIMEOUT = Duration.ofMinutes(1);
    static final DatabaseOptions OPTIONS = DatabaseOptions.defaults().withLiveOwnerWait(Duration.ofMillis(100));

    private final ThreadPools pools = new ThreadPools(Thread::new);
    final EngineBroker broker;

    BrokerNode(String url) {
        this(url, OPTIONS);
    }

    BrokerNode(String url, DatabaseOptions options) {
        this(() -> Database.connect(url, USER, USER, options));
    }

    BrokerNode(Supplier<VpnCatalog> database) {
        EngineSettings settings = TestSettings.defaults("node")
                .withDutyInterval(Duration.ofMillis(100))
                .withCheckpointInterval(Duration.ofMillis(50))
                .withPublishTimeout(Duration.ofMinutes(2))
                .build();
        broker = EngineBroker.openSoon(database, EngineThreads.start(pools), settings, InstantSource.system());
        EngineInternals.startFeatures(broker);
    }

    /** Creates a schema for {@link #USER}, who cannot override {@code read_only} as an administrator can. */
    static String newSchema(MariaDbServer server) {
        String schema = server.newDatabase();
        server.execute("GRANT ALL ON %s.* TO %s@'%%' IDENTIFIED BY '%s'".formatted(schema, USER, USER));
        return schema;
    }

    static void await(String what, Callable<Boolean> condition) {
        Awaitility.await(what)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(10))
                .until(condition);
    }

    BrokerNode awaitReady() {
        await(
                "readiness",
                () -> broker.health().stream().allMatch(HealthCheck::up)
                        && broker.vpnNames().stream().allMatch(this::serves));
        return this;
    }

    boolean serves(String vpn) {
        return EngineInternals.isReady(broker, vpn);
    }

    BrokerNode withQueue() {
        awaitReady().createQueue(QUEUE);
        return this;
    }

    void createQueue(String name) {
        administration().createEndpoint(EndpointKind.QUEUE, name, TestVpn.queue(), TestVpn.filters(name));
    }

    Broker api() {
        return new BrokerAdapter(broker);
    }

    VpnAdministration administration() {
        return api().administration(Broker.DEFAULT_VPN);
    }

    MessageVpn vpn() {
        return api().vpn(Broker.DEFAULT_VPN);
    }

    CommitOutcome publish(String text) {
        return vpn().commit(WorkUnit.publishing(TestVpn.message(QUEUE, text)));
    }

    DeliverySession consume() {
        return vpn().bind(new BindRequest(EndpointKind.QUEUE, QUEUE, "test")).openSession();
    }

    long depth(String queue) {
        return administration().endpointStatistics(EndpointKind.QUEUE, queue).spooledMsgCount();
    }

    boolean hasAlarm(String slug, String detail) {
        Alarms alarms = broker.shared(Alarms.class, Alarms::new);
        return alarms.list(Broker.DEFAULT_VPN).stream()
                .anyMatch(alarm -> alarm.code().slug().equals(slug)
                        && alarm.detail().contains(detail)
                        && alarms.holds(alarm.code(), Broker.DEFAULT_VPN, ""));
    }

    void awaitAlarm(String slug, String detail) {
        await("alarm " + slug, () -> hasAlarm(slug, detail));
    }

    boolean isDatabaseUp() {
        return broker.health().stream().anyMatch(check -> check.name().equals("database") && check.up());
    }

    @Override
    public void close() {
        broker.close(Duration.ZERO);
        pools.close();
    }
}
