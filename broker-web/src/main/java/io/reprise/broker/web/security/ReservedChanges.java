package io.reprise.broker.web.security;

import io.reprise.broker.model.definition.DefinitionNames;
import io.reprise.broker.model.definition.Definitions;
import io.reprise.broker.model.definition.ImportPlan;
import io.reprise.broker.model.definition.PlannedAction;
import io.reprise.broker.model.definition.PlannedChange;
import io.reprise.broker.model.definition.VpnDefinition;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ReplayLogAttributes;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.management.VpnAttributes;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.object.ObjectKind;
import io.reprise.broker.model.object.ObjectName;
import io.reprise.broker.model.push.RestConsumerAttributes;
import io.reprise.broker.model.settings.Attribute;
import io.reprise.broker.model.settings.AttributeValues;
import java.util.List;
import java.util.stream.Stream;

/** Keeps the administrator of one VPN from taking more of what all VPNs share. Its methods throw {@code ACCESS_DENIED}. */
public final class ReservedChanges {
    private static final List<Attribute<Long>> VPN_QUOTAS = List.of(
            VpnAttributes.MAX_SPOOL_USAGE,
            VpnAttributes.MAX_MSG_HISTORY_USAGE,
            VpnAttributes.MAX_SNAPSHOT_USAGE,
            VpnAttributes.MAX_SNAPSHOTS,
            VpnAttributes.MAX_SNAPSHOT_BYTES,
            VpnAttributes.MAX_CACHE_BYTES,
            VpnAttributes.MAX_DUPLICATE_IDS);

    private ReservedChanges() {}

    public static void checkNewVpn(String name) {
        requireServerAdministrator("Creating the VPN '" + name + "'");
    }

    public static void check(VpnSettings before, VpnSettings after) {
        VPN_QUOTAS.forEach(quota ->
                checkQuota(quota, before.values().get(quota), after.values().get(quota)));
    }

    /** The log does not count towards the VPN's quota. */
    public static void check(ReplayLogSettings before, ReplayLogSettings after) {
        Attribute<Long> quota = ReplayLogAttributes.MAX_SPOOL_USAGE;
        checkQuota(quota, before.values().get(quota), after.values().get(quota));
    }

    /** The default quota of a new log is room that the VPN did not have, too. */
    public static void checkNew(ReplayLogSettings log) {
        Attribute<Long> quota = ReplayLogAttributes.MAX_SPOOL_USAGE;
        checkQuota(quota, 0, log.values().get(quota));
    }

    /** The quota is lost with the log, so the VPN's administrator could not create it again. */
    public static void checkDeletion(ReplayLogSettings log) {
        if (log.values().get(ReplayLogAttributes.MAX_SPOOL_USAGE) > 0) {
            requireServerAdministrator("Deleting a replay log that has a quota, like creating one,");
        }
    }

    /** A webhook could send another team's secret to a host of this team. */
    public static void check(ObjectName name, AttributeValues after) {
        if (name.kind() == ObjectKind.REST_CONSUMER
                && !after.get(RestConsumerAttributes.CREDENTIAL_NAME).isEmpty()) {
            requireServerAdministrator("Configuring " + name.label() + ", which uses the server's credential store,");
        }
    }

    /** Checks the plan of an import. The attributes that a merge leaves alone are only in {@code current}. */
    public static void check(ImportPlan plan, Definitions current, Definitions document) {
        for (PlannedChange change : plan.changes()) {
            if (change.action() == PlannedAction.DELETE && change.collection().equals(DefinitionNames.REPLAY_LOGS)) {
                vpnOf(change, current)
                        .flatMap(vpn -> vpn.replayLogs().stream())
                        .forEach(log -> checkDeletion(log.settings()));
            }
            if (change.action() != PlannedAction.CREATE && change.action() != PlannedAction.CHANGE) {
                continue;
            }
            boolean isNew = change.action() == PlannedAction.CREATE;
            if (change.collection().equals(DefinitionNames.VPNS)) {
                if (isNew) {
                    checkNewVpn(change.vpn());
                }
                VPN_QUOTAS.forEach(quota -> checkQuota(quota, change));
            } else if (change.collection().equals(DefinitionNames.REPLAY_LOGS)) {
                if (isNew) {
                    vpnOf(change, document)
                            .flatMap(vpn -> vpn.replayLogs().stream())
                            .forEach(log -> checkNew(log.settings()));
                }
                checkQuota(ReplayLogAttributes.MAX_SPOOL_USAGE, change);
            } else if (change.collection().equals(ObjectKind.REST_CONSUMER.collection())) {
                ObjectName name = new ObjectName(ObjectKind.REST_CONSUMER, change.owner(), change.name());
                Stream.concat(vpnOf(change, current), vpnOf(change, document))
                        .flatMap(vpn -> vpn.objects().stream())
                        .filter(object -> object.name().equals(name))
                        .forEach(object -> check(name, object.values()));
            }
        }
    }

    private static Stream<VpnDefinition> vpnOf(PlannedChange change, Definitions definitions) {
        return definitions.vpns().stream().filter(vpn -> vpn.name().equals(change.vpn()));
    }

    private static void checkQuota(Attribute<Long> quota, PlannedChange change) {
        change.attributes().stream()
                .filter(attribute -> attribute.name().equals(quota.name()))
                .forEach(attribute -> checkQuota(quota, (Long) attribute.from(), (Long) attribute.to()));
    }

    private static void checkQuota(Attribute<Long> quota, long before, long after) {
        boolean raised = quota.isUnlimitedAtZero() ? before != 0 && (after == 0 || after > before) : after > before;
        if (raised) {
            requireServerAdministrator("Changing " + quota.name() + " from " + before + " to " + after);
        }
    }

    private static void requireServerAdministrator(String change) {
        if (!RequestRoles.onServer(Roles.ADMIN)) {
            throw new BrokerException(
                    ErrorCode.ACCESS_DENIED, change + " requires the role " + Roles.ADMIN + " for the whole server");
        }
    }
}
