package io.reprise.broker.ra.fake;

import io.reprise.broker.engine.fixture.InMemoryBroker;
import io.reprise.broker.engine.fixture.TestSettings;
import io.reprise.broker.engine.store.InMemoryVpnStore;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.spi.AdministrationSpi;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.RedeliverySpi;
import io.reprise.broker.model.spi.RoutingSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.consumer.ConsumerFlow;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.HealthCheck;
import io.reprise.broker.model.vpn.VpnName;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The real engine for one test, with a record of the adapter's calls. Declare it as a {@code @RegisterExtension} field. */
public final class ObservedBroker implements AfterEachCallback {
    private final InMemoryBroker engine;
    private final BrokerSpi spi;
    private final Map<String, ObservedVpn> vpns = new ConcurrentHashMap<>();
    private final List<Duration> closeDrainTimes = new CopyOnWriteArrayList<>();

    public ObservedBroker() {
        this(settings -> settings);
    }

    public ObservedBroker(UnaryOperator<TestSettings> change) {
        this(InMemoryBroker.start(InstantSource.system(), change));
    }

    public ObservedBroker(InMemoryBroker engine) {
        this.engine = engine;
        spi = new RecordingBroker().proxy();
    }

    /** Returns the broker to give to the code under test. */
    public BrokerSpi spi() {
        return spi;
    }

    public ObservedVpn vpn(String name) {
        return vpns.computeIfAbsent(name, unused -> new ObservedVpn(engine, name));
    }

    public ObservedVpn createVpn(String name) {
        spi.createVpn(VpnName.of(name), VpnSettings.OPEN.with(Map.of("enabled", true)));
        return vpn(name);
    }

    public AdministrationSpi administration(String vpn) {
        return engine.broker().administration(vpn);
    }

    public <T> T shared(Class<T> type, Supplier<T> factory) {
        return spi.shared(type, factory);
    }

    public InMemoryVpnStore store(String vpn) {
        return engine.store(vpn);
    }

    public Alarms ownerAlarms() {
        return engine.ownerAlarms();
    }

    public HealthCheck health(String name) {
        return spi.health().stream()
                .filter(check -> check.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the drain time of each call to {@link BrokerSpi#close}. */
    public List<Duration> closeDrainTimes() {
        return List.copyOf(closeDrainTimes);
    }

    /** See {@link InMemoryBroker#awaitWakeUps}. */
    public void awaitWakeUps() {
        engine.awaitWakeUps();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        engine.close();
    }

    final class RecordingBroker extends Decorator<BrokerSpi> {
        RecordingBroker() {
            super(BrokerSpi.class, engine.broker());
        }

        public VpnSpi vpn(String name) {
            return ObservedBroker.this.vpn(name).spi();
        }

        public VpnSpi vpn(String name, ClientIdentity client) {
            return ObservedBroker.this.vpn(name).observe(target.vpn(name, client));
        }

        public RoutingSpi routing() {
            return new RecordingRouting().proxy();
        }

        public RedeliverySpi redelivery() {
            return new RecordingRedelivery().proxy();
        }

        public void close(Duration drain) {
            closeDrainTimes.add(drain);
            target.close(drain);
        }
    }

    final class RecordingRouting extends Decorator<RoutingSpi> {
        RecordingRouting() {
            super(RoutingSpi.class, engine.broker().routing());
        }

        public VpnSpi connect(Caller caller) {
            return vpn(caller.vpnName()).observe(target.connect(caller));
        }
    }

    final class RecordingRedelivery extends Decorator<RedeliverySpi> {
        RecordingRedelivery() {
            super(RedeliverySpi.class, engine.broker().redelivery());
        }

        public ConsumerFlow bindFlow(Caller caller, BindRequest request) {
            return vpn(caller.vpnName()).observe(request, target.bindFlow(caller, request));
        }
    }
}
