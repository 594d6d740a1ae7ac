package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.history.HistoryWriter;
import io.reprise.broker.engine.maintenance.BackgroundTask;
import io.reprise.broker.engine.maintenance.TaskAlarm;
import io.reprise.broker.engine.owner.OwnerDirectory;
import io.reprise.broker.engine.replay.AgingReplays;
import io.reprise.broker.engine.replay.point.RestorePointCatalog;
import io.reprise.broker.engine.replay.recovery.RecoveryCatalog;
import io.reprise.broker.engine.state.VpnSummary;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.vpn.Broker;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Periodically raises and clears the alarms of one VPN, whether or not this server serves it (see docs/reference/events.md). It reads only
 * values that are immediately available, and never waits for the commit thread or the database. Used by one thread at a time.
 */
final class VpnAlarmMonitor implements BackgroundTask {
    /** The commit thread counts as stalled when one commit takes longer than this. */
    static final Duration STALL_THRESHOLD = Duration.ofSeconds(10);

    private static final Duration LOSS_ALARM_DURATION = Duration.ofHours(24);

    private static final System.Logger LOG = SafeLogger.of(VpnAlarmMonitor.class);

    private final VpnSupervisor supervisor;
    private final Alarms alarms;
    private final Supplier<String> databaseFault;
    private final InstantSource clock;
    private final Thresholds thresholds;
    private final OwnerDirectory owners;
    private final SpoolAlarms spools;
    private final StorageAlarm storage = new StorageAlarm();
    private final OutageReport outage;
    private final TaskAlarm tasks;
    private long oldestPreparedCommitNo;
    private Instant oldestPreparedSince = Instant.EPOCH;

    /** @param databaseFault why the database cannot be used; empty if it can */
    VpnAlarmMonitor(
            VpnSupervisor supervisor,
            Alarms alarms,
            Supplier<String> databaseFault,
            InstantSource clock,
            Thresholds thresholds,
            OwnerDirectory owners) {
        this.owners = owners;
        this.thresholds = thresholds;
        this.supervisor = supervisor;
        this.alarms = alarms;
        this.databaseFault = databaseFault;
        this.clock = clock;
        this.spools = new SpoolAlarms(supervisor, alarms, clock);
        this.outage = new OutageReport(clock);
        this.tasks = new TaskAlarm(alarms, supervisor.vpn(), clock, databaseFault);
    }

    /**
     * The values above which alarms are raised.
     *
     * @param stalled the time that the commit thread spends on one commit
     * @param lagEntries the commits that a recovery would apply, at about 50,000 per second
     * @param prepared the time that a prepared XA branch stays in doubt
     */
    record Thresholds(Duration stalled, long lagEntries, Duration prepared) {
        static final Thresholds DEFAULTS = new Thresholds(STALL_THRESHOLD, 200_000, Duration.ofMinutes(10));
    }

