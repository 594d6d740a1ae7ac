package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.replay.DeliveryPause;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.spi.declaration.PausedDestinations;
import io.reprise.broker.model.vpn.Broker;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The pauses of an audited trace: those that follow Artemis, which disable egress, and those for a restore point. A paused endpoint
 * delivers nothing. {@link AuditedConsumers} checks that, and that it delivers again afterwards.
 */
final class AuditedPauses {
    private record Timed(AuditedEndpoint endpoint, long endMillis) {}

    /** The configuration that a pause in Artemis left, and whether the endpoint delivered before. */
    private record Followed(EndpointConfig config, boolean wasEnabled) {}

    private final Map<String, Timed> timed = new LinkedHashMap<>();
    private final Map<String, Followed> followed = new HashMap<>();

    static Step draw(RandomChoices choices) {
        return choices.<Step>pick(
                new ToggleInArtemis(choices.pick("a", "a", "b")),
                new ToggleInArtemis("a"),
                new PauseDelivery(choices.endpoint(), choices.pick(1, 5, 3_600)),
                new ResumeDelivery());
    }

    /** A resume must undo only what its pause did. */
    record ToggleInArtemis(String queue) implements Step {
        @Override
        public void apply(World world) {
            world.audit.endpoint(queue).ifPresent(endpoint -> world.audit.pauses.toggle(world, endpoint));
        }
    }

    record PauseDelivery(String name, int limitSeconds) implements Step {
        @Override
        public void apply(World world) {
            world.audit.endpoint(name).ifPresent(endpoint -> {
                world.audit.pauses.observe(world);
                world.audit.pauses.timed.put(
                        ConsumedSteps.points(world)
                                .pause(namesOf(endpoint), Duration.ofSeconds(limitSeconds))
                                .id(),
                        new Timed(endpoint, world.ledger.nowMillis() + limitSeconds * 1_000L));
            });
        }
    }

    /** Ends all pauses for a restore point. */
    record ResumeDelivery() implements Step {
        @Override
        public void apply(World world) {
            world.audit.pauses.observe(world);
            world.audit
                    .pauses
                    .timed
                    .keySet()
                    .forEach(id -> ConsumedSteps.points(world).resume(id));
            world.audit.pauses.timed.clear();
        }
    }

    static EndpointNames namesOf(AuditedEndpoint endpoint) {
        String name = endpoint.config.name();
        return endpoint.config.kind() == EndpointKind.QUEUE
                ? EndpointNames.ofQueues(name)
                : new EndpointNames(List.of(), List.of(name));
    }

    private void toggle(World world, AuditedEndpoint endpoint) {
        EndpointConfig old = endpoint.config;
        PausedDestinations before = inArtemis();
        Followed pause = followed.remove(old.name());
        Set<String> now = new HashSet<>(followed.keySet());
        if (pause == null) {
            now.add(old.name());
        }
        world.deployment
                .broker(1)
                .administration(Broker.DEFAULT_VPN)
                .followPauses("node", before, new PausedDestinations(now, Set.of()));
        world.audit.catchUp();

        EndpointSettings settings = endpoint.config.settings();
        world.ledger.endpoint(old.name()).orElseThrow().configure(settings);
        if (pause == null) {
            followed.put(
                    old.name(), new Followed(endpoint.config, old.settings().egressEnabled()));
            Violation.check(!settings.egressEnabled(), "pause not followed", "%s", endpoint);
        } else if (pause.config.id() == old.id() && pause.config.version() == old.version()) {
            Violation.check(settings.egressEnabled() == pause.wasEnabled, "resume not followed", "%s", endpoint);
        }
    }

    private PausedDestinations inArtemis() {
        return new PausedDestinations(Set.copyOf(followed.keySet()), Set.of());
    }

    /** A pause for a restore point ends with its owner, which only some faults replace. */
    void forgetEnded(World world) {
        if (!timed.isEmpty()) {
            timed.keySet()
                    .retainAll(ConsumedSteps.points(world).pauses().stream()
                            .map(DeliveryPause::id)
                            .toList());
        }
    }

    void observe(World world) {
        timed.values().removeIf(pause -> pause.endMillis <= world.ledger.nowMillis());
        for (AuditedEndpoint endpoint : world.audit.endpoints()) {
            if (!isPaused(endpoint)) {
                endpoint.deliveringStep = world.ledger.step();
            }
        }
    }

    boolean isPaused(AuditedEndpoint endpoint) {
        return !endpoint.config.settings().egressEnabled()
                || timed.values().stream().anyMatch(pause -> pause.endpoint == endpoint);
    }
}
