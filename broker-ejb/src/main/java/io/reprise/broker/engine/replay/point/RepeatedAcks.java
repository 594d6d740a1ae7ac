package io.reprise.broker.engine.replay.point;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.CommitRange;
import io.reprise.broker.engine.replay.feed.AckReader;
import io.reprise.broker.engine.state.AckBlockCodec.Group;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.roaringbitmap.longlong.Roaring64Bitmap;

/**
 * Finds the restore points since which an endpoint has acknowledged one message twice. A redo delivers it only once [LOG.md L45]. Each
 * acknowledged id is kept in a compressed bitmap while a covered point needs it, so the replay log bounds their number. A redo adds
 * none, because no point needs its acknowledgements. Blocks on the database. Not thread-safe.
 */
final class RepeatedAcks {

    private final VpnCore core;

    /** By endpoint, the ids of each <em>span</em>: the commits from one point to the next, as a group with the first of them. */
    private final Map<Long, Map<Group, Roaring64Bitmap>> spans = new HashMap<>();

    private List<StoredPoint> points = List.of();
    private long readCommitNo;

    RepeatedAcks(VpnCore core) {
        this.core = core;
    }

    /** Reads the new acknowledgements, and returns the points for which they repeat a message. */
    Set<StoredPoint> follow(List<StoredPoint> covered, long lastCommitNo) {
        if (!covered.equals(points)) {
            changePoints(covered);
        }
        Set<StoredPoint> found = new HashSet<>();
        if (!points.isEmpty() && readCommitNo < lastCommitNo) {
            Set<Group> repeating = new HashSet<>();
            read(lastCommitNo, repeating).forEach((span, msgIds) -> {
                spans.getOrDefault(span.endpointId(), Map.of()).forEach((other, otherIds) -> {
                    if (Roaring64Bitmap.intersects(msgIds, otherIds)) {
                        needing(span).stream()
                                .filter(point -> other.isLostAfter(point.commitNo()))
                                .forEach(found::add);
                    }
                });
                add(span, msgIds);
            });
            repeating.forEach(span -> found.addAll(needing(span)));
            readCommitNo = lastCommitNo;
        }
        return found;
    }

    /** Returns how many ids it keeps. */
    long size() {
        return spans.values().stream()
                .flatMap(ofEndpoint -> ofEndpoint.values().stream())
                .mapToLong(Roaring64Bitmap::getLongCardinality)
                .sum();
    }

    /** @param repeating receives the spans that have an id twice */
    private Map<Group, Roaring64Bitmap> read(long lastCommitNo, Set<Group> repeating) {
        NavigableSet<Long> starts = starts(points);
        Map<Group, Roaring64Bitmap> added = new HashMap<>();
        new AckReader(core)
                .visit(new CommitRange(Math.max(starts.first(), readCommitNo + 1), lastCommitNo), (group, msgId) -> {
                    Group span = spanOf(group, starts);
                    Roaring64Bitmap msgIds = added.computeIfAbsent(span, first -> new Roaring64Bitmap());
                    if (msgIds.contains(msgId)) {
                        repeating.add(span);
                    }
                    msgIds.addLong(msgId);
                });
        return added;
    }

    /** The span that a new point divides is read again, with those after it. A removed point's span joins the one before it. */
    private void changePoints(List<StoredPoint> next) {
        NavigableSet<Long> before = starts(points);
        for (StoredPoint point : next) {
            if (point.commitNo() < readCommitNo && !points.contains(point)) {
                readCommitNo = Objects.requireNonNullElse(before.floor(point.commitNo() + 1), 1L) - 1;
            }
        }
        points = next;
        NavigableSet<Long> starts = starts(points);
        Map<Group, Roaring64Bitmap> known = new HashMap<>();
        spans.values().forEach(known::putAll);
        spans.clear();
        known.forEach((span, msgIds) -> {
            if (span.commitNo() <= readCommitNo && starts.floor(span.commitNo()) != null) {
                msgIds.runOptimize();
                add(spanOf(span, starts), msgIds);
            }
        });
    }

    private void add(Group span, Roaring64Bitmap msgIds) {
        if (!needing(span).isEmpty()) {
            spans.computeIfAbsent(span.endpointId(), first -> new HashMap<>())
                    .computeIfAbsent(span, first -> new Roaring64Bitmap())
                    .or(msgIds);
        }
    }

    private List<StoredPoint> needing(Group span) {
        EndpointConfig endpoint = core.directory().byId(span.endpointId());
        return points.stream()
                .filter(point -> endpoint != null && point.isFor(endpoint) && span.isLostAfter(point.commitNo()))
                .toList();
    }

    private static Group spanOf(Group group, NavigableSet<Long> starts) {
        return new Group(
                group.endpointId(),
                Objects.requireNonNull(starts.floor(group.commitNo())),
                0,
                group.recoveryCommitNo());
    }

    private static NavigableSet<Long> starts(List<StoredPoint> points) {
        return points.stream().map(point -> point.commitNo() + 1).collect(Collectors.toCollection(TreeSet::new));
    }
}
