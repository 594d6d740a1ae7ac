package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.feature.FeatureHost;
import io.reprise.broker.engine.maintenance.BackgroundTask;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.replay.EndpointNames;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RecoveryStatus;
import io.reprise.broker.model.spi.management.ApplicationServer;
import io.reprise.broker.model.vpn.Caller;
import java.util.Collections;
import java.util.List;

/**
 * Starts this node's applications when no recovery needs them stopped any longer. Each node asks the VPN's owner, because it may have been
 * down when the recovery was cancelled or went on. A standby cannot ask, so its applications stay stopped, with their alarm.
 */
public record ApplicationRelease(FeatureHost host) implements BackgroundTask {

    @Override
    public void runOnce() {
        host.applications()
                .local()
                .ifPresent(
                        server -> server.holds().stream().filter(this::hasEnded).forEach(server::release));
    }

    private boolean hasEnded(ApplicationServer.Hold hold) {
        List<RecoveryStatus> recoveries;
        try {
            recoveries =
                    host.replay().recoveries(Caller.management(hold.vpnName())).list();
        } catch (BrokerException e) {
            return e.code() == ErrorCode.NOT_FOUND;
        }
        return recoveries.stream()
                .filter(holder -> holder.id() == hold.recoveryId())
                .noneMatch(holder ->
                        recoveries.stream().anyMatch(other -> awaitsRestore(other) && isOrReplaces(other, holder)));
    }

    private static boolean awaitsRestore(RecoveryStatus recovery) {
        return !recovery.state().hasEnded() && recovery.state() != RecoveryState.REDOING;
    }

    private static boolean isOrReplaces(RecoveryStatus other, RecoveryStatus holder) {
        EndpointNames names = other.request().endpoints();
        EndpointNames held = holder.request().endpoints();
        return !Collections.disjoint(names.queues(), held.queues())
                || !Collections.disjoint(names.topicEndpoints(), held.topicEndpoints());
    }
}
