package io.reprise.broker.model.spi.management;

import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.vpn.HealthCheck;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** Works out a failed health check again for some VPNs, if its component serves several and can fail in each. Thread-safe. */
public final class HealthByVpn {
    private final Map<String, Component> byCheckName = new ConcurrentHashMap<>();

    public interface Component {
        /** Returns its check without the failures that belong to other VPNs. */
        HealthCheck checkOf(Predicate<String> vpns);
    }

    public static HealthByVpn of(BrokerSpi broker) {
        return broker.shared(HealthByVpn.class, HealthByVpn::new);
    }

    public void register(String checkName, Component component) {
        byCheckName.put(checkName, component);
    }

    public HealthCheck narrow(HealthCheck check, Predicate<String> vpns) {
        Component component = byCheckName.get(check.name());
        return check.up() || component == null ? check : component.checkOf(vpns);
    }
}
