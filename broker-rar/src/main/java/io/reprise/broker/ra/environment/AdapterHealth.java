package io.reprise.broker.ra.environment;

import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.vpn.HealthCheck;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The adapter's health check. It is up when the adapter has started and no activation has a problem. Thread-safe. */
public final class AdapterHealth {
    /** The name of the check. */
    public static final String NAME = "adapter";

    private final Map<String, String> troubles = new TreeMap<>();
    private final Map<String, String> pauses = new TreeMap<>();
    /** The VPN of each activation whose problem is that it cannot bind. */
    private final Map<String, String> unboundIn = new TreeMap<>();

    private final BrokerSpi broker;
    private int activations;

    AdapterHealth(BrokerSpi broker) {
        this.broker = broker;
        report();
    }

    public synchronized void activated() {
        activations++;
        report();
    }

    public synchronized void deactivated(String activation) {
        activations--;
        troubles.remove(activation);
        pauses.remove(activation);
        report();
    }

    /** Records an activation's problem, replacing any earlier one. */
    public synchronized void troubled(String activation, String why) {
        pauses.remove(activation);
        unboundIn.remove(activation);
        troubles.put(activation, why);
        report();
    }

    /**
     * Records that an activation cannot bind. While its VPN is not served, that does not make the whole server unready.
     */
    public synchronized void unbound(String activation, String vpn, String why) {
        pauses.remove(activation);
        unboundIn.put(activation, vpn);
        troubles.put(activation, why);
        report();
    }

    /** Records that an activation was paused on purpose. This appears in the detail text, but the check stays up. */
    public synchronized void paused(String activation, String why) {
        troubles.remove(activation);
        pauses.put(activation, "paused " + why);
        report();
    }

    /** Records that an activation is working normally. */
    public synchronized void well(String activation) {
        troubles.remove(activation);
        pauses.remove(activation);
        report();
    }

    private void report() {
        unboundIn.keySet().retainAll(troubles.keySet());
        Set<String> vpns = unboundIn.size() == troubles.size() ? Set.copyOf(unboundIn.values()) : Set.of();
        broker.reportHealth(new HealthCheck(NAME, troubles.isEmpty(), detail(), vpns));
    }

    private String detail() {
        if (troubles.isEmpty()) {
            String rest = pauses.isEmpty() ? "" : "; " + listed(pauses);
            return "started, " + activations + " activations" + rest;
        }
        return listed(troubles);
    }

    private static String listed(Map<String, String> about) {
        return about.entrySet().stream()
                .map(entry -> entry.getKey() + ": " + entry.getValue())
                .collect(Collectors.joining("; "));
    }
}
