package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.ConsumerAlarms;
import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.engine.redelivery.ConsumerPolicy;
import io.reprise.broker.engine.redelivery.IngressCheck;
import io.reprise.broker.engine.retention.LogReaches;
import io.reprise.broker.engine.room.Reserve;
import io.reprise.broker.engine.state.VpnSummary;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.spi.management.Alarms;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Raises a VPN's alarms for filling quotas and for undeliverable or failing messages. Not thread-safe. */
record SpoolAlarms(VpnSupervisor supervisor, Alarms alarms, InstantSource clock) {
    private static final AlarmThreshold DEAD_MESSAGE_QUEUE = new AlarmThreshold(80, 75);
    private static final AlarmThreshold SPOOL = new AlarmThreshold(90, 85);

    /** A full log is trimmed to 90 % every few commits, so its usage is often just below that. */
    private static final AlarmThreshold REPLAY_LOG = new AlarmThreshold(89, 80);

    /** Updates the alarms of a VPN that this server serves. */
    void check(VpnCore core) {
        Set<Long> deadMessageQueues = deadMessageQueues(core);
        Map<String, String> held = new TreeMap<>();
        Map<String, String> consumersLost = new TreeMap<>();
        Map<String, String> skipped = new TreeMap<>();
        Map<String, String> overlong = new TreeMap<>();
        Map<String, String> discarded = new TreeMap<>();
        Map<String, String> atLimit = new TreeMap<>();
        Map<String, String> stalled = new TreeMap<>();
        long nowMillis = core.clock().millis();
        Map<String, String> failing = new TreeMap<>();
        Map<String, String> filling = new TreeMap<>();
        Map<String, String> fillingDeadMessageQueues = new TreeMap<>();
        for (EndpointConfig endpoint : core.directory().all()) {
            EndpointDispatch dispatch = core.dispatch().endpoint(endpoint.id());
            if (dispatch == null) {
                continue;
            }
            dispatch.observe(nowMillis, deadMessageQueues.contains(endpoint.id()));
            int count = dispatch.held();
            if (count > 0) {
                held.put(
                        endpoint.label(),
                        count + " messages are held"
                                + core.room()
                                        .explainHeldExpired(endpoint)
                                        .map(reason -> ": " + reason)
                                        .orElse(""));
            }
            dispatch.describeStrikeAlarm().ifPresent(detail -> consumersLost.put(endpoint.label(), detail));
            dispatch.overlongDelays().describe(nowMillis).ifPresent(detail -> overlong.put(endpoint.label(), detail));
            IngressCheck.describeLoss(core, dispatch).ifPresent(detail -> discarded.put(endpoint.label(), detail));
            ConsumerAlarms consumers = new ConsumerAlarms(dispatch);
            consumers.describeSkipped().ifPresent(detail -> skipped.put(endpoint.label(), detail));
            consumers.describeStalledFlow(nowMillis).ifPresent(detail -> atLimit.put(endpoint.label(), detail));
            core.replays().stall(endpoint.id(), nowMillis).ifPresent(reason -> stalled.put(endpoint.label(), reason));
            dispatch.oldestOftenFailed()
                    .filter(msgId -> ConsumerPolicy.isUnlimited(dispatch)
                            && !dispatch.redo().isSerial())
                    .ifPresent(msgId -> failing.put(
                            endpoint.label(),
                            "Message " + msgId + " has failed " + dispatch.attempts(msgId)
                                    + " times; set maxRedelivery to dead-letter it"));
            long usedBytes = dispatch.storedSummary().usedBytes();
            if (deadMessageQueues.contains(endpoint.id())) {
                describeFilling(
                                AlarmCode.DEAD_MESSAGE_QUEUE_FILLING,
                                endpoint.label(),
                                usedBytes,
                                core.room().reserveOf(endpoint))
                        .ifPresent(usage -> fillingDeadMessageQueues.put(
                                endpoint.label(), usage + core.room().remedies().nameLargestSourceOf(endpoint)));
            } else if (usedBytes > 0) {
                describeFilling(
                                AlarmCode.ENDPOINT_FILLING,
                                endpoint.label(),
                                usedBytes,
                                Reserve.none(endpoint.settings().maxSpoolBytes()))
                        .ifPresent(usage -> filling.put(endpoint.label(), usage));
            }
        }
        setAlarms(AlarmCode.MESSAGES_HELD, held);
        setAlarms(AlarmCode.REDELIVERY_UNBOUNDED, failing);
        setAlarms(AlarmCode.CONSUMERS_LOST, consumersLost);
        setAlarms(AlarmCode.MESSAGE_SKIPPED, skipped);
        setAlarms(AlarmCode.DELAY_TOO_LONG, overlong);
        setAlarms(AlarmCode.MESSAGES_DISCARDED, discarded);
        setAlarms(AlarmCode.CONSUMER_AT_LIMIT, atLimit);
        setAlarms(AlarmCode.REPLAY_STALLED, stalled);
        setAlarms(AlarmCode.ENDPOINT_FILLING, filling);
        setAlarms(AlarmCode.DEAD_MESSAGE_QUEUE_FILLING, fillingDeadMessageQueues);
        checkVpnQuotas(core);
        setAlarms(AlarmCode.REPLAY_LOG_FILLING, replayLogDetails(core));
        setAlarms(AlarmCode.REPLAY_LOG_TOO_SMALL, shortReachDetails(core));
    }

