package io.reprise.broker.ra.environment;

import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.vpn.HealthCheck;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The adapter's health check. It is up when the adapter has started and no activation has a problem. Only an invalid configuration affects
 * readiness: a bean that waits would wait on every node. Thread-safe.
 */
public final class AdapterHealth {
    public static final String NAME = "adapter";

    private final Map<String, String> problems = new TreeMap<>();
    private final Map<String, String> pauses = new TreeMap<>();
    /** The VPN of each activation whose problem is that it cannot bind. */
    private final Map<String, String> vpnOfUnbound = new TreeMap<>();

    private final Set<String> invalid = new HashSet<>();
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
        problems.remove(activation);
        pauses.remove(activation);
        report();
    }

    public void reportInvalid(String activation, String reason) {
        reportProblem(activation, null, reason, true);
    }

    /** Records that an activation waits for something outside the server, or for an operator. */
    public void reportWaiting(String activation, String reason) {
        reportProblem(activation, null, reason, false);
    }

    /** Records that an activation cannot bind. The problem is confined to its VPN. */
    public void reportUnbound(String activation, String vpn, String reason, boolean misconfigured) {
        reportProblem(activation, vpn, reason, misconfigured);
    }

    /** Replaces the activation's earlier problem. */
    private synchronized void reportProblem(
            String activation, @Nullable String vpn, String reason, boolean misconfigured) {
        pauses.remove(activation);
        vpnOfUnbound.compute(activation, (key, earlier) -> vpn);
        if (misconfigured) {
            invalid.add(activation);
        } else {
            invalid.remove(activation);
        }
        problems.put(activation, reason);
        report();
    }

    /** Records that an activation was paused on purpose. This appears in the detail text, but the check stays up. */
    public synchronized void reportPaused(String activation, String reason) {
        problems.remove(activation);
        pauses.put(activation, "paused " + reason);
        report();
    }

    public synchronized void reportHealthy(String activation) {
        problems.remove(activation);
        pauses.remove(activation);
        report();
    }

    private void report() {
        vpnOfUnbound.keySet().retainAll(problems.keySet());
        invalid.retainAll(problems.keySet());
        Set<String> vpns = vpnOfUnbound.size() == problems.size() ? Set.copyOf(vpnOfUnbound.values()) : Set.of();
        broker.reportHealth(
                new HealthCheck(NAME, problems.isEmpty(), detail(), vpns, problems.isEmpty() || !invalid.isEmpty()));
    }

    private String detail() {
        if (problems.isEmpty()) {
            String pausedText = pauses.isEmpty() ? "" : "; " + format(pauses);
            return "started, " + activations + " activations" + pausedText;
        }
        return format(problems);
    }

    private static String format(Map<String, String> reasonByActivation) {
        return reasonByActivation.entrySet().stream()
                .map(entry -> entry.getKey() + ": " + entry.getValue())
                .collect(Collectors.joining("; "));
    }
}
