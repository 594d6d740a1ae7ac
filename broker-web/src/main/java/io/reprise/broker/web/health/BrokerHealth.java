package io.reprise.broker.web.health;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.ThreadFailures;
import io.reprise.broker.model.spi.management.HealthByVpn;
import io.reprise.broker.model.vpn.HealthCheck;
import io.reprise.broker.web.broker.BrokerSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Computes liveness and readiness, without accessing the database. Thread-safe. */
record BrokerHealth(BrokerSource source) {
    /** The components that must have reported. A component that never started reports nothing [WILDFLY.md 19]. */
    private static final List<String> REQUIRED = List.of("adapter", "database");

    private static final String COMMITTER = "committer.";

    /** Adds a failed check for each missing component. A broker that is not running yields one failed check. */
    List<HealthCheck> checks() {
        return checks(BrokerSpi::health);
    }

    /** Returns the checks of these VPNs and of the server, without any failure that belongs to another VPN. */
    List<HealthCheck> checksOf(Predicate<String> vpns) {
        return concerning(
                checks(broker -> broker.health().stream()
                        .map(check -> HealthByVpn.of(broker).narrow(check, vpns))
                        .toList()),
                vpns);
    }

    private List<HealthCheck> checks(Function<BrokerSpi, List<HealthCheck>> reported) {
        try {
            BrokerSpi broker = source.broker();
            List<HealthCheck> checks = new ArrayList<>(reported.apply(broker));
            REQUIRED.forEach(name -> requireReport(checks, name));
            broker.vpnNames().forEach(vpn -> requireReport(checks, COMMITTER + vpn));
            return checks;
        } catch (BrokerException absent) {
            return List.of(new HealthCheck("broker", false, String.valueOf(absent.getMessage())));
        }
    }

    /** Returns the failure that only a restart can fix, if any. Its cause is left out, because the liveness check needs no login. */
    List<HealthCheck> fatalFailures() {
        try {
            return ThreadFailures.of(source.broker()).check().stream()
                    .map(check -> new HealthCheck(check.name(), false, "see the server log"))
                    .toList();
        } catch (BrokerException absent) {
            return List.of();
        }
    }

    private static void requireReport(List<HealthCheck> checks, String name) {
        if (checks.stream().noneMatch(check -> check.name().equals(name))) {
            checks.add(new HealthCheck(name, false, "has not reported; it is not started"));
        }
    }

    /** Like {@link #isHealthy}, without the failures in spite of which the server can take traffic. */
    static boolean isReady(List<HealthCheck> checks) {
        return isHealthy(checks.stream().filter(HealthCheck::affectsReadiness).toList());
    }

    /** The server is healthy if it serves a VPN, and every failure is confined to VPNs that it does not serve. */
    static boolean isHealthy(List<HealthCheck> checks) {
        Set<String> failing = checks.stream()
                .filter(check -> !check.up())
                .map(HealthCheck::name)
                .collect(Collectors.toSet());
        return checks.stream().anyMatch(check -> check.up() && check.name().startsWith(COMMITTER))
                && checks.stream()
                        .allMatch(check -> check.up() || isConfined(check, vpn -> failing.contains(COMMITTER + vpn)));
    }

    /** Returns what a user with roles for only these VPNs may see. The details of other checks can name other teams. */
    static List<HealthCheck> visibleIn(List<HealthCheck> checks, Predicate<String> vpns) {
        return concerning(checks, vpns).stream()
                .map(check -> check.name().startsWith(COMMITTER) || isConfined(check, vpns)
                        ? check
                        : new HealthCheck(check.name(), check.up(), check.up() ? "" : "ask the server's administrator"))
                .toList();
    }

    private static List<HealthCheck> concerning(List<HealthCheck> checks, Predicate<String> vpns) {
        return checks.stream()
                .filter(check -> check.name().startsWith(COMMITTER)
                        ? vpns.test(check.name().substring(COMMITTER.length()))
                        : !isConfined(check, vpns.negate()))
                .toList();
    }

    private static boolean isConfined(HealthCheck check, Predicate<String> vpns) {
        return !check.vpns().isEmpty() && check.vpns().stream().allMatch(vpns);
    }

    /** Returns the checks that a VPN needs to be ready. Throws {@code NOT_FOUND} once it is known not to exist. */
    List<HealthCheck> checksOfVpn(String vpn) {
        List<HealthCheck> checks = checksOf(vpn::equals);
        if (checks.stream()
                .filter(HealthCheck::affectsReadiness)
                .allMatch(check -> check.up() && !check.name().startsWith(COMMITTER))) {
            throw new BrokerException(ErrorCode.NOT_FOUND, "VPN '" + vpn + "' does not exist");
        }
        return checks;
    }
}
