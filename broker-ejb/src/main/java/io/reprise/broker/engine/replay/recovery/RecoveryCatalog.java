package io.reprise.broker.engine.replay.recovery;

import io.reprise.broker.engine.commit.ConfigurationPlan;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.redo.EndpointRedo;
import io.reprise.broker.engine.deliver.redo.RecoveryGate;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.feature.NodeCommits;
import io.reprise.broker.engine.replay.point.ApplicationAccess;
import io.reprise.broker.engine.replay.point.AwaitedCommits;
import io.reprise.broker.engine.replay.point.RecoveryHistory;
import io.reprise.broker.engine.replay.point.RestorePointCatalog;
import io.reprise.broker.engine.replay.point.StoredPoint;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.replay.RecoveryStatus;
import io.reprise.broker.model.store.RecoveryRow;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A VPN's recoveries during one ownership epoch. The committer changes them as configuration, and each unfinished one holds its endpoints
 * with a {@link RecoveryGate} [LOG.md L46]. Thread-safe. Its monitor belongs to {@link RecoverySteps}.
 */
public final class RecoveryCatalog implements RecoveryHistory {

    /** The limit of stored recoveries. The rows of unfinished single replays have a separate limit of the same size. */
    static final int MAX_RECOVERIES = 64;

    private static final System.Logger LOG = SafeLogger.of(RecoveryCatalog.class);

    private final VpnCore core;
    private final NodeCommits commits;
    private final Map<Long, AwaitedCommits> awaitedById = new ConcurrentHashMap<>();
    private final Map<Long, AwaitedCommits> abandonedById = new ConcurrentHashMap<>();
    private final Map<Long, RedoPace> paceById = new ConcurrentHashMap<>();
    private final RestorePointCatalog points;
    private final RecoveryHolds holds;
    private final NavigableMap<Long, StoredRecovery> recoveries = new ConcurrentSkipListMap<>();
    private final NavigableMap<Long, UnfinishedReplay> replays = new ConcurrentSkipListMap<>();

    /** Reads the recoveries and their restore points from the database, before any consumer is bound. */
    public RecoveryCatalog(VpnCore core, NodeCommits commits) {
        this.commits = commits;
        this.core = core;
        this.holds = new RecoveryHolds(core, this);
        this.points = new RestorePointCatalog(core, this);
        core.store().acks().recoveries().forEach(row -> put(RedoRecord.of(row)));
        unfinished().forEach(this::setGates);
        unfinished()
                .forEach(recovery -> new RecoveryCheck(core, recovery).gate().ifPresent(RecoveryGate::markResumed));
        unfinished().forEach(holds::update);
    }

    public RecoveryHolds holds() {
        return holds;
    }

    public RestorePointCatalog points() {
        return points;
    }

    List<StoredRecovery> all() {
        return List.copyOf(recoveries.values());
    }

    List<StoredRecovery> unfinished() {
        return recoveries.values().stream()
                .filter(recovery -> !recovery.state().hasEnded())
                .toList();
    }

    public StoredRecovery require(long id) {
        return Optional.ofNullable(recoveries.get(id))
                .orElseThrow(() -> new BrokerException(
                        ErrorCode.NOT_FOUND,
                        "recovery " + id + " does not exist in VPN '"
                                + core.store().vpn() + "'"));
    }

    /** Names the failed recoveries, whose endpoints deliver nothing; empty if there are none. Never blocks. */
    public String describeFailures() {
        return unfinished().stream()
                .filter(recovery -> recovery.state() == RecoveryState.FAILED)
                .map(recovery ->
                        recovery.label() + " has failed. " + recovery.progress().reason())
                .collect(Collectors.joining(" "));
    }

    long nextId() {
        return recoveries.isEmpty() ? 1 : recoveries.lastKey() + 1;
    }

    long nextReplayId() {
        return replays.isEmpty() ? 1 : replays.lastKey() + 1;
    }

    @Override
    public void requireNoneSince(long commitNo, List<EndpointConfig> endpoints) {
        for (StoredRecovery recovery : recoveries.descendingMap().values()) {
            if (recovery.commits().last() > commitNo && endpoints.stream().anyMatch(recovery::includes)) {
                throw new BrokerException(
                        ErrorCode.NOT_ALLOWED,
                        "A backup during " + recovery.label()
                                + " gets no restore point, because it may lack work. Take it after the recovery has ended");
            }
        }
    }

