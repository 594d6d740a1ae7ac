package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.delivery.DeathReason;
import io.reprise.broker.model.management.MessageState;
import io.reprise.broker.model.vpn.Broker;

/** Checks that the broker lists each message in the expected state, and lists exactly the prepared branches. */
final class MessageStates implements Invariant {
    @Override
    public void checkIdle(World world) {
        world.ledger.endpoints().stream()
                .flatMap(endpoint -> endpoint.copies.stream())
                .filter(copy -> copy.view != null && !copy.awaitsReplay())
                .forEach(MessageStates::check);
        int inDoubt = world.deployment
                .owner()
                .vpn(Broker.DEFAULT_VPN)
                .preparedBranches()
                .size();
        Violation.check(
                inDoubt == world.branches.size(),
                "prepared branches",
                "%d are in doubt instead of %d",
                inDoubt,
                world.branches.size());
    }

    private static void check(ExpectedCopy copy) {
        Violation.check(
                copy.isListedAs(MessageState.IN_DOUBT) != copy.preparedBy.isEmpty(),
                "in doubt",
                "%s is prepared by %s",
                copy,
                copy.preparedBy);
        Violation.check(
                !copy.preparedBy.isEmpty() || copy.isListedAs(MessageState.IN_FLIGHT) == (copy.holder != null),
                "in flight",
                "%s is with %s",
                copy,
                copy.holder == null ? "no consumer" : copy.holder.client);
        Violation.check(
                !copy.consumerLost || copy.view.deadLetter().orElseThrow().reason() == DeathReason.CONSUMER_LOST,
                "death reason",
                "%s has %s",
                copy,
                copy.view.deadLetter());
        // Only a consumer moves a held message that is at its delivery limit.

        boolean bound = copy.endpoint.bindings.stream().anyMatch(binding -> binding.open);
        boolean dead = (copy.isListedAs(MessageState.HELD)
                        && (bound || (copy.maxAttempts == 0 && copy.rejectedByBeanStep < 0))
                        && !copy.isKeptAfterRejection())
                || copy.deadLetterDueStep == copy.endpoint.ledger.step();
        Violation.check(
                !dead || !copy.endpoint.canDeadLetter(copy), "not dead-lettered", "%s, although there is room", copy);
    }
}
