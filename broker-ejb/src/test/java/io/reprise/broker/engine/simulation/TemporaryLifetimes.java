package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.vpn.Broker;

/** Checks that a temporary queue exists until its creator closes it, loses its link, or the ownership epoch ends. */
final class TemporaryLifetimes implements Invariant {
    @Override
    public void checkIdle(World world) {
        for (TemporaryQueue queue : world.temporaryQueues.values()) {
            Violation.check(exists(world, queue), "temporary queue lost", "%s is gone", queue);
        }
        for (TemporaryQueue queue : world.endedTemporaryQueues) {
            Violation.check(!exists(world, queue), "temporary queue survived", "%s still exists", queue);
        }
    }

    private static boolean exists(World world, TemporaryQueue queue) {
        try {
            world.deployment
                    .owner()
                    .vpn(Broker.DEFAULT_VPN)
                    .requirePermission(EndpointKind.QUEUE, queue.name(), Permission.READ_ONLY);
            return true;
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.NOT_FOUND) {
                throw e;
            }
            return false;
        }
    }
}
