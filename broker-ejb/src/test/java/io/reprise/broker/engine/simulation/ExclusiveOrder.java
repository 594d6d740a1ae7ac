package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.management.MessageState;

/**
 * Checks that an exclusive endpoint serves one flow at a time, and that a flow with one session gets the messages in
 * order, unless {@link GroupOrder} or {@link RetryProgress} applies. No flow is served while the outcome of a slot is open.
 * On a non-exclusive endpoint, a bean with one session and no competitor must not overtake a redelivery delay either.
 */
final class ExclusiveOrder implements Invariant {
    @Override
    public void checkDelivery(World world, Client client, ExpectedCopy copy, Delivery delivery) {
        checkDelays(client, copy);
        if (!copy.endpoint.isExclusive()) {
            return;
        }
        for (ExpectedCopy other : copy.endpoint.copies) {
            Violation.check(
                    !other.inLockedSlot, "slot overtaken", "%s got %s while %s may return", client, copy, other);
            Violation.check(
                    (other.voided && other.holder == null)
                            || other.deliveringSessions()
                                    .noneMatch(session -> client.binding.waitsFor(session.binding)),
                    "standby started early",
                    "%s got %s while the previous consumer has %s",
                    client,
                    copy,
                    other);
            Violation.check(
                    client.binding.sessionsOpened > 1
                            || !client.binding.selects(other)
                            || !mustPrecede(other, copy)
                            || (RetryProgress.mayYield(other) && other.priority == copy.priority)
                            || copy.endpoint.ordersGroups(),
                    "exclusive order",
                    "%s got %s before %s",
                    client,
                    copy,
                    other);
        }
    }

    private static void checkDelays(Client client, ExpectedCopy copy) {
        for (ExpectedCopy other : copy.endpoint.copies) {
            Violation.check(
                    client.binding.sessionsOpened > 1 || !keepsPlace(other) || followsReplay(other, copy),
                    "delay overtaken",
                    "%s got %s during the delay of %s",
                    client,
                    copy,
                    other);
        }
    }

    static boolean coversDelays(EndpointLedger endpoint) {
        return endpoint.settings.get(EndpointAttributes.REDELIVERY_DELAY_ORDER_ENABLED)
                && (endpoint.isExclusive() || hasOnlyASerialBean(endpoint));
    }

    private static boolean hasOnlyASerialBean(EndpointLedger endpoint) {
        return !endpoint.isPartitioned()
                && endpoint.activeBindings().size() == 1
                && endpoint.activeBindings().stream().allMatch(binding -> binding.request.isSerialBean());
    }

    /** A replay's copies come before the backlog that it keeps. */
    private static boolean followsReplay(ExpectedCopy waiting, ExpectedCopy delivered) {
        return delivered.replayed && !waiting.replayed;
    }

    private static boolean keepsPlace(ExpectedCopy copy) {
        return coversDelays(copy.endpoint)
                && copy.minAttempts > 0
                && copy.isListedAs(MessageState.DELAYED)
                && !copy.mayBeDeadLettered()
                && copy.endpoint.ledger.nowMillis() < copy.notBeforeMillis;
    }

    /** A message of higher priority must come first only if it was there before this step. */
    static boolean mustPrecede(ExpectedCopy first, ExpectedCopy second) {
        if (!first.isAvailable()) {
            return false;
        }
        if (first.redoRank > 0 && second.redoRank > 0 && !first.endpoint.ordersGroups()) {
            return first.redoRank < second.redoRank && first.enlistedStep != first.endpoint.ledger.step();
        }
        return first.priority == second.priority
                ? first.precedes(second)
                : first.priority > second.priority
                        && second.redoRank == 0
                        && first.sinceStep < first.endpoint.ledger.step()
                        && !first.awaitsReplay();
    }
}
