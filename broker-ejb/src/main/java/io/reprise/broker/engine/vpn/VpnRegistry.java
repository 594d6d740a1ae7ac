package io.reprise.broker.engine.vpn;

import io.reprise.broker.engine.commit.CommitCounters;
import io.reprise.broker.engine.maintenance.FaultTolerantTask;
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

/** A broker's VPNs. Each has its own supervisor, metrics and alarms, and fails alone. Thread-safe. */
final class VpnRegistry {
    private static final System.Logger LOG = SafeLogger.of(VpnRegistry.class);
    private static final Duration MIN_STOP_TIMEOUT = Duration.ofSeconds(1);

    private final ConcurrentSkipListMap<String, RegisteredVpn> vpns = new ConcurrentSkipListMap<>();
    private final Supplier<VpnCatalog> database;
    private final Supplier<String> databaseFaultSource;
    private final OwnedVpn.EngineContext context;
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
    VpnRegistry(
            Supplier<VpnCatalog> database,
            Supplier<String> databaseFaultSource,
            OwnedVpn.EngineContext context,
            EngineMetrics metrics,
            Alarms alarms,
            Events events) {
        this.database = database;
        this.capacity = new VpnCapacity(database);
        this.ownership = new VpnOwnership(database, context);
        this.databaseFaultSource = databaseFaultSource;
        this.context = context;
        this.metrics = metrics;
        this.alarms = alarms;
        this.events = events;
        metrics.registerAlarmsAndEvents(this::names, alarms, events);
        metrics.registerClockRefused(each ->
                supervisors().forEach(supervisor -> each.accept(supervisor.vpn(), supervisor.isIgnoringClockJump())));
        metrics.registerWaitingOperations(each ->
                supervisors().forEach(supervisor -> each.accept(supervisor.vpn(), supervisor.waitingOperations())));
    }

    private record RegisteredVpn(
            VpnSupervisor supervisor, @Nullable ScheduledFuture<?> alarmTask) {
        void cancelAlarmTask() {
            if (alarmTask != null) {
                alarmTask.cancel(false);
            }
        }
    }

    /** Returns the supervisor of a VPN, or null if the VPN is unknown or deleted. */
    @Nullable
    VpnSupervisor find(String name) {
        RegisteredVpn registration = vpns.get(name);
        return registration == null || registration.supervisor().isDeleted() ? null : registration.supervisor();
    }

    /** Returns the names in sorted order. */
    List<String> names() {
        return supervisors().stream().map(VpnSupervisor::vpn).toList();
    }

    /** Returns the supervisors, sorted by VPN name. */
    List<VpnSupervisor> supervisors() {
        return vpns.values().stream()
                .map(RegisteredVpn::supervisor)
                .filter(supervisor -> !supervisor.isDeleted())
                .toList();
    }

    /** Registers VPNs, and returns those that were not registered before. The caller must open them. */
    List<VpnSupervisor> registerAll(List<String> names) {
        List<VpnSupervisor> added = new ArrayList<>();
        for (String name : names) {
            VpnSupervisor supervisor = register(name);
            if (supervisor != null) {
                added.add(supervisor);
            }
        }
        return added;
    }

