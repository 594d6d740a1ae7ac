package io.reprise.broker.engine.metrics;

import io.reprise.broker.engine.metrics.BeanMetrics.Times;
import io.reprise.broker.engine.metrics.EndpointSample.Rank;
import io.reprise.broker.engine.metrics.EndpointSeries.Values;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Chooses the endpoints' details and the beans' histograms for one scrape. Prometheus drops a whole scrape that exceeds its job's
 * {@code sample_limit}, so these series share a small number of samples; see docs/monitoring.md. Not thread-safe.
 */
final class DetailBudget {
    /** A {@code sample_limit} is usually a multiple of this. */
    private static final int ROUND_SAMPLES = 1_000;

    private static final int USUAL_SAMPLES = 150;

    /** Ten backlogs can alert by name, however little room there is. */
    private static final int ALERT_SAMPLES = 20;

    private static final List<EndpointDetail> ALL = List.of(EndpointDetail.values());

    /** What the alert rules read. */
    private static final List<EndpointDetail> FOR_ALERTS =
            List.of(EndpointDetail.BACKLOG, EndpointDetail.RETRYING, EndpointDetail.LOSSES, EndpointDetail.REPLAY);

    private final List<Values> endpoints;
    private final List<Times> allBeans;
    private final Map<Values, Set<EndpointDetail>> granted = new IdentityHashMap<>();
    private final List<Times> grantedBeans = new ArrayList<>();
    private int samplesLeft;

    /** @param beans in the order of their claim */
    DetailBudget(List<Values> endpoints, List<Times> beans) {
        this.endpoints = endpoints.stream()
                .sorted(Comparator.comparingDouble(Values::backlog).reversed())
                .toList();
        this.allBeans = beans;
    }

    /** @param otherSamples the size of the scrape without the details and histograms */
    void distribute(boolean wantsAll, int otherSamples) {
        int room = Math.floorMod(-otherSamples, ROUND_SAMPLES);
        int budget = wantsAll ? Integer.MAX_VALUE : Math.min(room, USUAL_SAMPLES);
        if (samplesOfEverything() <= budget) {
            samplesLeft = budget;
            endpoints.forEach(endpoint -> grant(endpoint, withZeros(endpoint)));
            grantedBeans.addAll(allBeans);
        } else {
            grantByNeed(otherSamples < ROUND_SAMPLES ? room : budget);
        }
    }

    private int samplesOfEverything() {
        return samples(endpoints.stream().flatMap(endpoint -> withZeros(endpoint).stream()))
                + allBeans.size() * BeanMetrics.SAMPLES;
    }

    private static List<EndpointDetail> withZeros(Values endpoint) {
        return ALL.stream()
                .filter(detail -> detail != EndpointDetail.REPLAY || endpoint.isReplaying())
                .toList();
    }

    private void grantByNeed(int budget) {
        int reserve = Math.max(0, ALERT_SAMPLES - budget);
        samplesLeft = budget + reserve;
        grantNonZero(FOR_ALERTS, Values::isReplaying);
        grantNonZero(FOR_ALERTS, DetailBudget::needsDetailsToAlert);
        grantNonZero(
                FOR_ALERTS, endpoint -> endpoint.isLate() || endpoint.rank().isTrouble());
        samplesLeft -= reserve;
        grantNonZero(ALL, endpoint -> endpoint.rank().isTrouble());
        grantNonZero(ALL, endpoint -> true);
        allBeans.stream().filter(Times::hasMessages).forEach(this::grant);
        // Prometheus sees the first increase of a counter only if it has seen the 0.
        awake().filter(Values::isLate).forEach(endpoint -> grant(endpoint, List.of(EndpointDetail.LOSSES)));
    }

    /** A warning or critical condition raises its alert without details. */
    private static boolean needsDetailsToAlert(Values endpoint) {
        return endpoint.rank().isTrouble() && !EndpointSample.alerts(endpoint.condition());
    }

    private Stream<Values> awake() {
        return endpoints.stream().filter(endpoint -> endpoint.rank() != Rank.ASLEEP);
    }

    private void grantNonZero(List<EndpointDetail> details, Predicate<Values> entitled) {
        awake().filter(entitled)
                .forEach(endpoint -> grant(endpoint, missing(endpoint, details).toList()));
    }

    private Stream<EndpointDetail> missing(Values endpoint, List<EndpointDetail> details) {
        return details.stream().filter(detail -> !detail.isZero(endpoint) && !has(endpoint, detail));
    }

    private void grant(Values endpoint, List<EndpointDetail> details) {
        if (take(samples(details.stream().filter(detail -> !has(endpoint, detail))))) {
            detailsOf(endpoint).addAll(details);
        }
    }

    private void grant(Times bean) {
        if (take(BeanMetrics.SAMPLES)) {
            grantedBeans.add(bean);
        }
    }

    private boolean take(int samples) {
        boolean fits = samples <= samplesLeft;
        if (fits) {
            samplesLeft -= samples;
        }
        return fits;
    }

    private static int samples(Stream<EndpointDetail> details) {
        return details.mapToInt(EndpointDetail::samples).sum();
    }

    private Set<EndpointDetail> detailsOf(Values endpoint) {
        return granted.computeIfAbsent(endpoint, first -> EnumSet.noneOf(EndpointDetail.class));
    }

    boolean has(Values endpoint, EndpointDetail detail) {
        return detailsOf(endpoint).contains(detail);
    }

    List<Times> beans() {
        return grantedBeans;
    }

    /** Counts the endpoints and beans of a VPN that lack a series that is not 0. */
    long countOmitted(String vpn, EndpointSeries series) {
        return series.endpoints().stream()
                        .filter(endpoint -> endpoint.rank() != Rank.ASLEEP && lacks(endpoint, ALL))
                        .count()
                + countBeans(vpn, allBeans)
                - countBeans(vpn, grantedBeans);
    }

    private static long countBeans(String vpn, List<Times> beans) {
        return beans.stream()
                .filter(times -> times.hasMessages() && times.bean().vpnName().equals(vpn))
                .count();
    }

    /** Counts the endpoints whose trouble the alert rules cannot see. */
    long countOmittedInTrouble(EndpointSeries series) {
        return series.omittedInTrouble()
                + series.endpoints().stream()
                        .filter(endpoint -> needsDetailsToAlert(endpoint) && lacks(endpoint, FOR_ALERTS))
                        .count();
    }

    private boolean lacks(Values endpoint, List<EndpointDetail> details) {
        return missing(endpoint, details).findAny().isPresent();
    }
}
