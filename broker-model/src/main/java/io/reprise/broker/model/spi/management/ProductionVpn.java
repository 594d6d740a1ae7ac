package io.reprise.broker.model.spi.management;

import io.reprise.broker.model.management.RetryDefaults;
import io.reprise.broker.model.management.VpnAttributes;
import java.util.Map;
import java.util.TreeMap;

/** The settings that the production checklist asks of a VPN, as the management API names them. */
public final class ProductionVpn {
    /** Twice an endpoint's default quota, so that one full queue does not stop the others. */
    public static final long SPOOL_QUOTA_MEGABYTES = 10_000;

    public static final long SPOOL_RESERVE_PERCENT = 10;
    public static final long SNAPSHOT_QUOTA_MEGABYTES = 5_000;
    public static final long REPLAY_LOG_QUOTA_MEGABYTES = 5_000;
    public static final String REPLAY_LOG_NAME = "all";

    private ProductionVpn() {}

    /** Returns the retry defaults, the quotas and closed access, in a map that the caller may change. */
    public static Map<String, Object> vpnAttributes() {
        Map<String, Object> attributes = new TreeMap<>(RetryDefaults.PRODUCTION.vpnAttributes());
        attributes.put(VpnAttributes.MAX_SPOOL_USAGE.name(), SPOOL_QUOTA_MEGABYTES);
        attributes.put(VpnAttributes.MAX_SNAPSHOT_USAGE.name(), SNAPSHOT_QUOTA_MEGABYTES);
        attributes.put(VpnAttributes.CLOSED.name(), true);
        return attributes;
    }

    /** Returns the replay log, with its name, in a map that the caller may change. */
    public static Map<String, Object> replayLogAttributes() {
        Map<String, Object> attributes = new TreeMap<>();
        attributes.put("replayLogName", REPLAY_LOG_NAME);
        attributes.put("ingressEnabled", true);
        attributes.put("egressEnabled", true);
        attributes.put("maxSpoolUsage", REPLAY_LOG_QUOTA_MEGABYTES);
        return attributes;
    }
}