    @Override
    public void requireTakenOutside(StoredPoint point, EndpointConfig endpoint) {
        for (StoredRecovery recovery : recoveries.values()) {
            if (recovery.includes(endpoint)
                    && recovery.commits().first() <= point.commitNo()
                    && point.commitNo() < recovery.commits().last()) {
                throw new BrokerException(
                        ErrorCode.NOT_ALLOWED,
                        point.label() + " was taken while " + endpoint.label() + " was in " + recovery.label()
                                + ". Use another point");
            }
        }
    }

    @Override
    public void requireUnused(StoredPoint point) {
        for (StoredRecovery recovery : unfinished()) {
            if (recovery.state() == RecoveryState.STOPPED
                    && recovery.request().restorePoint().equals(point.name())) {
                throw new BrokerException(
                        ErrorCode.NOT_ALLOWED,
                        "Recovery " + recovery.id() + " needs " + point.label() + ". Finish or cancel it first");
            }
        }
    }

    @Override
    public Optional<String> gap(StoredPoint point, EndpointConfig endpoint) {
        return losses().filter(lost -> lost.breaks(point, endpoint.id()))
                .findFirst()
                .map(LostWork::gap);
    }

    @Override
    public Optional<String> gap(StoredPoint point) {
        return losses().filter(lost -> lost.attempt().supersededCommitNos().keySet().stream()
                        .filter(endpointId -> lost.breaks(point, endpointId))
                        .flatMap(
                                endpointId -> Stream.ofNullable(core.directory().byId(endpointId)))
                        .anyMatch(point::isFor))
                .findFirst()
                .map(LostWork::gap);
    }

    /** Returns work that both the point's backup and the tables lack, while an older point could bring it back. */
    Optional<LostWork> standingBefore(StoredPoint point, List<EndpointConfig> endpoints) {
        return losses().filter(lost -> !lost.isAfter(point.commitNo())
                        && endpoints.stream().anyMatch(lost::standsOn)
                        && lost.isAfterAny(points.all()))
                .findFirst();
    }

    Stream<LostWork> losses() {
        return Stream.concat(replays.descendingMap().values().stream(), recoveries.values().stream())
                .map(LostWork::new);
    }

    /** Plans to store these records together. Runs on the committer thread. */
    ConfigurationPlan planStoring(List<? extends RedoRecord> changed) {
        List<RedoRecord> deleted = Stream.concat(
                        surplus(UnfinishedReplay.class, replays, changed),
                        surplus(StoredRecovery.class, recoveries, changed))
                .toList();
        return ConfigurationPlan.all(Stream.concat(
                        deleted.stream().map(this::planDeleting),
                        changed.stream().filter(next -> !deleted.contains(next)).map(this::planWriting))
                .toList());
    }

    private ConfigurationPlan planDeleting(RedoRecord old) {
        return new ConfigurationPlan(
                List.of(),
                writes -> writes.delete(old.toRow(core.store().vpn())),
                () -> tableOf(old).remove(old.id()));
    }

    private ConfigurationPlan planWriting(RedoRecord next) {
        RecoveryRow row = next.toRow(core.store().vpn());
        return new ConfigurationPlan(
                List.of(),
                tableOf(next).containsKey(next.id()) ? writes -> writes.update(row) : writes -> writes.insert(row),
                next instanceof StoredRecovery recovery ? () -> stored(recovery) : () -> put(next));
    }

    private Map<Long, ? extends RedoRecord> tableOf(RedoRecord attempt) {
        return attempt instanceof StoredRecovery ? recoveries : replays;
    }

    private void put(RedoRecord attempt) {
        if (attempt instanceof StoredRecovery recovery) {
            recoveries.put(recovery.id(), recovery);
        } else if (attempt instanceof UnfinishedReplay replay) {
            replays.put(replay.id(), replay);
        }
    }