    @Override
    public void runOnce() {
        String fault = databaseFault.get();
        String failure = supervisor.failure();
        setAlarm(AlarmCode.DATABASE_AWAY, !fault.isEmpty(), fault);
        // All VPNs share the database, and the default VPN always exists.
        if (supervisor.vpn().equals(Broker.DEFAULT_VPN)) {
            outage.observe(fault).ifPresent(line -> LOG.log(System.Logger.Level.WARNING, line));
        }
        setAlarm(AlarmCode.VPN_NOT_SERVED, fault.isEmpty() && !failure.isEmpty(), failure);
        checkStandby();
        setAlarm(AlarmCode.CLOCK_REFUSED, supervisor.isIgnoringClockJump(), "this machine's clock jumped");
        OwnedVpn ownedVpn = supervisor.epochOrNull();
        checkDatabase(ownedVpn);
        committer(ownedVpn);
        tasks.observeAll(ownedVpn == null ? Map.of() : ownedVpn.taskFailures());
        alarms.set(
                AlarmCode.INDEX_DAMAGED,
                supervisor.vpn(),
                ownedVpn == null ? Map.of() : ownedVpn.core().entries().damage().describe(),
                clock.instant());
        String excess = storage.check(ownedVpn == null ? null : ownedVpn.storage(), clock.instant());
        setAlarm(AlarmCode.STORAGE_NOT_RECLAIMED, !excess.isEmpty(), excess);
        String gap = ownedVpn == null
                ? ""
                : ownedVpn.state(HistoryWriter.class).gapAfter(clock.instant().minus(LOSS_ALARM_DURATION));
        setAlarm(AlarmCode.MESSAGE_HISTORY_INCOMPLETE, !gap.isEmpty(), gap);
        HeapAlarm.update(
                alarms,
                supervisor.vpn(),
                ownedVpn == null ? null : ownedVpn.core().room(),
                clock.instant());
        checkPreparedBranches(ownedVpn == null ? null : ownedVpn.core().summary());
        String lockedSlots = ownedVpn == null ? "" : ownedVpn.slots().describeLocked();
        setAlarm(AlarmCode.SLOT_LOCKED, !lockedSlots.isEmpty(), lockedSlots);
        String pointAtRisk = ownedVpn == null
                ? ""
                : ownedVpn.state(RestorePointCatalog.class).describeRisk();
        setAlarm(AlarmCode.RESTORE_POINT_AT_RISK, !pointAtRisk.isEmpty(), pointAtRisk);
        String failedRecoveries =
                ownedVpn == null ? "" : ownedVpn.state(RecoveryCatalog.class).describeFailures();
        setAlarm(AlarmCode.RECOVERY_FAILED, !failedRecoveries.isEmpty(), failedRecoveries);
        if (ownedVpn != null) {
            spools.check(ownedVpn.core());
            alarms.set(
                    AlarmCode.REPLAY_FALLING_BEHIND,
                    supervisor.vpn(),
                    new LaggingReplays(
                                    ownedVpn.core(),
                                    ownedVpn.state(RecoveryCatalog.class).holds(),
                                    ownedVpn.state(AgingReplays.class))
                            .describe(),
                    clock.instant());
        }
    }

    /** In a cluster, another owner is normal, unless it is a single server and has no address. */
    private void checkStandby() {
        boolean ownedElsewhere = supervisor.status() == VpnStatus.FENCED || supervisor.isServedElsewhere();
        boolean unrouted = owners.membership().isEmpty()
                || owners.owner(supervisor.vpn())
                        .filter(owner -> owner.address().isEmpty())
                        .isPresent();
        setAlarm(AlarmCode.VPN_STANDS_BY, ownedElsewhere && unrouted, supervisor.detail());
    }

    private void checkDatabase(@Nullable OwnedVpn ownedVpn) {
        String unsafe = ownedVpn == null ? "" : ownedVpn.store().status().unsafeSettings();
        setAlarm(AlarmCode.DATABASE_UNSAFE, !unsafe.isEmpty(), unsafe);
        String rollback = supervisor.rollbackSince(clock.instant().minus(LOSS_ALARM_DURATION));
        setAlarm(AlarmCode.DATABASE_ROLLED_BACK, !rollback.isEmpty(), rollback);
    }

    private void committer(@Nullable OwnedVpn ownedVpn) {
        Duration busy = ownedVpn == null ? Duration.ZERO : ownedVpn.core().committerBusyTime();
        setAlarm(
                AlarmCode.COMMITTER_STALLED,
                busy.compareTo(thresholds.stalled()) > 0,
                "one commit has taken " + busy.toSeconds() + " s; "
                        + (ownedVpn == null ? 0 : ownedVpn.core().waitingOperations()) + " operations wait");
        long lag = ownedVpn == null ? 0 : ownedVpn.checkpointLagEntries();
        setAlarm(AlarmCode.CHECKPOINT_LAGS, lag > thresholds.lagEntries(), "recovery would apply " + lag + " entries");
    }

    private void checkPreparedBranches(@Nullable VpnSummary summary) {
        long oldest = summary == null ? 0 : summary.oldestPreparedCommitNo();
        if (oldest != oldestPreparedCommitNo) {
            oldestPreparedCommitNo = oldest;
            oldestPreparedSince = clock.instant();
        }
        Duration age = Duration.between(oldestPreparedSince, clock.instant());
        setAlarm(
                AlarmCode.BRANCH_UNDECIDED,
                oldest != 0 && age.compareTo(thresholds.prepared()) > 0,
                "the oldest of " + (summary == null ? 0 : summary.preparedBranches())
                        + " prepared branches has been in doubt for " + age.toMinutes() + " min");
    }

    private void setAlarm(AlarmCode code, boolean active, String detail) {
        alarms.set(code, supervisor.vpn(), active ? Map.of("", detail) : Map.of(), clock.instant());
    }
}
