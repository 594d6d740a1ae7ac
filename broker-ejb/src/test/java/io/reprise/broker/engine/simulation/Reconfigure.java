package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeValues;
import java.util.List;
import java.util.Map;

/** Applies a generated change. The broker must either show the new value, or refuse it and keep all the old ones. */
record Reconfigure(Target target, Map<String, ?> change) implements Step {
    static final ConfigurationChanges CHANGES = new ConfigurationChanges(
            List.of(Ledger.DEAD, Ledger.PARK, "b"),
            DivertLedger.TOPICS,
            DivertLedger.SELECTOR,
            Send.LAST_VALUE_KEY,
            World.USER);

    /** The endpoint attributes whose effect the {@link Ledger} predicts at any moment. The {@link Audit} covers all. */
    private static final List<String> PREDICTED_ON_ENDPOINTS = List.of(
            "redeliveryDelayInitialInterval",
            "redeliveryDelayMaxInterval",
            "redeliveryDelayMultiplier",
            "defaultTtl",
            "selector",
            "accessType");

    private static final List<String> PREDICTED_ON_VPN =
            List.of("maxSnapshots", "maxSnapshotBytes", "maxCachedMessagesPerSubject", "promotionPolicy");

    static Reconfigure draw(RandomChoices choices, Target target, Attribute<?> attribute) {
        return new Reconfigure(target, choices.oneOf(CHANGES.of(attribute)));
    }

    static Reconfigure draw(RandomChoices choices, Target target) {
        return draw(choices, target, choices.oneOf(target.table().all()));
    }

    static Reconfigure drawPredicted(RandomChoices choices) {
        boolean ofVpn = choices.percent(25);
        Target target = ofVpn ? new Target.OfVpn() : new Target.OfEndpoint(choices.endpoint());
        return draw(
                choices,
                target,
                target.table().named(choices.oneOf(ofVpn ? PREDICTED_ON_VPN : PREDICTED_ON_ENDPOINTS)));
    }

    static Reconfigure endpoint(String name, String attribute, Object value) {
        return new Reconfigure(new Target.OfEndpoint(name), Map.of(attribute, value));
    }

    @Override
    public void apply(World world) {
        target.read(world.monitor()).ifPresent(before -> {
            AttributeValues wanted = target.with(before, change);
            boolean accepted = Refusals.OF_CHANGES.attempt(() -> target.write(world, wanted));
            AttributeValues after = target.read(world.monitor()).orElseThrow();
            Violation.check(
                    after.equals(accepted ? after.with(change) : before),
                    "settings",
                    "%s left %s, accepted=%s",
                    this,
                    after,
                    accepted);
        });
    }
}
