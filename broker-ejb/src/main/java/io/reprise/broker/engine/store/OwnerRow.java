package io.reprise.broker.engine.store;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import java.time.Instant;

/**
 * The stored owner of a VPN [LOG.md L7].
 *
 * @param epoch the number of the takeover; 0 if the VPN has never had an owner
 * @param touch changes with every heartbeat
 * @param address the owner's transport address; empty if there is no owner, or it sends no heartbeats
 * @param released whether the owner has given up the VPN
 * @param openingCommitNo the commit number of the takeover
 * @param since the time of the takeover, by the database's clock
 */
public record OwnerRow(
        String vpn,
        long epoch,
        long touch,
        String node,
        String address,
        boolean released,
        long openingCommitNo,
        Instant since) {

    /** If false, only the database's named lock shows whether the owner is alive. */
    public boolean usesHeartbeat() {
        return !address.isEmpty();
    }

    /** Returns the error for a broker that may not take over. */
    public BrokerException refusal() {
        return new BrokerException(
                ErrorCode.LIVE_OWNER_EXISTS,
                epoch == 0 || released
                        ? "VPN '" + vpn + "' is left to another node"
                        : "VPN '" + vpn + "' is owned by '" + node + "' since " + since);
    }
}
