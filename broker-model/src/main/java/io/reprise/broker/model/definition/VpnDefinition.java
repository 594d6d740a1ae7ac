package io.reprise.broker.model.definition;

import io.reprise.broker.model.management.VpnSettings;
import java.util.List;

/**
 * The configuration of one VPN. It excludes messages, statistics, secrets and temporary endpoints.
 *
 * @param endpoints queues first, then topic endpoints, each sorted by name
 * @param replayLogs at most one in an export; a document with more is rejected
 * @param objects sorted by {@code ObjectName}
 */
public record VpnDefinition(
        String name,
        VpnSettings settings,
        List<EndpointDefinition> endpoints,
        List<ReplayLogDefinition> replayLogs,
        List<ObjectDefinition> objects) {}
