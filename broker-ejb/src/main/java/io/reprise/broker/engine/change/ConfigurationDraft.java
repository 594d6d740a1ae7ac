package io.reprise.broker.engine.change;

import io.reprise.broker.engine.commit.ConfigurationPlan;
import io.reprise.broker.engine.commit.LogHolds;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.engine.endpoint.VpnConfig;
import io.reprise.broker.engine.match.RoutingTable;
import io.reprise.broker.engine.object.ObjectReferences;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.Holdings;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.RetryDefaults;
import io.reprise.broker.model.selector.SelectorParser;
import io.reprise.broker.model.store.Vpn;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A pending change of a VPN's configuration, held as an overlay on the current configuration. The steps of the change
 * read and write the draft. Checks that depend on the final result run after all steps, so the order of the steps does
 * not matter. No change is visible outside the draft until its {@link #plan} is written. An instance is used once, by
 * the committer, the one thread that makes the VPN's durable changes [LOG.md L6].
 */
public final class ConfigurationDraft {
    private final String vpn;
    private final EndpointDirectory directory;
    private final RoutingTable routing;
    private final VpnState state;
    private final LogHolds holds;
    private final long nowMillis;
    private final Map<EndpointKey, Difference<EndpointConfig>> endpoints = new LinkedHashMap<>();
    private final DraftObjects objects;
    private final List<Runnable> checks = new ArrayList<>();
    private long nextEndpointId;
    private @Nullable VpnConfig changedVpn;
    private @Nullable Difference<ReplayLogConfig> replayLogChange;

    private record EndpointKey(EndpointKind kind, String name) {}

    private ConfigurationDraft(
            String vpn,
            EndpointDirectory directory,
            RoutingTable routing,
            VpnState state,
            LogHolds holds,
            long nowMillis) {
        this.holds = holds;
        this.vpn = vpn;
        this.directory = directory;
        this.routing = routing;
        this.state = state;
        this.nowMillis = nowMillis;
        this.objects = new DraftObjects(vpn, directory.objects());
        this.nextEndpointId = state.nextEndpointId();
    }

    public static ConfigurationDraft of(VpnCore core, VpnState state) {
        return new ConfigurationDraft(
                core.store().vpn(),
                core.directory(),
                core.routing(),
                state,
                core.replayLogQuota().holds(),
                core.clock().millis());
    }

    /** Creates a draft for a VPN that does not exist yet. It only validates, and may be used on any thread. */
    public static ConfigurationDraft ofNewVpn(String vpn, InstantSource clock) {
        EndpointDirectory directory = new EndpointDirectory();
        long now = clock.millis();
        directory.put(VpnConfig.of(new Vpn(vpn, 0, now, 0, "{}", 1)));
        directory.put(new EndpointConfig(
                Long.MAX_VALUE,
                EndpointKind.QUEUE,
                DeadMessageQueues.DEFAULT,
                DeadMessageQueues.defaultSettings(),
                1,
                now,
                List.of()));
        ObjectReferences.builtInObjects(now).forEach(directory.objects()::put);
        return new ConfigurationDraft(vpn, directory, new RoutingTable(), new VpnState(), new LogHolds(), now);
    }

    /** Runs a step on the committer, and waits until its change is on disk. Throws if the change is rejected. */
    public static void commit(VpnCore core, Consumer<ConfigurationDraft> step) {
        core.configure(state -> {
                    ConfigurationDraft draft = of(core, state);
                    step.accept(draft);
                    return draft.plan(core);
                })
                .await()
                .orThrow();
    }

    /** Like {@link #commit}, but returns the step's result, which later changes by other callers do not affect. */
    public static <T> T commitAndGet(VpnCore core, Function<ConfigurationDraft, T> step) {
        AtomicReference<@Nullable T> result = new AtomicReference<>();
        commit(core, draft -> result.set(step.apply(draft)));
        return Objects.requireNonNull(result.get());
    }

    String vpn() {
        return vpn;
    }

    BrokerException notFound(String label) {
        return new BrokerException(ErrorCode.NOT_FOUND, label + " does not exist in VPN '" + vpn + "'");
    }

    BrokerException alreadyExists(String label) {
        return new BrokerException(ErrorCode.ALREADY_EXISTS, label + " already exists in VPN '" + vpn + "'");
    }

    /** Throws {@code VERSION_CONFLICT} unless the expected version is the current one, or is -1 for any. */
    static void requireVersion(String label, long version, long expectedVersion) {
        if (expectedVersion >= 0 && version != expectedVersion) {
            throw BrokerException.refused(
                    ErrorCode.VERSION_CONFLICT, label, "version " + expectedVersion, "the current version, " + version);
        }
    }

    long nowMillis() {
        return nowMillis;
    }

    /** Returns the committed configuration, without this draft's changes. */
    EndpointDirectory directory() {
        return directory;
    }

    /** Returns the VPN's runtime state, which has the message counts and replay states. */
    VpnState state() {
        return state;
    }

    DraftObjects objects() {
        return objects;
    }

    /** Returns an endpoint as it will be after the change, or null. Accepts both names of the dead message queue. */
    @Nullable
    EndpointConfig endpoint(EndpointKind kind, String name) {
        boolean isAlias = kind == EndpointKind.QUEUE && name.equals(EndpointName.UNDELIVERED);
        Difference<EndpointConfig> difference =
                endpoints.get(new EndpointKey(kind, isAlias ? DeadMessageQueues.DEFAULT : name));
        return difference == null ? directory.byName(kind, name) : difference.after();
    }

    /** Returns the runtime state of an endpoint; null if it has none, as for a new endpoint. */
    @Nullable
    EndpointState endpointState(EndpointConfig endpoint) {
        return state.endpoint(endpoint.id());
    }

    Holdings holdings(EndpointConfig endpoint) {
        return Holdings.of(endpoint, directory, state::ownHoldings);
    }

    long newEndpointId() {
        return nextEndpointId++;
    }

    void put(EndpointConfig after) {
        SelectorParser.requireStorableLength(after.settings().selector());
        EndpointKey key = new EndpointKey(after.kind(), after.name());
        endpoints.merge(
                key, new Difference<>(directory.byId(after.id()), after), (old, changed) -> old.withAfter(after));
    }

    /** The endpoint need not be in the directory, which omits temporary endpoints left over from before the last takeover. */
    void remove(EndpointConfig removed) {
        endpoints.put(new EndpointKey(removed.kind(), removed.name()), new Difference<>(removed, null));
    }

    @Nullable
    ReplayLogConfig replayLog() {
        return replayLogChange == null ? directory.replayLog() : replayLogChange.after();
    }

    void putReplayLog(@Nullable ReplayLogConfig after) {
        replayLogChange = new Difference<>(directory.replayLog(), after);
    }

    VpnConfig vpnConfig() {
        return Objects.requireNonNullElse(changedVpn, directory.vpn());
    }

    RetryDefaults retryDefaults() {
        return RetryDefaults.of(vpnConfig().settings());
    }

    void put(VpnConfig after) {
        changedVpn = after;
    }

    /** Adds a check that runs after all steps. The check throws {@link BrokerException} if it fails. */
    void deferCheck(Runnable check) {
        checks.add(check);
    }

    /** Runs the deferred checks, and returns their failures. */
    List<BrokerException> problems() {
        List<BrokerException> problems = new ArrayList<>();
        List<Runnable> all = new ArrayList<>(checks);
        all.add(this::requireRoomForSubscriptions);
        all.add(new ReplayRouteCheck(this));
        Difference<ReplayLogConfig> log = replayLogChange;
        if (log != null) {
            all.add(() -> ReplayLogChangePlanner.requireUnneeded(log, state, holds, nowMillis));
        }
        for (Runnable check : all) {
            try {
                check.run();
            } catch (BrokerException refusal) {
                problems.add(refusal);
            }
        }
        return problems;
    }

    private void requireRoomForSubscriptions() {
        int addedSubscriptions = 0;
        for (Difference<EndpointConfig> each : endpoints.values()) {
            addedSubscriptions += subscriptionCount(each.after()) - subscriptionCount(each.before());
        }
        if (addedSubscriptions > 0) {
            routing.requireRoomFor(addedSubscriptions);
        }
    }

    private static int subscriptionCount(@Nullable EndpointConfig endpoint) {
        return endpoint == null ? 0 : endpoint.subscriptions().size();
    }

    int estimatedRows() {
        int rows = objects.rowCount();
        for (Difference<EndpointConfig> each : endpoints.values()) {
            rows += 1 + Math.abs(subscriptionCount(each.after()) - subscriptionCount(each.before()));
        }
        return rows;
    }

    /** Returns the plan that writes and applies the change, or throws the first of its {@link #problems}. */
    public ConfigurationPlan plan(VpnCore core) {
        problems().stream().findFirst().ifPresent(problem -> {
            throw problem;
        });
        List<ConfigurationPlan> parts = new ArrayList<>();
        VpnConfig vpnAfter = changedVpn;
        if (vpnAfter != null) {
            parts.add(new ConfigurationPlan(
                    List.of(), writes -> writes.update(vpnAfter.row()), () -> directory.put(vpnAfter)));
        }
        if (replayLogChange != null) {
            parts.add(new ReplayLogChangePlanner(vpn, directory).plan(replayLogChange, state, nowMillis));
        }
        EndpointChangePlanner endpointPlanner = new EndpointChangePlanner(core);
        endpoints.values().forEach(each -> parts.add(endpointPlanner.plan(each, state, nowMillis)));
        if (!endpoints.isEmpty()) {
            parts.add(new ConfigurationPlan(
                    List.of(), writes -> {}, () -> core.dispatch().releaseHeld()));
        }
        parts.add(objects.plan());
        return ConfigurationPlan.all(parts);
    }
}
