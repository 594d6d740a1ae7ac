package io.reprise.broker.engine.replay.point;

import io.reprise.broker.engine.commit.ConfigurationPlan;
import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.engine.state.VpnState;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.error.ErrorText;
import io.reprise.broker.model.replay.RestorePointRequest;
import io.reprise.broker.model.replay.RestorePoints;
import io.reprise.broker.model.store.RestorePointRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** A VPN's restore points during one ownership epoch. The committer changes them as configuration [LOG.md L6, L39]. Thread-safe. */
public final class RestorePointCatalog {
    private final VpnCore core;
    private final Map<String, StoredPoint> points = new ConcurrentHashMap<>();
    private final PointCoverage coverage;
    private final RecoveryHistory recoveries;

    /** Reads the points from the database. */
    public RestorePointCatalog(VpnCore core, RecoveryHistory recoveries) {
        this.core = core;
        core.store().acks().restorePoints().forEach(row -> points.put(row.name(), StoredPoint.of(row)));
        this.recoveries = recoveries;
        this.coverage = new PointCoverage(core, this::all, recoveries);
    }

    public RecoveryHistory recoveries() {
        return recoveries;
    }

    public PointCoverage coverage() {
        return coverage;
    }

    /** Says how trimming threatens the newest point; empty if it does not. Never blocks. */
    public String describeRisk() {
        return coverage.risk();
    }

    /**
     * Names the covered points that need a logged message up to this id, oldest first. A message that still waits on a point's endpoint counts,
     * because it will be consumed after the point. Blocks on the committer and the database.
     */
    public List<String> brokenByTrim(long throughMsgId) {
        long oldestMsgId = core.entries().logged().oldestMsgId();
        if (points.isEmpty() || oldestMsgId == 0 || throughMsgId < oldestMsgId) {
            return List.of();
        }
        // Before the record is read, so that a message which is consumed meanwhile is in one of the two.
        List<EndpointConfig> waiting = core.callOnCommitter(state -> state.endpoints().stream()
                .filter(endpoint -> holdsAny(endpoint, oldestMsgId, throughMsgId))
                .flatMap(endpoint -> Stream.ofNullable(core.directory().byId(endpoint.id())))
                .toList());
        return coverage.needing(throughMsgId, waiting);
    }

    /** Names the covered points that the deletion of the log, or of these endpoints, breaks, oldest first. Blocks on the database. */
    public List<String> brokenByDeletion(boolean ofLog, List<EndpointConfig> endpoints) {
        return coverage.covered(point -> ofLog || endpoints.stream().anyMatch(point::isFor)).stream()
                .map(StoredPoint::name)
                .toList();
    }

    private static boolean holdsAny(EndpointState endpoint, long fromMsgId, long throughMsgId) {
        List<Long> firstIds = new ArrayList<>(List.of(endpoint.firstPostponedMsgId()));
        for (int lane : endpoint.laneNumbers()) {
            endpoint.forEachInLane(lane, fromMsgId, msgId -> {
                firstIds.add(msgId);
                return false;
            });
        }
        return firstIds.stream().anyMatch(msgId -> msgId >= fromMsgId && msgId <= throughMsgId);
    }

    /** Returns the points, oldest first. */
    public List<StoredPoint> all() {
        return points.values().stream()
                .sorted(Comparator.comparingLong(StoredPoint::commitNo).thenComparing(StoredPoint::name))
                .toList();
    }

    public StoredPoint require(String name) {
        return Optional.ofNullable(points.get(name)).orElseThrow(() -> notFound(name));
    }

    BrokerException notFound(String name) {
        return new BrokerException(
                ErrorCode.NOT_FOUND,
                "restore point '" + ErrorText.truncate(name) + "' does not exist in VPN '"
                        + core.store().vpn() + "'");
    }

    /** @param locator runs on the committer thread, and may refuse by throwing */
    void create(RestorePointRequest request, Function<VpnState, PointPosition> locator) {
        request.requireValidName();

        core.configure(state -> planStoring(pointAt(request, locator.apply(state), state), request))
                .await()
                .orThrow();
    }

    private StoredPoint pointAt(RestorePointRequest request, PointPosition position, VpnState state) {
        ReplayLogConfig log = core.directory().replayLog();
        if (log == null) {
            throw new BrokerException(
                    ErrorCode.REPLAY_DISABLED,
                    "A restore point needs a replay log, and VPN '"
                            + core.store().vpn() + "' has none");
        }
        long laterMsgId = state.entries().logged().firstMsgIdAtOrAfter(position.timeMillis() + 1);
        return new StoredPoint(
                request.name(),
                position,
                Math.min(log.createdMillis(), position.timeMillis()),
                laterMsgId == 0 ? state.lastMsgId() : laterMsgId - 1,
                ChosenEndpoints.canonical(core, request.endpoints()),
                request.applications(),
                request.backupIds());
    }

    private ConfigurationPlan planStoring(StoredPoint point, RestorePointRequest request) {
        recoveries.requireNoneSince(point.commitNo(), ChosenEndpoints.resolve(core, point.endpoints()));
        ConfigurationPlan plan = planRow(point, request.replace());
        StoredPoint replaced = points.get(point.name());
        return replaced == null || request.keepReplacedAs().isEmpty()
                ? plan
                : ConfigurationPlan.all(List.of(plan, planRow(replaced.renamed(request.keepReplacedAs()), true)));
    }

    private ConfigurationPlan planRow(StoredPoint point, boolean replace) {
        recoveries.requireUnused(point);
        boolean exists = points.containsKey(point.name());
        if (exists && !replace) {
            throw new BrokerException(
                    ErrorCode.ALREADY_EXISTS, point.label() + " already exists; replace=true moves it");
        }
        if (!exists && points.size() >= RestorePoints.MAX_POINTS) {
            throw BrokerException.refused(
                    ErrorCode.NOT_ALLOWED,
                    point.label(),
                    "the VPN has " + RestorePoints.MAX_POINTS + " restore points",
                    "a new one after deleting another");
        }
        RestorePointRow row = point.toRow(core.store().vpn());
        return new ConfigurationPlan(
                List.of(),
                exists ? writes -> writes.update(row) : writes -> writes.insert(row),
                () -> points.put(point.name(), point));
    }

    public void delete(String name) {
        core.configure(state -> planDeleting(require(name))).await().orThrow();
    }

    private ConfigurationPlan planDeleting(StoredPoint point) {
        recoveries.requireUnused(point);
        return new ConfigurationPlan(
                List.of(), writes -> writes.delete(point.toRow(core.store().vpn())), () -> points.remove(point.name()));
    }
}
