package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.duty.Duty;
import io.reprise.broker.engine.owner.OwnerDirectory;
import io.reprise.broker.engine.state.VpnFigures;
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
 * Periodically raises and clears the alarms of one VPN, whether or not this server serves it (see docs/events.md). It
 * reads only values that are immediately available, and never waits for the committer or the database. Used by one
 * thread at a time.
 */
final class AlarmWatch implements Duty {
    /** The committer counts as stalled when one entry takes longer than this. */
    static final Duration STALLED = Duration.ofSeconds(10);

    private static final Duration ROLLBACK_SHOWN = Duration.ofHours(24);

    private static final System.Logger LOG = SafeLogger.of(AlarmWatch.class);

    private final VpnLife life;
    private final Alarms alarms;
    private final Supplier<String> databaseFault;
    private final InstantSource clock;
    private final Limits limits;
    private final OwnerDirectory owners;
    private final SpoolAlarms spools;
    private final StorageAlarm storage = new StorageAlarm();
    private final OutageReport outage;
    private long oldestPreparedCommitNo;
    private Instant oldestPreparedSince = Instant.EPOCH;

    /** @param databaseFault why the database cannot be used; empty if it can */
    AlarmWatch(
            VpnLife life,
            Alarms alarms,
            Supplier<String> databaseFault,
            InstantSource clock,
            Limits limits,
            OwnerDirectory owners) {
        this.owners = owners;
        this.limits = limits;
        this.life = life;
        this.alarms = alarms;
        this.databaseFault = databaseFault;
        this.clock = clock;
        this.spools = new SpoolAlarms(life, alarms, clock);
        this.outage = new OutageReport(clock);
    }

    /**
     * The values above which alarms are raised.
     *
     * @param stalled the time that the committer spends on one entry
     * @param lagEntries the entries that a recovery would apply, at about 50,000 per second
     * @param prepared the time that a prepared branch stays in doubt
     */
    record Limits(Duration stalled, long lagEntries, Duration prepared) {
        static final Limits USUAL = new Limits(STALLED, 200_000, Duration.ofMinutes(10));
    }

    @Override
    public void runOnce() {
        String fault = databaseFault.get();
        String failure = life.failure();
        set(AlarmCode.DATABASE_AWAY, !fault.isEmpty(), fault);
        // All VPNs share the database, and the default VPN always exists.
        if (life.vpn().equals(Broker.DEFAULT_VPN)) {
            outage.observe(fault).ifPresent(line -> LOG.log(System.Logger.Level.WARNING, line));
        }
        set(AlarmCode.VPN_NOT_SERVED, fault.isEmpty() && !failure.isEmpty(), failure);
        standby();
        set(AlarmCode.CLOCK_REFUSED, life.isClockRefused(), "this machine's clock jumped");
        Tenure tenure = life.tenureOrNull();
        database(tenure);
        committer(tenure);
        String excess =
                storage.check(tenure == null ? null : tenure.core().entries().storage(), clock.instant());
        set(AlarmCode.STORAGE_NOT_RECLAIMED, !excess.isEmpty(), excess);
        prepared(tenure == null ? null : tenure.core().figures());
        if (tenure != null) {
            spools.look(tenure.core());
        }
    }

    /** In a cluster, another owner is normal, unless it is a single server and has no address. */
    private void standby() {
        boolean elsewhere = life.status() == VpnStatus.FENCED || life.isServedElsewhere();
        boolean unrouted = owners.membership().isEmpty()
                || owners.owner(life.vpn())
                        .filter(owner -> owner.address().isEmpty())
                        .isPresent();
        set(AlarmCode.VPN_STANDS_BY, elsewhere && unrouted, life.detail());
    }

    private void database(@Nullable Tenure tenure) {
        String unsafe = tenure == null ? "" : tenure.store().status().unsafeSettings();
        set(AlarmCode.DATABASE_UNSAFE, !unsafe.isEmpty(), unsafe);
        String rollback = life.rollbackSince(clock.instant().minus(ROLLBACK_SHOWN));
        set(AlarmCode.DATABASE_ROLLED_BACK, !rollback.isEmpty(), rollback);
    }

    private void committer(@Nullable Tenure tenure) {
        Duration busy = tenure == null ? Duration.ZERO : tenure.core().committerBusy();
        set(
                AlarmCode.COMMITTER_STALLED,
                busy.compareTo(limits.stalled()) > 0,
                "one commit has taken " + busy.toSeconds() + " s; "
                        + (tenure == null ? 0 : tenure.core().waitingOperations()) + " operations wait");
        long lag = tenure == null ? 0 : tenure.checkpointLagEntries();
        set(AlarmCode.CHECKPOINT_LAGS, lag > limits.lagEntries(), "recovery would apply " + lag + " entries");
    }

    private void prepared(@Nullable VpnFigures figures) {
        long oldest = figures == null ? 0 : figures.oldestPreparedCommitNo();
        if (oldest != oldestPreparedCommitNo) {
            oldestPreparedCommitNo = oldest;
            oldestPreparedSince = clock.instant();
        }
        Duration age = Duration.between(oldestPreparedSince, clock.instant());
        set(
                AlarmCode.BRANCH_UNDECIDED,
                oldest != 0 && age.compareTo(limits.prepared()) > 0,
                "the oldest of " + (figures == null ? 0 : figures.preparedBranches())
                        + " prepared branches has been in doubt for " + age.toMinutes() + " min");
    }

    private void set(AlarmCode code, boolean holds, String detail) {
        alarms.set(code, life.vpn(), holds ? Map.of("", detail) : Map.of(), clock.instant());
    }
}
