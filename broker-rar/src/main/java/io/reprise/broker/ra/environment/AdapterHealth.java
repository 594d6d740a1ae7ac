package io.reprise.broker.ra.environment;

import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.management.HealthByVpn;
import io.reprise.broker.model.vpn.HealthCheck;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The adapter's health check. It is up when the adapter has started and no activation has a problem. Only an invalid configuration affects
 * readiness: a bean that waits would wait on every node. Thread-safe.
 */
public final class AdapterHealth {
    public static final String NAME = "adapter";

    private final Map<String, Problem> problems = new TreeMap<>();
    private final Map<String, String> pauses = new TreeMap<>();
    private final BrokerSpi broker;
    private int activations;

    private enum Kind {
        /** Its activation properties cannot be used. */
        INVALID,
        /** Its VPN refuses its configuration. */
        REFUSED,
        UNBOUND,
        WAITING
    }

    /** @param vpn empty if the activation's properties do not reveal it */
    private record Problem(Kind kind, Optional<String> vpn, String text) {
        boolean affectsReadiness() {
            return kind == Kind.INVALID || kind == Kind.REFUSED;
        }

        boolean isBindFailure() {
            return kind == Kind.REFUSED || kind == Kind.UNBOUND;
        }
    }

    AdapterHealth(BrokerSpi broker) {
        this.broker = broker;
        HealthByVpn.of(broker).register(NAME, this::checkOf);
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

    public void reportInvalid(String activation, Optional<String> vpn, String reason) {
        reportProblem(activation, Kind.INVALID, vpn, reason);
    }

    /** Records that an activation waits for something outside the server, or for an operator. */
    public void reportWaiting(String activation, String vpn, String reason) {
        reportProblem(activation, Kind.WAITING, Optional.of(vpn), reason);
    }

    /** Records that an activation cannot bind. */
    public void reportUnbound(String activation, String vpn, String reason, boolean misconfigured) {
        reportProblem(activation, misconfigured ? Kind.REFUSED : Kind.UNBOUND, Optional.of(vpn), reason);
    }

    /** Replaces the activation's earlier problem. */
    private synchronized void reportProblem(String activation, Kind kind, Optional<String> vpn, String reason) {
        pauses.remove(activation);
        problems.put(activation, new Problem(kind, vpn, activation + ": " + reason));
        report();
    }

    /** Records that an activation was paused on purpose. This appears in the detail text, but the check stays up. */
    public synchronized void reportPaused(String activation, String reason) {
        problems.remove(activation);
        pauses.put(activation, activation + ": paused " + reason);
        report();
    }

    public synchronized void reportHealthy(String activation) {
        problems.remove(activation);
        pauses.remove(activation);
        report();
    }

    /** The server stays ready if a failure is confined to VPNs that are down. That explains only a failure to bind. */
    private void report() {
        List<Problem> all = List.copyOf(problems.values());
        if (all.isEmpty()) {
            String paused = pauses.values().stream().map("; "::concat).collect(Collectors.joining());
            broker.reportHealth(new HealthCheck(NAME, true, "started, " + activations + " activations" + paused));
        } else {
            broker.reportHealth(failure(all, all.stream().allMatch(Problem::isBindFailure) ? vpnsOf(all) : Set.of()));
        }
    }

    private synchronized HealthCheck checkOf(Predicate<String> vpns) {
        List<Problem> theirs = problems.values().stream()
                .filter(problem -> problem.vpn().map(vpns::test).orElse(true))
                .toList();
        return theirs.isEmpty() ? new HealthCheck(NAME, true, "started") : failure(theirs, vpnsOf(theirs));
    }

    /** Empty if one of them is unknown. */
    private static Set<String> vpnsOf(List<Problem> problems) {
        return problems.stream().anyMatch(problem -> problem.vpn().isEmpty())
                ? Set.of()
                : problems.stream().flatMap(problem -> problem.vpn().stream()).collect(Collectors.toSet());
    }

    private static HealthCheck failure(List<Problem> problems, Set<String> vpns) {
        String detail = problems.stream().map(Problem::text).collect(Collectors.joining("; "));
        return new HealthCheck(NAME, false, detail, vpns, problems.stream().anyMatch(Problem::affectsReadiness));
    }
}
