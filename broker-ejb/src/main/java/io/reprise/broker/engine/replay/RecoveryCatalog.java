package io.reprise.broker.engine.replay;

import io.reprise.broker.engine.commit.ConfigurationPlan;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.deliver.EndpointRedo;
import io.reprise.broker.engine.deliver.RecoveryGate;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.format.FormatLevel;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.model.replay.RecoveryState;
import io.reprise.broker.model.store.RecoveryRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A VPN's recoveries during one ownership epoch. The committer changes them as configuration, and each unfinished one holds its endpoints
 * with a {@link RecoveryGate} [LOG.md L46]. Thread-safe. Its monitor belongs to {@link RecoverySteps}.
 */
final class RecoveryCatalog {

    static final int MAX_RECOVERIES = 64;

    private static final System.Logger LOG = SafeLogger.of(RecoveryCatalog.class);

    private final VpnCore core;
    private final Supplier<List<StoredPoint>> points;
    private final NavigableMap<Long, StoredRecovery> recoveries = new ConcurrentSkipListMap<>();

    /** Reads the recoveries from the database, before any consumer is bound. */
    RecoveryCatalog(VpnCore core, Supplier<List<StoredPoint>> points) {
        this.core = core;
        this.points = points;
        if (core.formatLevel().allows(FormatLevel.THREE)) {
            core.store().acks().recoveries().forEach(row -> recoveries.put(row.recoveryId(), StoredRecovery.of(row)));
            unfinished().forEach(this::setGates);
        }
    }

    List<StoredRecovery> all() {
        return List.copyOf(recoveries.values());
    }

    List<StoredRecovery> unfinished() {
        return recoveries.values().stream()
                .filter(recovery -> !recovery.state().hasEnded())
                .toList();
    }

    StoredRecovery require(long id) {
        return Optional.ofNullable(recoveries.get(id))
                .orElseThrow(() -> new BrokerException(
                        ErrorCode.NOT_FOUND,
                        "recovery " + id + " does not exist in VPN '"
                                + core.store().vpn() + "'"));
    }

    long nextId() {
        return recoveries.isEmpty() ? 1 : recoveries.lastKey() + 1;
    }

    /** Refuses a backup of these endpoints at a commit, if their database may have been restored and not yet recovered. */
    void requireNoneSince(long commitNo, List<EndpointConfig> endpoints) {
        for (StoredRecovery recovery : recoveries.descendingMap().values()) {
            if (recovery.commits().last() > commitNo && endpoints.stream().anyMatch(recovery::includes)) {
                throw new BrokerException(
                        ErrorCode.NOT_ALLOWED,
                        "A backup during " + recovery.label()
                                + " gets no restore point, because it may lack work. Take it after the recovery has ended");
            }
        }
    }

