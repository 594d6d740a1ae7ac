package io.reprise.broker.model.management;

import java.time.Instant;
import java.util.Optional;

/**
 * An active or recently cleared alarm.
 *
 * @param vpnName the affected VPN
 * @param subject the display name of the affected object; empty for the VPN itself
 * @param detail describes the problem
 * @param since when the alarm was raised
 * @param cleared when it was cleared; empty while it is active
 */
public record AlarmView(
        AlarmCode code, String vpnName, String subject, String detail, Instant since, Optional<Instant> cleared) {}
