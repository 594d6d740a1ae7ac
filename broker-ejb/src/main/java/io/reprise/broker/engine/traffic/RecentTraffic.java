package io.reprise.broker.engine.traffic;

import io.reprise.broker.model.spi.management.TrafficSample;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * The last hour of a VPN's and its endpoints' traffic, for charts. Thread-safe.
 *
 * <p>An endpoint's reading is kept only if it differs from the one before, so idle endpoints cost next to nothing. If the
 * endpoints together exceed their limit, their charts all become shorter. The VPN's own chart always covers the hour.
 */
public final class RecentTraffic {
    private static final int INTERVAL_SECONDS = 10;
    private static final int WINDOW_SECONDS = 3_600;

    /** About 8 MB, and a whole hour for 277 endpoints that are always busy. */
    private static final int MAX_ENDPOINT_CHANGES = 100_000;

    private final int maxEndpointChanges;
    private final Deque<Point> vpn = new ArrayDeque<>();
    private final Map<Long, Series> endpoints = new HashMap<>();

    /** The seconds of the samples that the endpoints' charts cover. */
    private final Deque<Long> endpointSeconds = new ArrayDeque<>();

    /** The totals and levels at one moment. The totals restart with each ownership epoch. */
    public record Reading(long published, long acknowledged, long redelivered, long stored, long inFlight) {
        static final Reading NONE = new Reading(0, 0, 0, 0, 0);
    }

    private record Point(long second, Reading reading) {}

    /** An endpoint's reading before its first change, and the changes since. */
    private static final class Series {
        Reading initial = Reading.NONE;
        final Deque<Point> changes = new ArrayDeque<>(1);

        Reading latest() {
            return changes.isEmpty() ? initial : changes.getLast().reading;
        }

        void forgetThrough(long second) {
            while (!changes.isEmpty() && changes.getFirst().second <= second) {
                initial = changes.removeFirst().reading;
            }
        }
    }

    public RecentTraffic() {
        this(MAX_ENDPOINT_CHANGES);
    }

    RecentTraffic(int maxEndpointChanges) {
        this.maxEndpointChanges = maxEndpointChanges;
    }

    public synchronized boolean isDue(long second) {
        return vpn.isEmpty() || Math.abs(second - vpn.getLast().second) >= INTERVAL_SECONDS;
    }

    /** Adds a sample. Endpoints that it omits have been deleted, and are forgotten. */
    public synchronized void add(long second, Reading ofVpn, Map<Long, Reading> byEndpointId) {
        if (!vpn.isEmpty() && second <= vpn.getLast().second) {
            // The clock was set back.
            vpn.clear();
            endpointSeconds.clear();
            endpoints.clear();
        }
        vpn.addLast(new Point(second, ofVpn));
        vpn.removeIf(point -> point.second < second - WINDOW_SECONDS);
        endpointSeconds.addLast(second);
        endpointSeconds.removeIf(earlier -> earlier < second - WINDOW_SECONDS);

        endpoints.keySet().retainAll(byEndpointId.keySet());
        byEndpointId.forEach((id, reading) -> {
            Series known = endpoints.get(id);
            if (!reading.equals(known == null ? Reading.NONE : known.latest())) {
                endpoints.computeIfAbsent(id, unused -> new Series()).changes.addLast(new Point(second, reading));
            }
        });
        while (forgetOldChanges() > maxEndpointChanges) {
            endpointSeconds.removeFirst();
        }
    }

    /** Returns the number of changes that remain. */
    private int forgetOldChanges() {
        int remaining = 0;
        for (Series series : endpoints.values()) {
            series.forgetThrough(endpointSeconds.getFirst());
            remaining += series.changes.size();
        }
        return remaining;
    }

    /** Returns the VPN's chart, which ends with the given current reading. */
    public synchronized List<TrafficSample> ofVpn(long second, Reading current) {
        return samples(new ArrayList<>(vpn), new Point(second, current));
    }

    /** Returns an endpoint's chart, which ends with the given current reading. It is 0 before the endpoint existed. */
    public synchronized List<TrafficSample> ofEndpoint(long id, long second, Reading current) {
        Series series = endpoints.getOrDefault(id, new Series());
        Iterator<Point> changes = series.changes.iterator();
        Point next = changes.hasNext() ? changes.next() : null;
        Reading reading = series.initial;
        List<Point> points = new ArrayList<>();
        for (long sampled : endpointSeconds) {
            if (next != null && next.second == sampled) {
                reading = next.reading;
                next = changes.hasNext() ? changes.next() : null;
            }
            points.add(new Point(sampled, reading));
        }
        return samples(points, new Point(second, current));
    }

    private static List<TrafficSample> samples(List<Point> points, Point now) {
        // The rate over a very short last interval would be erratic.
        points.removeIf(point ->
                point.second > now.second - INTERVAL_SECONDS / 2 || point.second < now.second - WINDOW_SECONDS);
        points.add(now);
        List<TrafficSample> samples = new ArrayList<>();
        Reading before = points.get(0).reading;
        for (Point point : points) {
            Reading after = point.reading;
            samples.add(new TrafficSample(
                    point.second,
                    increase(before.published, after.published),
                    increase(before.acknowledged, after.acknowledged),
                    increase(before.redelivered, after.redelivered),
                    after.stored,
                    after.inFlight));
            before = after;
        }
        return samples;
    }

    /** A total that has fallen was restarted from 0. */
    private static long increase(long before, long after) {
        return after < before ? after : after - before;
    }
}
