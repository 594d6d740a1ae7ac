package io.reprise.broker.engine.replay.point;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.engine.log.CommitRange;
import io.reprise.broker.engine.maintenance.BackgroundTask;
import io.reprise.broker.engine.replay.feed.AckReader;
import io.reprise.broker.engine.replay.feed.LogReader;
import io.reprise.broker.engine.state.AckBlockCodec;
import io.reprise.broker.engine.state.index.LoggedIndex;
import io.reprise.broker.model.error.ErrorText;
import io.reprise.broker.model.replay.RestorePoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Follows the record of acknowledgements, to know which messages each restore point needs. It keeps a few numbers per point, and
 * the {@link RepeatedAcks}. Without points it does nothing. Thread-safe; only {@link #risk} and {@link #firstNeededCommitNo} never wait for the database.
 */
public final class PointCoverage implements BackgroundTask {
    /** The share of the log's quota, and of its age limit, that an endpoint's newest point may need without an alarm. */
    private static final int WARNING_PERCENT = 70;

    private static final int MAX_REPORTED_RISKS = 5;

    private final VpnCore core;
    private final Supplier<List<StoredPoint>> points;
    private final Map<StoredPoint, Needs> needs = new ConcurrentHashMap<>();
    private final PointEndpoints endpoints;
    private final RepeatedAcks repeats;
    private final RecoveryHistory recoveries;
    private volatile String risk = "";
    private Roaring64Bitmap erased = new Roaring64Bitmap();

    /** The count of erasures that {@link #erased} reflects. */
    private long erasures = -1;

    /** What a point's endpoints have acknowledged since, up to {@code readCommitNo}. */
    private static final class Needs {
        long readCommitNo;
        long oldestMsgId = Long.MAX_VALUE;
        boolean lacksMessages;
        boolean hasRepeats;

        volatile boolean lacksRecord;
        volatile boolean trimmed;

        Needs(StoredPoint point) {
            readCommitNo = point.commitNo();
        }
    }

    /** @param points supplies them oldest first */
    PointCoverage(VpnCore core, Supplier<List<StoredPoint>> points, RecoveryHistory recoveries) {
        this.core = core;
        this.endpoints = new PointEndpoints(core);
        this.repeats = new RepeatedAcks(core);
        this.points = points;
        this.recoveries = recoveries;
    }

    String risk() {
        return risk;
    }

    /** Returns the first commit that a point needs, unless trimming has passed that point. */
    long firstNeededCommitNo() {
        return points.get().stream()
                .filter(point -> !isLost(point))
                .mapToLong(point -> point.commitNo() + 1)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private boolean isLost(StoredPoint point) {
        Needs known = needs.get(point);
        return known != null && (known.trimmed || known.lacksRecord);
    }

    @Override
    public void runOnce() {
        refresh();
    }

    /** Reads the new acknowledgements, and returns all points, oldest first. */
    synchronized List<RestorePoint> update() {
        return refresh().stream().map(point -> point.view(isCovered(point))).toList();
    }

    private synchronized List<StoredPoint> refresh() {
        List<StoredPoint> all = points.get();
        needs.keySet().retainAll(Set.copyOf(all));
        if (!all.isEmpty()) {
            noteErasures();
        }
        long lastCommitNo = core.summary().lastCommitNo();
        List<StoredPoint> behind = all.stream()
                .filter(point -> !isLost(point) && needsOf(point).readCommitNo < lastCommitNo)
                .toList();
        if (!behind.isEmpty()) {
            read(behind, lastCommitNo);
        }
        endpoints.noteDeletions();
        repeats.follow(all.stream().filter(this::canRedoAll).toList(), lastCommitNo)
                .forEach(point -> needsOf(point).hasRepeats = true);
        risk = newestOfEachEndpoint(all).stream()
                .map(this::riskTo)
                .filter(text -> !text.isEmpty())
                .collect(ErrorText.joiningFirst(MAX_REPORTED_RISKS, "; "));
        return all;
    }

    /** Returns them newest first. The newest of all counts even if its endpoints have been deleted. */
    private List<StoredPoint> newestOfEachEndpoint(List<StoredPoint> all) {
        if (all.size() <= 1) {
            return all;
        }
        List<StoredPoint> newest = new ArrayList<>();
        List<EndpointConfig> withoutPoint = new ArrayList<>(core.directory().all());
        for (int n = all.size() - 1; n >= 0; n--) {
            if (withoutPoint.removeIf(all.get(n)::isFor) || newest.isEmpty()) {
                newest.add(all.get(n));
            }
        }
        return newest;
    }

    /** Returns the covered points that were taken for an endpoint, oldest first. */
    public List<StoredPoint> coveredFor(EndpointConfig endpoint) {
        return covered(point -> point.isFor(endpoint));
    }

    synchronized List<StoredPoint> covered(Predicate<StoredPoint> chosen) {
        return refresh().stream().filter(chosen.and(this::isCovered)).toList();
    }

    /** Returns the points, given oldest first, since which the endpoint has acknowledged one of these messages. */
    public List<StoredPoint> needingAny(List<StoredPoint> among, EndpointConfig endpoint, Roaring64Bitmap msgIds) {
        List<StoredPoint> unaffected = new ArrayList<>(among);
        if (!among.isEmpty()) {
            new AckReader(core).visit(new CommitRange(among.get(0).commitNo() + 1, Long.MAX_VALUE), (group, msgId) -> {
                if (group.endpointId() == endpoint.id() && msgIds.contains(msgId)) {
                    unaffected.removeIf(point -> group.isLostAfter(point.commitNo()));
                }
            });
        }
        return among.stream().filter(point -> !unaffected.contains(point)).toList();
    }

    /** Names the points without a gap whose endpoints have since acknowledged a message up to this id, or are among those given. */
    synchronized List<String> needing(long throughMsgId, List<EndpointConfig> waiting) {
        refresh();
        return points.get().stream()
                .filter(point -> isLogged(point) && !endpoints.lacksAny(point))
                .filter(point -> needsOf(point).oldestMsgId <= throughMsgId
                        || waiting.stream().anyMatch(point::isFor))
                .map(StoredPoint::name)
                .toList();
    }

    /** An erasure can hit messages that have been counted, so the record is read again. */
    private void noteErasures() {
        if (core.erasures() != erasures) {
            long seen = core.erasures();
            erased = ConsumedMessages.erased(core);
            erasures = seen;
            needs.forEach((point, known) -> known.readCommitNo = point.commitNo());
        }
    }

    private boolean isCovered(StoredPoint point) {
        return canRedoAll(point)
                && !endpoints.lacksAny(point)
                && recoveries.gap(point).isEmpty();
    }

    private boolean canRedoAll(StoredPoint point) {
        return isLogged(point) && !needsOf(point).hasRepeats;
    }

    private boolean isLogged(StoredPoint point) {
        return !isLost(point) && !needsOf(point).lacksMessages;
    }

    /** Whether the endpoint has taken the place of one that was deleted after the point. */
    synchronized boolean wasRecreated(StoredPoint point, EndpointConfig endpoint) {
        refresh();
        return endpoints.wasRecreated(point, endpoint);
    }

    private Needs needsOf(StoredPoint point) {
        return needs.computeIfAbsent(point, Needs::new);
    }

    /** Reads once for all points. The acknowledgements between two points' positions count alike, so they are merged. */
    private void read(List<StoredPoint> behind, long lastCommitNo) {
        NavigableSet<Long> starts = new TreeSet<>();
        behind.forEach(point -> starts.add(needsOf(point).readCommitNo + 1));
        Map<AckBlockCodec.Group, Roaring64Bitmap> merged = new HashMap<>();
        long recordedFrom = new AckReader(core)
                .visit(new CommitRange(starts.first(), lastCommitNo), (group, msgId) -> {
                    long start = Objects.requireNonNull(starts.floor(group.commitNo()));
                    merged.computeIfAbsent(
                                    new AckBlockCodec.Group(group.endpointId(), start, 0, group.recoveryCommitNo()),
                                    first -> new Roaring64Bitmap())
                            .addLong(msgId);
                })
                .commitNo();
        merged.forEach((group, msgIds) -> count(behind, group, msgIds));
        for (StoredPoint point : behind) {
            Needs known = needsOf(point);
            known.lacksRecord = known.lacksRecord
                    || recordedFrom > known.readCommitNo + 1
                    || !point.belongsTo(core.directory().replayLog());
            known.trimmed = known.oldestMsgId <= core.entries().logged().trimmedThroughMsgId();
            known.readCommitNo = lastCommitNo;
        }
    }

    private void count(List<StoredPoint> behind, AckBlockCodec.Group group, Roaring64Bitmap msgIds) {
        EndpointConfig endpoint = core.directory().byId(group.endpointId());
        endpoints.acknowledged(group.endpointId(), group.commitNo(), msgIds.last());
        List<Needs> affected = behind.stream()
                .filter(point -> endpoint != null && point.isFor(endpoint) && group.isLostAfter(point.commitNo()))
                .map(this::needsOf)
                .toList();
        boolean lacksMessages = affected.stream().anyMatch(known -> !known.lacksMessages)
                && (Roaring64Bitmap.intersects(erased, msgIds)
                        || new LogReader(core.store(), core.entries())
                                        .loggedAmong(msgIds)
                                        .getLongCardinality()
                                < msgIds.getLongCardinality());
        for (Needs known : affected) {
            known.oldestMsgId = Math.min(known.oldestMsgId, msgIds.first());
            known.lacksMessages |= lacksMessages;
        }
    }

    /** Notes that the record of acknowledgements now begins at this commit. */
    synchronized void recordTrimmed(long firstCommitNo) {
        points.get().stream()
                .filter(point -> point.commitNo() + 1 < firstCommitNo)
                .forEach(point -> needsOf(point).lacksRecord = true);
    }

    /** Messages that were published after the point count even before they are consumed. */
    private String riskTo(StoredPoint newest) {
        ReplayLogConfig log = core.directory().replayLog();
        if (isLogged(newest) && needsOf(newest).hasRepeats) {
            return "an endpoint has consumed a message twice since " + newest.label()
                    + ", and a recovery would redo it once";
        }
        Optional<String> lost = recoveries.gap(newest);
        if (lost.isPresent()) {
            return newest.label() + " is not covered: " + lost.get();
        }
        if (log == null || !isCovered(newest)) {
            return "the replay log no longer covers " + newest.label();
        }
        LoggedIndex index = core.entries().logged();
        long oldestMsgId = Math.min(needsOf(newest).oldestMsgId, newest.lastMsgId() + 1);
        long warningAgeMillis = log.settings().maxMsgAge().toMillis() * WARNING_PERCENT / 100;
        if (warningAgeMillis > 0
                && index.olderThan(core.clock().millis() - warningAgeMillis).throughMsgId() >= oldestMsgId) {
            return "the oldest message since " + newest.label() + " has reached " + WARNING_PERCENT
                    + " % of the replay log's maxMsgAge";
        }
        long neededBytes = index.sizeBytes() - index.entirelyBelow(oldestMsgId).sizeBytes();
        long percent = 100 * neededBytes / Math.max(1, log.settings().maxSpoolBytes());
        return percent < WARNING_PERCENT
                ? ""
                : "the messages since " + newest.label() + " take " + percent
                        + " % of the replay log's quota; trimming begins at 90 %";
    }
}
