package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.endpoint.Permission;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.vpn.Broker;

/** Checks that something temporary exists until its last owner closes it or loses its link, or the ownership epoch ends. */
final class TemporaryLifetimes implements Invariant {
    @Override
    public void checkIdle(World world) {
        for (TemporaryDestination temporary : world.temporaries.values()) {
            Violation.check(exists(world, temporary), "temporary lost", "%s is gone", temporary);
        }
        for (TemporaryDestination ended : world.endedTemporaries) {
            boolean hasOtherOwner = world.temporaries.values().stream()
                    .anyMatch(
                            other -> other.handle().name().equals(ended.handle().name()));
            Violation.check(hasOtherOwner || !exists(world, ended), "temporary survived", "%s still exists", ended);
        }
    }

    private static boolean exists(World world, TemporaryDestination temporary) {
        VpnSpi vpn = world.deployment.owner().vpn(Broker.DEFAULT_VPN);
        try {
            if (temporary.kind() == TemporaryDestination.Kind.TOPIC) {
                vpn.requirePublish(temporary.message(0));
            } else {
                vpn.requirePermission(
                        temporary.handle().kind(), temporary.handle().name(), Permission.READ_ONLY);
            }
            return true;
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.NOT_FOUND) {
                throw e;
            }
            return false;
        }
    }
}
