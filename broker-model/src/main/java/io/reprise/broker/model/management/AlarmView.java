package io.reprise.broker.model.management;

import java.time.Instant;
import java.util.Optional;

/**
 * An active or recently cleared alarm.
 *
 * @param vpnName the affected VPN
 * @param subject the display name of the affected object; empty for the VPN itself
 * @param detail describes the problem
 * @param teamDetail the detail for a user with roles for single VPNs. It says nothing of other VPNs or their users
 * @param since when the alarm was raised
 * @param cleared when it was cleared; empty while it is active
 */
public record AlarmView(
        AlarmCode code,
        String vpnName,
        String subject,
        String detail,
        String teamDetail,
        Instant since,
        Optional<Instant> cleared) {}