    /**
     * Detects VPNs that other brokers have created or deleted.
     *
     * @param timeout how long to wait for the commit thread of a deleted VPN to stop
     */
    void discover(Duration timeout) {
        followDefaultVpn();
        // List the known VPNs before reading the database. Otherwise a VPN created meanwhile would appear deleted, or
        // one deleted meanwhile would appear new.
        List<VpnSupervisor> known =
                vpns.values().stream().map(RegisteredVpn::supervisor).toList();
        List<String> storedNames = database.get().vpnNames();
        Set<String> knownNames = known.stream().map(VpnSupervisor::vpn).collect(Collectors.toSet());
        List<String> newNames =
                storedNames.stream().filter(name -> !knownNames.contains(name)).toList();
        registerAll(newNames).forEach(supervisor -> supervisor.scheduleOpen(0));
        known.stream()
                .filter(supervisor -> supervisor.isDeleted() || !storedNames.contains(supervisor.vpn()))
                .forEach(supervisor -> remove(supervisor, timeout));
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
            registerAll(created).forEach(supervisor -> supervisor.scheduleOpen(0));
            election.dueForTakeover().stream()
                    .flatMap(name -> Stream.ofNullable(find(name)))
                    .forEach(VpnSupervisor::onOwnerGone);
        });
    }

    /** Prepares this server for its first takeover. Blocks. */
    void warmUp() {
        TakeoverWarmUp.run(database.get(), context);
    }

    /** Registers a VPN for the caller to open. Returns null if it is already registered, or after close. */
    @Nullable
    VpnSupervisor register(String name) {
        if (closed || find(name) != null) {
            return null;
        }
        VpnSupervisor supervisor = newSupervisor(name);
        if (started) {
            supervisor.excludeFromReadiness();
        }
        RegisteredVpn added = new RegisteredVpn(supervisor, scheduleAlarmChecks(supervisor));
        RegisteredVpn winner = vpns.merge(name, added, VpnRegistry::replaceIfDeleted);
        if (winner != added) {
            added.cancelAlarmTask();
            return null;
        }
        return supervisor;
    }

    private static RegisteredVpn replaceIfDeleted(RegisteredVpn known, RegisteredVpn replacement) {
        if (!known.supervisor().isDeleted()) {
            return known;
        }
        known.cancelAlarmTask();
        return replacement;
    }

    private VpnSupervisor newSupervisor(String name) {
        return new VpnSupervisor(
                name,
                () -> open(name),
                context,
                new CommitCounters(),
                new VpnEvents(
                        metrics.commitListener(name),
                        events,
                        name,
                        context.threads().background()));
    }

    /** Stores a new VPN, if the pool has room for it. */
    void create(VpnName name, VpnSettings settings) {
        capacity.create(name, settings);
    }

    /** Throws if this node could not take a VPN over now. */
    void requireCanOwn(String name) {
        String fault = databaseFaultSource.get();
        if (!fault.isEmpty()) {
            throw new BrokerException(ErrorCode.DATABASE_UNAVAILABLE, "its database is unavailable: " + fault);
        }
        capacity.reserve(name);
    }

    /** Drains and releases a VPN. Calls wait for the next owner, so this uses only part of their timeout. */
    void handOver(VpnSupervisor supervisor, String node) {
        Duration limit = context.settings().publishTimeout();
        supervisor.handOver(node, limit.dividedBy(2), limit.dividedBy(6));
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

    /** Gives up all VPNs if another server owns the default VPN. Outside a cluster, a server must own them all [LOG.md L10]. */
    private void followDefaultVpn() {
        // Listed first, so that VPNs opened after a takeover of the default VPN are not released.
        List<OwnedVpn> owned = ownedVpns().toList();
        if (isStandby()) {
            owned.forEach(ownedVpn -> ownedVpn.stepDown("another broker owns VPN 'default'"));
            supervisors().stream()
                    .flatMap(supervisor -> Stream.ofNullable(supervisor.damaged()))
                    .forEach(DamagedVpn::release);
        }
    }

    boolean isStandby() {
        VpnSupervisor defaultVpn = find(Broker.DEFAULT_VPN);
        return !ownership.isClustered() && defaultVpn != null && defaultVpn.isServedElsewhere();
    }

    private Stream<OwnedVpn> ownedVpns() {
        return supervisors().stream().flatMap(supervisor -> Stream.ofNullable(supervisor.epochOrNull()));
    }

    private @Nullable ScheduledFuture<?> scheduleAlarmChecks(VpnSupervisor supervisor) {

        VpnAlarmMonitor monitor = new VpnAlarmMonitor(
                supervisor,
                alarms,
                databaseFaultSource,
                context.clock(),
                VpnAlarmMonitor.Thresholds.DEFAULTS,
                ownership.directory());
        FaultTolerantTask task = new FaultTolerantTask("alarm watch of VPN '" + supervisor.vpn() + "'", () -> {
            monitor.runOnce();
            new TrafficSampler(supervisor).runOnce();
        });

        long millis = context.settings().backgroundTaskInterval().toMillis();
        try {
            return context.threads().alarms().scheduleWithFixedDelay(task, millis, millis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            LOG.log(System.Logger.Level.WARNING, "alarm watch refused: the server is stopping", e);
            return null;
        }
    }

    /** Removes a deleted VPN: unregisters it, stops its commit thread and clears its alarms. */
    void remove(VpnSupervisor supervisor, Duration timeout) {
        supervisor.markDeleted();
        RegisteredVpn registration = vpns.get(supervisor.vpn());
        if (registration == null
                || registration.supervisor() != supervisor
                || !vpns.remove(supervisor.vpn(), registration)) {
            supervisor.stop(timeout);
            return;
        }
        registration.cancelAlarmTask();
        supervisor.stop(timeout);
        capacity.release(supervisor.vpn());
        metrics.removeVpn(supervisor.vpn());
        for (AlarmCode code : AlarmCode.values()) {
            alarms.set(code, supervisor.vpn(), Map.of(), context.clock().instant());
        }
    }

    /** Returns the fault found by the latest database check, or an empty string if there is none. */
    String databaseFault() {
        String fault = firstProblem(OwnedVpn::databaseFault);
        return fault.isEmpty() ? ownership.databaseFault() : fault;
    }

    /** Returns the database settings that could lose commits; empty if there are none, or if no VPN is running. */
    String unsafeSettings() {
        return firstProblem(ownedVpn -> ownedVpn.store().status().unsafeSettings());
    }

    private String firstProblem(Function<OwnedVpn, String> problem) {
        return ownedVpns()
                .map(problem)
                .filter(fault -> !fault.isEmpty())
                .findFirst()
                .orElse("");
    }

    /**
     * Stops all VPNs together. No new deliveries start. Running deliveries get up to {@code drain} to settle, and then
     * the commit threads get up to {@code stop}.
     *
     * @param drained runs before the commit threads stop
     */
    void close(Duration drain, Runnable drained, Duration stop) {
        closed = true;
        List<VpnSupervisor> all = new ArrayList<>();
        vpns.values().forEach(registration -> {
            all.add(registration.supervisor());
            registration.cancelAlarmTask();
        });
        all.forEach(VpnSupervisor::beginDrain);
        forEachWithDeadline(drain, Duration.ZERO, all, VpnSupervisor::drain);
        drained.run();
        forEachWithDeadline(stop, MIN_STOP_TIMEOUT, all, VpnSupervisor::stop);
        ownership.close();
    }

    /** Runs an action for each VPN with the time left of a shared timeout, but at least the minimum. */
    private static void forEachWithDeadline(
            Duration timeout, Duration minimum, List<VpnSupervisor> all, BiConsumer<VpnSupervisor, Duration> action) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        for (VpnSupervisor supervisor : all) {
            Duration remaining = Duration.ofNanos(deadlineNanos - System.nanoTime());
            action.accept(supervisor, remaining.compareTo(minimum) > 0 ? remaining : minimum);
        }
    }
}