    /** A point for other endpoints can be taken during a recovery, but is wrong for those that were being recovered. */
    void requireTakenOutside(StoredPoint point, EndpointConfig endpoint) {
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

    /** The database may already be restored, and could not be rolled forward without its point. */
    void requireUnused(StoredPoint point) {
        for (StoredRecovery recovery : unfinished()) {
            if (recovery.state() == RecoveryState.STOPPED
                    && recovery.request().restorePoint().equals(point.name())) {
                throw new BrokerException(
                        ErrorCode.NOT_ALLOWED,
                        "Recovery " + recovery.id() + " needs " + point.label() + ". Finish or cancel it first");
            }
        }
    }

    /** Returns work that the point's backup lacks, and that the endpoint's tables have got back since. */
    Optional<LostWork> uncovering(StoredPoint point, EndpointConfig endpoint) {
        return losses().filter(lost -> lost.uncovers(point, endpoint.id())).findFirst();
    }

    /** The same for any endpoint of the point. */
    Optional<LostWork> uncovering(StoredPoint point) {
        return losses().filter(lost -> lost.recovery().supersededCommitNos().keySet().stream()
                        .filter(endpointId -> lost.uncovers(point, endpointId))
                        .flatMap(
                                endpointId -> Stream.ofNullable(core.directory().byId(endpointId)))
                        .anyMatch(point::isFor))
                .findFirst();
    }

    /** Returns work that both the point's backup and the tables lack, while an older point could bring it back. */
    Optional<LostWork> standingBefore(StoredPoint point, List<EndpointConfig> endpoints) {
        return losses().filter(lost -> !lost.isAfter(point.commitNo())
                        && endpoints.stream().anyMatch(lost::standsOn)
                        && lost.isAfterAny(points.get()))
                .findFirst();
    }

    /** Stores that the endpoint redoes its work from this position, if a recovery has lost some since. Blocks on the database. */
    void supersede(long pointCommitNo, EndpointConfig endpoint) {
        if (standingAfter(pointCommitNo, endpoint).findAny().isPresent()) {
            core.configure(state -> planStoring(standingAfter(pointCommitNo, endpoint)
                            .map(lost -> lost.recovery().supersededOn(endpoint, state.lastCommitNo() + 1))
                            .toList()))
                    .await()
                    .orThrow();
        }
    }

    private Stream<LostWork> standingAfter(long pointCommitNo, EndpointConfig endpoint) {
        return losses().filter(lost -> lost.standsOn(endpoint) && lost.isAfter(pointCommitNo));
    }

    private Stream<LostWork> losses() {
        return recoveries.values().stream().map(LostWork::new);
    }

    /** Plans to store these recoveries together. Runs on the committer thread. */
    ConfigurationPlan planStoring(List<StoredRecovery> changed) {
        List<ConfigurationPlan> parts = new ArrayList<>();
        for (StoredRecovery recovery : changed) {
            RecoveryRow row = recovery.toRow(core.store().vpn());
            boolean exists = recoveries.containsKey(recovery.id());
            if (!exists && recoveries.size() >= MAX_RECOVERIES) {
                parts.add(planDeletingOldest());
            }
            parts.add(new ConfigurationPlan(
                    List.of(),
                    exists ? writes -> writes.update(row) : writes -> writes.insert(row),
                    () -> stored(recovery)));
        }
        return ConfigurationPlan.all(parts);
    }

    /** Those that the coverage of a point depends on go last. */
    private ConfigurationPlan planDeletingOldest() {
        List<StoredPoint> all = points.get();
        StoredRecovery oldest = recoveries.values().stream()
                .filter(recovery -> recovery.state().hasEnded())
                .min(Comparator.comparing((StoredRecovery recovery) -> new LostWork(recovery).relevanceTo(all))
                        .thenComparingLong(StoredRecovery::id))
                .orElseThrow(() -> BrokerException.refused(
                        ErrorCode.NOT_ALLOWED,
                        "recovery",
                        "the VPN has " + MAX_RECOVERIES + " unfinished ones",
                        "a new one after another has ended"));
        return new ConfigurationPlan(
                List.of(),
                writes -> writes.delete(oldest.toRow(core.store().vpn())),
                () -> recoveries.remove(oldest.id()));
    }

    private void stored(StoredRecovery recovery) {
        setGates(recovery);
        StoredRecovery before = recoveries.put(recovery.id(), recovery);
        if (before != null && before.state() == recovery.state()) {
            return;
        }
        LOG.log(
                recovery.state() == RecoveryState.FAILED ? System.Logger.Level.WARNING : System.Logger.Level.INFO,
                ("VPN '" + core.store().vpn() + "': " + recovery.label() + " is now "
                                + recovery.state().text() + ". "
                                + recovery.progress().reason())
                        .strip());
    }

    private void setGates(StoredRecovery recovery) {
        Map<EndpointRedo, Integer> members = new HashMap<>();
        recovery.generations()
                .forEach((endpointId, generation) -> Optional.ofNullable(
                                core.dispatch().endpoint(endpointId))
                        .ifPresent(dispatch -> members.put(dispatch.redo(), generation)));
        boolean redoes = recovery.state() == RecoveryState.REDOING
                && members.size() == recovery.generations().size();
        RecoveryGate gate = new RecoveryGate(recovery.label(), redoes ? members : Map.of());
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
}
