package io.reprise.broker.ra.fake;

import io.reprise.broker.engine.vpn.InMemoryBroker;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.delivery.Flow;
import io.reprise.broker.model.management.Alarms;
import io.reprise.broker.model.management.VpnAdministration;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.HealthCheck;
import io.reprise.broker.model.vpn.MessageVpn;
import io.reprise.broker.model.vpn.Redelivery;
import io.reprise.broker.model.vpn.Routing;
import io.reprise.broker.model.vpn.VpnName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** The real engine for one test, with a record of the adapter's calls. Declare it as a {@code @RegisterExtension} field. */
public final class ObservedBroker implements AfterEachCallback {
    private final InMemoryBroker engine = InMemoryBroker.start();
    private final Broker spi = new RecordingBroker().proxy();
    private final Map<String, ObservedVpn> vpns = new ConcurrentHashMap<>();
    private final List<Duration> closings = new CopyOnWriteArrayList<>();

    /** Returns the broker to give to the code under test. */
    public Broker spi() {
        return spi;
    }

    public ObservedVpn vpn(String name) {
        return vpns.computeIfAbsent(name, unused -> new ObservedVpn(engine, name));
    }

    public ObservedVpn createVpn(String name) {
        spi.createVpn(VpnName.of(name), VpnSettings.DEFAULTS.with(Map.of("enabled", true)));
        return vpn(name);
    }

    public VpnAdministration administration(String vpn) {
        return spi.administration(vpn);
    }

    public <T> T shared(Class<T> type, Supplier<T> maker) {
        return spi.shared(type, maker);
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

    /** Returns the drain time of each call to {@link Broker#close}. */
    public List<Duration> closings() {
        return List.copyOf(closings);
    }

    /** See {@link InMemoryBroker#awaitWakeUps}. */
    public void awaitWakeUps() {
        engine.awaitWakeUps();
    }

    @Override
    public void afterEach(ExtensionContext context) {
        engine.close();
    }

    final class RecordingBroker extends Decorator<Broker> {
        RecordingBroker() {
            super(Broker.class, engine.broker());
        }

        public MessageVpn vpn(String name) {
            return ObservedBroker.this.vpn(name).spi();
        }

        public MessageVpn vpn(String name, ClientIdentity client) {
            return ObservedBroker.this.vpn(name).observe(target.vpn(name, client));
        }

        public Routing routing() {
            return new RecordingRouting().proxy();
        }

        public Redelivery redelivery() {
            return new RecordingRedelivery().proxy();
        }

        public void close(Duration drain) {
            closings.add(drain);
            target.close(drain);
        }
    }

    final class RecordingRouting extends Decorator<Routing> {
        RecordingRouting() {
            super(Routing.class, engine.broker().routing());
        }

        public MessageVpn connect(Caller caller) {
            return vpn(caller.vpnName()).observe(target.connect(caller));
        }
    }

    final class RecordingRedelivery extends Decorator<Redelivery> {
        RecordingRedelivery() {
            super(Redelivery.class, engine.broker().redelivery());
        }

        public Flow bind(Caller caller, BindRequest request) {
            return vpn(caller.vpnName()).observe(request, target.bind(caller, request));
        }
    }
}
