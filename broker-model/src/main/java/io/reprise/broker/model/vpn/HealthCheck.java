package io.reprise.broker.model.vpn;

import java.util.Set;

/**
 * The health of one component.
 *
 * @param name a stable name, e.g. {@code adapter}, {@code database}, {@code committer.default}
 * @param up whether the component works
 * @param detail a readable explanation, such as the cause of a failure
 * @param vpns the VPNs to which a failure is confined; empty if it concerns the whole server
 * @param affectsReadiness false if the server can take traffic in spite of the failure
 */
public record HealthCheck(String name, boolean up, String detail, Set<String> vpns, boolean affectsReadiness) {
    public HealthCheck {
        vpns = up ? Set.of() : Set.copyOf(vpns);
    }

    public HealthCheck(String name, boolean up, String detail, Set<String> vpns) {
        this(name, up, detail, vpns, true);
    }

    public HealthCheck(String name, boolean up, String detail) {
        this(name, up, detail, Set.of());
    }
}
