package io.reprise.broker.model.vpn;

import java.util.Set;

/**
 * How one part fares.
 *
 * @param name stable, e.g. {@code adapter}, {@code database}, {@code committer.default}
 * @param up whether it works
 * @param detail for people; why not, if not
 * @param vpns the VPNs to which a failure is confined; empty if it concerns the whole server
 */
public record HealthCheck(String name, boolean up, String detail, Set<String> vpns) {
    public HealthCheck {
        vpns = up ? Set.of() : Set.copyOf(vpns);
    }

    public HealthCheck(String name, boolean up, String detail) {
        this(name, up, detail, Set.of());
    }
}
