package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.commit.CommitCounters;
import io.reprise.broker.engine.duty.SteadyDuty;
import io.reprise.broker.engine.metrics.EngineMetrics;
import io.reprise.broker.engine.repair.DamagedVpn;
import io.reprise.broker.engine.store.VpnCatalog;
import io.reprise.broker.engine.store.VpnStore;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.spi.management.Events;
import io.reprise.broker.model.vpn.Broker;
import io.reprise.broker.model.vpn.VpnName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The VPNs of a broker. Each has its own supervisor, metrics and alarms, so a failure in one does not affect the
 * others. Thread-safe.
 */
final class EngineVpns {
    private static final System.Logger LOG = SafeLogger.of(EngineVpns.class);
    private static final Duration LEAST_STOP = Duration.ofSeconds(1);

    private final ConcurrentSkipListMap<String, Served> vpns = new ConcurrentSkipListMap<>();
    private final Supplier<VpnCatalog> database;
    private final Supplier<String> databaseTrouble;
    private final Tenure.EngineParts parts;
    private final EngineMetrics metrics;
    private final Alarms alarms;
    private final Events events;
    private final VpnCapacity capacity;
    private final VpnOwnership ownership;
    private volatile boolean started;
    private volatile boolean closed;

    /**
     * @param database throws while the database is not connected
     * @param databaseFaultSource supplies why the database cannot be used; empty if it can
     */
    EngineVpns(
            Supplier<VpnCatalog> database,
            Supplier<String> databaseTrouble,
            Tenure.EngineParts parts,
            EngineMetrics metrics,
            Alarms alarms,
            Events events) {
        this.database = database;
        this.capacity = new VpnCapacity(database);
        this.ownership = new VpnOwnership(database, parts);
        this.databaseTrouble = databaseTrouble;
        this.parts = parts;
        this.metrics = metrics;
        this.alarms = alarms;
        this.events = events;
        metrics.alarmsAndEvents(this::names, alarms, events);
        metrics.clockRefused(each -> lives().forEach(life -> each.accept(life.vpn(), life.isClockRefused())));
        metrics.waitingOperations(each -> lives().forEach(life -> each.accept(life.vpn(), life.waitingOperations())));
    }

    private record Served(VpnLife life, @Nullable ScheduledFuture<?> alarmWatch) {
        void end() {
            if (alarmWatch != null) {
                alarmWatch.cancel(false);
            }
        }
    }

    /** Returns the supervisor of a VPN, or null if the VPN is unknown or deleted. */
    @Nullable
    VpnLife find(String name) {
        Served served = vpns.get(name);
        return served == null || served.life().isGone() ? null : served.life();
    }

    /** Returns the names in sorted order. */
    List<String> names() {
        return lives().stream().map(VpnLife::vpn).toList();
    }

    /** Returns the supervisors, sorted by VPN name. */
    List<VpnLife> lives() {
        return vpns.values().stream()
                .map(Served::life)
                .filter(life -> !life.isGone())
                .toList();
    }

    /** Registers VPNs, and returns those that were not registered before. The caller must open them. */
    List<VpnLife> enterAll(List<String> names) {
        List<VpnLife> entered = new ArrayList<>();
        for (String name : names) {
            VpnLife life = enter(name);
            if (life != null) {
                entered.add(life);
            }
        }
        return entered;
    }

    /**
     * Detects VPNs that other brokers have created or deleted.
     *
     * @param timeout how long to wait for the committer of a deleted VPN to stop
     */
    void look(Duration wait) {
        followDefaultVpn();
        // List the known VPNs before reading the database. Otherwise a VPN created meanwhile would appear deleted, or
        // one deleted meanwhile would appear new.
        List<VpnLife> known = vpns.values().stream().map(Served::life).toList();
        List<String> there = database.get().vpnNames();
        Set<String> knownNames = known.stream().map(VpnLife::vpn).collect(Collectors.toSet());
        List<String> others =
                there.stream().filter(name -> !knownNames.contains(name)).toList();
        enterAll(others).forEach(life -> life.openSoon(0));
        known.stream()
                .filter(life -> life.isGone() || !there.contains(life.vpn()))
                .forEach(life -> forget(life, wait));
    }

    VpnOwnership ownership() {
        return ownership;
    }

    /** Opens vacant VPNs as soon as it is this node's turn, including those that another node has just created. */
    void watchOwners() {
        started = true;
        ownership.watch(election -> {
            Set<String> known = Set.copyOf(vpns.keySet());
            List<String> created = election.read().stream()
                    .filter(name -> !known.contains(name))
                    .toList();
            enterAll(created).forEach(life -> life.openSoon(0));
            election.due().stream()
                    .flatMap(name -> Stream.ofNullable(find(name)))
                    .forEach(VpnLife::ownerGone);
        });
    }

    /** Prepares this server for its first takeover. Blocks. */
    void warmUp() {
        TakeoverWarmUp.run(database.get(), parts);
    }

    /**
     * Registers a VPN without opening it. Returns null if it is already registered, in which case the earlier caller
     * opens it.
     */
    @Nullable
    VpnLife enter(String name) {
        if (closed || find(name) != null) {
            return null;
        }
        VpnLife life = life(name);
        if (started) {
            life.stopAwaiting();
        }
        Served entered = new Served(life, watchAlarms(life));
        Served there = vpns.merge(name, entered, EngineVpns::succeeding);
        if (there != entered) {
            entered.end();
            return null;
        }
        return life;
    }

    private static Served succeeding(Served known, Served made) {
        if (!known.life().isGone()) {
            return known;
        }
        known.end();
        return made;
    }

