package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.management.MessageState;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import java.util.List;
import java.util.Map;

/**
 * Lets time pass, and checks that expired messages have left unless a move back has suspended expiry. {@link RemovalRules} checks that none
 * leaves meanwhile.
 */
record ExpireWhileDisabled() implements Step {
    /** The broker looks for a new message that expires before the older ones within a minute. */
    private static final int WAIT_MILLIS = 61_000;

    /** Disables the VPN as an operator or a move back does, and enables it again. */
    static Step draw(RandomChoices choices) {
        return new Step.Series(List.of(
                Reconfigure.endpoint(choices.endpoint(), "defaultTtl", 1_500),
                AuditedClientSteps.Work.publishing(choices.sends(2)),
                new Reconfigure(
                        new Target.OfVpn(), Map.of("enabled", false, "expireWhileDisabled", choices.percent(50))),
                new TransferSteps.ListWhileDisabled(),
                new TransferSteps.ReserveWhileDisabled(),
                new ExpireWhileDisabled(),
                new Reconfigure(new Target.OfVpn(), Map.of("enabled", true)),
                new ExpireWhileDisabled()));
    }

    static boolean mayExpire(VpnSettings vpn) {
        return vpn.enabled() || vpn.values().get(VpnAttributes.EXPIRE_WHILE_DISABLED);
    }

    @Override
    public void apply(World world) {
        new TimeSteps.Advance(WAIT_MILLIS, true).apply(world);
        world.checkWithinStep.run();
        // A replay that advanced in that round may have released expired messages after the sweep.
        List<MessageView> overdue = overdue(world);
        new TimeSteps.Advance(0, true).apply(world);
        world.checkWithinStep.run();
        List<MessageView> kept =
                overdue(world).stream().filter(overdue::contains).toList();
        Violation.check(kept.isEmpty() || !mayExpire(world.monitor().vpn().settings()), "not expired", "%s", kept);
    }

    private static List<MessageView> overdue(World world) {
        return world.audit.endpoints().stream()
                .flatMap(endpoint -> endpoint.on(world.monitor()).after(0, 1_000).stream())
                .filter(view -> view.state() == MessageState.FREE)
                .filter(view -> view.expirationMillis() != 0 && view.expirationMillis() < world.ledger.nowMillis())
                .toList();
    }
}