    private static Set<Long> deadMessageQueues(VpnCore core) {
        Set<String> names = new HashSet<>();
        for (EndpointConfig endpoint : core.directory().all()) {
            names.add(endpoint.settings().get(EndpointAttributes.DEAD_MSG_QUEUE));
            names.add(endpoint.settings().get(EndpointAttributes.EXPIRY_MSG_QUEUE));
        }
        return names.stream()
                .filter(name -> !name.isEmpty())
                .map(name -> core.directory().byName(EndpointKind.QUEUE, name))
                .filter(queue -> queue != null)
                .map(EndpointConfig::id)
                .collect(Collectors.toSet());
    }

    private void checkVpnQuotas(VpnCore core) {
        VpnSummary summary = core.summary();
        Reserve reserve = core.room().vpnReserve();
        long usedBytes =
                reserve.exists() ? core.room().usage().sizeBytes() : summary.spooledBytes() + summary.reservedBytes();
        setAlarms(
                AlarmCode.VPN_SPOOL_FILLING,
                describeFilling(AlarmCode.VPN_SPOOL_FILLING, "", usedBytes, reserve)
                        .map(usage -> Map.of("", usage + core.room().remedies().forQuota()))
                        .orElse(Map.of()));
        Reserve snapshots = Reserve.none(core.directory().vpn().settings().maxSnapshotUsageBytes());
        setAlarms(
                AlarmCode.SNAPSHOTS_FILLING,
                describeFilling(AlarmCode.SNAPSHOTS_FILLING, "", summary.snapshotBytes(), snapshots)
                        .map(usage -> Map.of("", usage))
                        .orElse(Map.of()));
    }

    /** Refusals begin at the reserve, so the threshold applies to the rest of the quota. */
    private Optional<String> describeFilling(AlarmCode code, String subject, long usedBytes, Reserve reserve) {
        AlarmThreshold threshold = code == AlarmCode.DEAD_MESSAGE_QUEUE_FILLING ? DEAD_MESSAGE_QUEUE : SPOOL;
        long limitBytes = reserve.unreservedBytes();
        return threshold.mayBeOver(usedBytes, limitBytes)
                        && threshold.isOver(usedBytes, limitBytes, alarms.isActive(code, supervisor.vpn(), subject))
                ? Optional.of(AlarmThreshold.describeUsage(usedBytes, reserve.quotaBytes())
                        + (reserve.exists() ? ", of which the last " + reserve.percent() + " % are reserved" : ""))
                : Optional.empty();
    }

    /** Trimming keeps the log at or just below 90 %, so it counts as full while it is being trimmed. */
    private Map<String, String> replayLogDetails(VpnCore core) {
        ReplayLogConfig log = core.directory().replayLog();
        if (log == null) {
            return Map.of();
        }
        long quotaBytes = log.settings().maxSpoolBytes();
        long usedBytes =
                core.summary().replayLog().usageBytes() + core.summary().reservedLogBytes();
        boolean wasRaised = alarms.isActive(AlarmCode.REPLAY_LOG_FILLING, supervisor.vpn(), log.name());
        boolean isTrimmed = supervisor.counters().trimmed.recent(clock.millis()).events() > 0
                && (log.settings().maxMsgAge().isZero()
                        || core.replayLogQuota().undercutsAgeLimit(core.clock().millis()));
        return REPLAY_LOG.isOver(usedBytes, quotaBytes, wasRaised || isTrimmed)
                ? Map.of(log.name(), AlarmThreshold.describeUsage(usedBytes, quotaBytes))
                : Map.of();
    }

    private static Map<String, String> shortReachDetails(VpnCore core) {
        ReplayLogConfig log = core.directory().replayLog();
        return log != null
                        && core.replayLogQuota().undercutsAgeLimit(core.clock().millis())
                ? Map.of(
                        log.name(),
                        "The log reaches back " + LogReaches.of(core).presentSeconds() + " s; maxMsgAge is "
                                + log.settings().maxMsgAge().toSeconds() + " s")
                : Map.of();
    }

    private void setAlarms(AlarmCode code, Map<String, String> details) {
        alarms.set(code, supervisor.vpn(), details, clock.instant());
    }
}
