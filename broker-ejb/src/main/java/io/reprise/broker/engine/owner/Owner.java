package io.reprise.broker.engine.owner;

import java.time.Instant;

/**
 * The latest known owner of a VPN. It may still be recovering the VPN.
 *
 * @param address its transport address; empty for a broker that sends no heartbeats
 * @param released whether it has given up the VPN
 * @param heartbeatSeen whether its row has changed within half of {@code ownerSilence}
 * @param openingCommitNo the commit number of its takeover
 */
public record Owner(
        long epoch,
        String node,
        String address,
        boolean released,
        boolean heartbeatSeen,
        long openingCommitNo,
        Instant since) {}