    private VpnLife life(String name) {
        return new VpnLife(
                name,
                () -> open(name),
                parts,
                new CommitCounters(),
                new VpnEvents(
                        metrics.commitListener(name),
                        events,
                        name,
                        parts.threads().duties()));
    }

    /** Stores a new VPN, if the pool has room for it. */
    void create(VpnName name, VpnSettings settings) {
        capacity.create(name, settings);
    }

    /** Throws if this node could not take a VPN over now. */
    void requireCanOwn(String name) {
        String trouble = databaseTrouble.get();
        if (!trouble.isEmpty()) {
            throw new BrokerException(ErrorCode.DATABASE_UNAVAILABLE, "its database is unavailable: " + trouble);
        }
        capacity.reserve(name);
    }

    /** Drains and releases a VPN. Calls that need the next owner wait meanwhile, so this takes only a part of their time. */
    void handOver(VpnLife life, String node) {
        Duration limit = parts.settings().publishTimeout();
        life.handOver(node, limit.dividedBy(2), limit.dividedBy(6));
    }

    private VpnStore open(String name) {
        if (!name.equals(Broker.DEFAULT_VPN) && isStandby()) {
            throw new BrokerException(
                    ErrorCode.LIVE_OWNER_EXISTS, "VPN '" + name + "' is left to the broker that owns VPN 'default'");
        }
        if (closed) {
            throw new BrokerException(ErrorCode.LIVE_OWNER_EXISTS, "This broker is stopping");
        }
        capacity.reserve(name);
        return ownership.takeOver(name);
    }

    /** Outside a cluster, a server is ready only if it owns every VPN, so they all follow the default VPN [LOG.md L10]. */
    private void followDefaultVpn() {
        // Listed first, so that VPNs opened after a takeover of the default VPN are not released.
        List<Tenure> served = tenures().toList();
        if (isStandby()) {
            served.forEach(tenure -> tenure.stepDown("another broker owns VPN 'default'"));
            lives().stream().flatMap(life -> Stream.ofNullable(life.damaged())).forEach(DamagedVpn::release);
        }
    }

    boolean isStandby() {
        VpnLife first = find(Broker.DEFAULT_VPN);
        return !ownership.isClustered() && first != null && first.isServedElsewhere();
    }

    private Stream<Tenure> tenures() {
        return lives().stream().flatMap(life -> Stream.ofNullable(life.tenureOrNull()));
    }

    private @Nullable ScheduledFuture<?> watchAlarms(VpnLife life) {

        AlarmWatch watch = new AlarmWatch(
                life, alarms, databaseTrouble, parts.clock(), AlarmWatch.Limits.USUAL, ownership.directory());
        SteadyDuty duty = new SteadyDuty("alarm watch of VPN '" + life.vpn() + "'", () -> {
            // On this thread, because an exhausted pool blocks the background tasks.
            capacity.recheck(life);
            watch.runOnce();
        });

        long millis = parts.settings().dutyInterval().toMillis();
        try {
            return parts.threads().alarms().scheduleWithFixedDelay(duty, millis, millis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.WARNING, "alarm watch refused: the server is stopping", e);
            return null;
        }
    }

    /** Removes a deleted VPN: unregisters it, stops its committer and clears its alarms. */
    void forget(VpnLife life, Duration wait) {
        life.gone();
        Served served = vpns.get(life.vpn());
        if (served == null || served.life() != life || !vpns.remove(life.vpn(), served)) {
            life.stop(wait);
            return;
        }
        served.end();
        life.stop(wait);
        capacity.release(life.vpn());
        metrics.forget(life.vpn());
        for (AlarmCode code : AlarmCode.values()) {
            alarms.set(code, life.vpn(), Map.of(), parts.clock().instant());
        }
    }

    /** Returns the fault found by the latest database check, or an empty string if there is none. */
    String databaseFault() {
        String fault = first(Tenure::databaseFault);
        return fault.isEmpty() ? ownership.databaseFault() : fault;
    }

    /** Returns the database settings that could lose commits; empty if there are none, or if no VPN is running. */
    String unsafeSettings() {
        return first(tenure -> tenure.store().status().unsafeSettings());
    }

    private String first(Function<Tenure, String> problem) {
        return tenures()
                .map(problem)
                .filter(fault -> !fault.isEmpty())
                .findFirst()
                .orElse("");
    }

    /**
     * Stops all VPNs together. No new deliveries start. Running deliveries get up to {@code drain} to settle, and then
     * the committers get up to {@code stop}.
     *
     * @param drained runs before the committers stop
     */
    void close(Duration drain, Runnable drained, Duration stop) {
        closed = true;
        List<VpnLife> all = new ArrayList<>();
        vpns.values().forEach(served -> {
            all.add(served.life());
            served.end();
        });
        all.forEach(VpnLife::beginDrain);
        within(drain, Duration.ZERO, all, VpnLife::drain);
        drained.run();
        within(stop, LEAST_STOP, all, VpnLife::stop);
        ownership.close();
    }

    /**
     * Runs an action for each VPN under a shared deadline. Each call gets the remaining time, but not less than the
     * minimum.
     */
    private static void within(Duration time, Duration least, List<VpnLife> all, BiConsumer<VpnLife, Duration> what) {
        long deadlineNanos = System.nanoTime() + time.toNanos();
        for (VpnLife life : all) {
            Duration left = Duration.ofNanos(deadlineNanos - System.nanoTime());
            what.accept(life, left.compareTo(least) > 0 ? left : least);
        }
    }
}
