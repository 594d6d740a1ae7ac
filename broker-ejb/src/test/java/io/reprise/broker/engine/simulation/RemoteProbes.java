package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.delivery.Delivery;

/**
 * Checks that a message suspected of causing a lost connection is sent to a remote consumer alone on all its
 * links, unless the connection's pause has timed out.
 */
final class RemoteProbes implements Invariant {
    private static final long SHORTEST_PAUSE_MILLIS = 1_000;

    static boolean needsProbe(ExpectedCopy copy, Delivery delivery) {
        return delivery.doubted() && copy.endpoint.policy().maxDeliveries() > 0;
    }

    @Override
    public void checkDelivery(World world, Client client, ExpectedCopy copy, Delivery delivery) {
        if (!(client instanceof RemoteClient link)
                || world.ledger.nowMillis() - link.connection.openedMillis >= SHORTEST_PAUSE_MILLIS) {
            return;
        }
        for (OpenDelivery open : link.connection.openDeliveries().toList()) {
            Violation.check(
                    open.isVoid() || (!open.probe && !needsProbe(copy, delivery)),
                    "probe not alone",
                    "%s got %s while %s is open",
                    client,
                    copy,
                    open.copy);
        }
    }
}
