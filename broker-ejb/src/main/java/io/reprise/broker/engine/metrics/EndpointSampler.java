package io.reprise.broker.engine.metrics;

import io.reprise.broker.engine.deliver.EndpointDispatch;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.management.Statistic;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.stream.Stream;

/**
 * Chooses the durable endpoints of a VPN that get series, and reads their values. The number of series is bounded, so endpoints in trouble
 * come first, and then the deepest. Called under the scrape lock.
 */
public final class EndpointSampler {
    private static final int MAX_ENDPOINTS = 500;

    private static final Comparator<Ranked> ORDER = Comparator.comparing(Ranked::rank)
            .thenComparingLong(each -> -each.sample.stored().own().total())
            .thenComparing(
                    each -> EndpointName.isMqttSession(each.sample.config().name()))
            .thenComparingLong(each -> each.sample.config().id());

    private final Map<VpnEpoch, BacklogLookups> lookups = new WeakHashMap<>();

    private record Ranked(EndpointSample sample, EndpointSample.Rank rank) {}

    public EndpointSeries sample(VpnEpoch epoch) {
        List<Ranked> all = new ArrayList<>();
        for (EndpointConfig config : epoch.core().directory().all()) {
            EndpointDispatch dispatch = epoch.core().dispatch().endpoint(config.id());
            if (dispatch != null && !config.isTemporary()) {
                EndpointSample sample = EndpointSample.of(epoch, dispatch);
                all.add(new Ranked(sample, sample.rank()));
            }
        }
        all.sort(ORDER);
        List<Ranked> chosen = all.subList(0, Math.min(all.size(), MAX_ENDPOINTS));
        List<Ranked> omitted = all.subList(chosen.size(), all.size());
        BacklogLookups backlogs = lookups.computeIfAbsent(epoch, first -> new BacklogLookups());
        backlogs.update(epoch, chosen.stream().map(Ranked::sample).toList());
        return new EndpointSeries(
                chosen.stream()
                        .map(each -> values(each.sample, epoch, backlogs))
                        .toList(),
                omitted.size(),
                omitted.stream().filter(each -> each.rank.isTrouble()).count(),
                countTemporaryInTrouble(epoch));
    }

    /** A temporary queue is left out, because replies that come too late are meant to stay there. */
    private static long countTemporaryInTrouble(VpnEpoch epoch) {
        return epoch.core().directory().all().stream()
                .filter(config -> config.isTemporary() && config.kind() == EndpointKind.TOPIC_ENDPOINT)
                .flatMap(config -> Stream.ofNullable(epoch.core().dispatch().endpoint(config.id())))
                .filter(dispatch -> EndpointSample.of(epoch, dispatch).rank().isTrouble())
                .count();
    }

    private static EndpointSeries.Values values(EndpointSample sample, VpnEpoch epoch, BacklogLookups backlogs) {
        long nowMillis = epoch.core().clock().millis();
        double oldestSeconds = new EngineTraffic(epoch)
                .oldestMillis(sample.config(), sample.dispatch()).stream()
                        .mapToDouble(millis -> millis == 0 ? 0 : Math.max(0, nowMillis - millis) / 1e3)
                        .findAny()
                        .orElse(Double.NaN);
        return new EndpointSeries.Values(
                sample.config().kind(),
                sample.config().name(),
                sample.stored(),
                sample.metrics(),
                sample.due(),
                sample.condition(),
                sample.config().settings().maxSpoolBytes(),
                sample.dispatch().traffic().get(Statistic.DEAD_LETTERED_MSGS),
                oldestSeconds,
                backlogs.ageSeconds(sample, nowMillis),
                backlogs.replayRemaining(sample));
    }
}
