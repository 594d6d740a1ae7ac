package io.reprise.broker.model.management;

/**
 * A VPN's current settings.
 *
 * @param origin the random first half of the VPN's {@code replicationGroupMsgId} values
 * @param version increases with every change, and serves as the ETag
 */
public record VpnView(String name, long origin, VpnSettings settings, long version) {}