    /** Returns the oldest records of one kind that must make room. Those that the coverage of a point depends on go last. */
    private <T extends RedoRecord> Stream<RedoRecord> surplus(
            Class<T> kind, Map<Long, T> kept, List<? extends RedoRecord> changed) {
        Map<Long, RedoRecord> after = new HashMap<>(kept);
        changed.stream().filter(kind::isInstance).forEach(next -> after.put(next.id(), next));
        if (after.size() <= MAX_RECOVERIES) {
            return Stream.empty();
        }
        if (kept.values().stream().noneMatch(RedoRecord::hasEnded)) {
            throw BrokerException.refused(
                    ErrorCode.NOT_ALLOWED,
                    "recovery",
                    "the VPN has " + MAX_RECOVERIES + " unfinished ones",
                    "a new one after another has ended");
        }
        List<StoredPoint> all = points.all();
        return kept.values().stream()
                .filter(RedoRecord::hasEnded)
                .map(old -> after.getOrDefault(old.id(), old))
                .sorted(Comparator.comparing((RedoRecord old) -> new LostWork(old).relevanceTo(all))
                        .thenComparingLong(RedoRecord::id))
                .limit(after.size() - MAX_RECOVERIES);
    }

    private void stored(StoredRecovery recovery) {
        setGates(recovery);
        holds.update(recovery);
        StoredRecovery before = recoveries.put(recovery.id(), recovery);
        if (before != null && before.state() == recovery.state()) {
            return;
        }
        LOG.log(
                recovery.state() == RecoveryState.FAILED ? System.Logger.Level.WARNING : System.Logger.Level.INFO,
                ("VPN '" + core.store().vpn() + "': " + recovery.label() + " is now "
                                + recovery.progress().reportedState().text() + ". "
                                + recovery.progress().reason())
                        .strip());
    }

    private void setGates(StoredRecovery recovery) {
        Map<EndpointRedo, Integer> members = new HashMap<>();
        recovery.generations()
                .forEach((endpointId, generation) -> Optional.ofNullable(
                                core.dispatch().endpoint(endpointId))
                        .ifPresent(dispatch -> members.put(EndpointRedo.of(dispatch), generation)));
        boolean redoes = recovery.state() == RecoveryState.REDOING
                && !recovery.awaitsRestart()
                && members.size() == recovery.generations().size();
        RecoveryGate gate = new RecoveryGate(
                recovery.label(),
                redoes ? members : Map.of(),
                recovery.request().options().batchSize());
        for (EndpointRedo member : members.keySet()) {
            if (!recovery.state().hasEnded()) {
                member.setGate(gate);
            } else if (member.gate()
                    .filter(held -> held.label().equals(recovery.label()))
                    .isPresent()) {
                member.setGate(null);
            }
        }
    }

    /** May block on the committer and on other nodes. */
    RecoveryStatus statusOf(StoredRecovery recovery, ApplicationAccess reader) {
        return new RecoveryCheck(core, new Redaction(reader).of(recovery))
                .status(awaitedBy(recovery), measurePace(recovery));
    }

    /** Blocks like {@link #statusOf}. */
    boolean isDrained(StoredRecovery recovery) {
        return new RecoveryCheck(core, recovery)
                .describeOpenWork(awaitedBy(recovery))
                .isEmpty();
    }

    private AwaitedCommits awaitedBy(StoredRecovery recovery) {
        awaitedById.keySet().retainAll(recoveries.keySet());
        return awaitedById.computeIfAbsent(
                recovery.id(),
                id -> new AwaitedCommits(core, commits, recovery.generations().keySet()));
    }

    /** See {@link RecoveryGate#checkAbandonedCommit}. May block on other nodes. */
    String describeAbandonedCommits(StoredRecovery recovery) {
        abandonedById.keySet().retainAll(recoveries.keySet());
        List<String> awaited = abandonedById
                .computeIfAbsent(
                        recovery.id(),
                        id -> new AwaitedCommits(
                                core, commits, recovery.generations().keySet()))
                .check(true);
        if (awaited.isEmpty()) {
            abandonedById.remove(recovery.id());
        }
        return AwaitedCommits.summarize(awaited);
    }

    /** Returns the remaining time of a redo, if that is known. Call it periodically. */
    Optional<Duration> measurePace(StoredRecovery recovery) {
        paceById.keySet().retainAll(recoveries.keySet());
        StoredRecovery.Progress progress = new RecoveryCheck(core, recovery).counted();
        return progress.state() == RecoveryState.REDOING
                ? paceById.computeIfAbsent(recovery.id(), id -> new RedoPace())
                        .observe(
                                core.clock().millis(),
                                Math.max(0, progress.total() - progress.redone() - progress.skipped()))
                : Optional.empty();
    }
}
