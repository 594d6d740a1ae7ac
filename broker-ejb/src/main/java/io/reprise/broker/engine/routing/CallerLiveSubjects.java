package io.reprise.broker.engine.routing;

import io.reprise.broker.engine.access.Revocable;
import io.reprise.broker.engine.client.ClientCounters;
import io.reprise.broker.engine.feature.CallScope;
import io.reprise.broker.engine.feature.VpnEpoch;
import io.reprise.broker.engine.live.Tap;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStatistics;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.LiveTap;
import io.reprise.broker.model.live.MirrorRequest;
import io.reprise.broker.model.live.MirrorSubscription;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.SpecialProperties;
import io.reprise.broker.model.spi.ReadStart;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Applies a caller's access rules to its use of direct messages, retained messages and subscriptions without a queue,
 * and passes the calls to the running VPN. Stateless and thread-safe.
 */
record CallerLiveSubjects(CallScope scope, ClientCounters client) implements LiveSubjects {

    @Override
    public LiveSubscription subscribe(LiveRequest request, Runnable onReady) {
        return open(
                request.filters(),
                () -> scope.epoch().live().subscribe(request, onReady, scope.statistics(request.clientName())),
                LiveSubscription::close);
    }

    @Override
    public MirrorSubscription mirror(MirrorRequest request, Runnable onReady) {
        return open(
                request.filters(),
                () -> scope.epoch().live().mirror(request, onReady, scope.statistics(request.clientName())),
                MirrorSubscription::close);
    }

    private <S> S open(List<TopicFilter> filters, Supplier<S> subscribe, Consumer<S> close) {
        Runnable check = () -> filters.forEach(filter -> scope.access().requireSubscribe(scope.directory(), filter));
        check.run();
        awaitSends(filters);
        S subscription = subscribe.get();
        try {
            if (subscription instanceof Revocable revocable) {
                scope.watch(revocable, check);
            }
            return subscription;
        } catch (RuntimeException failure) {
            close.accept(subscription);
            throw failure;
        }
    }

    /** A subscription begins after the sends that have returned, so that they are in its snapshots and its history. */
    private void awaitSends(List<TopicFilter> filters) {
        scope.core()
                .sends()
                .awaitTopics(System.nanoTime(), topic -> filters.stream().anyMatch(filter -> filter.matches(topic)));
    }

    @Override
    public LiveTap openTap(String clientName, Runnable onReady) {
        Tap tap = scope.epoch()
                .live()
                .openTap(
                        onReady,
                        scope.statistics(clientName),
                        filter -> scope.access().requireSubscribe(scope.directory(), filter),
                        this::awaitSends);
        try {
            scope.watch(tap, tap::checkAccess);
            return tap;
        } catch (RuntimeException failure) {
            tap.close();
            throw failure;
        }
    }

    @Override
    public void publish(Message direct) {
        scope.access().requireSend(scope.directory(), direct.topic());
        TemporaryTopics.requireExists(scope, direct.topic());
        scope.epoch().live().publish(SpecialProperties.apply(direct), client);
    }

    @Override
    public Optional<LiveMessage> snapshot(TopicName subject) {
        scope.access().requireRead(scope.directory(), subject);
        scope.core().sends().awaitTopics(ReadStart.nanos(), subject::equals);
        return scope.epoch().live().snapshot(subject);
    }

    @Override
    public boolean deleteSnapshot(TopicName subject) {
        scope.access().requirePublish(scope.directory(), subject);
        scope.core().awaitSends();
        return scope.epoch().live().deleteSnapshot(subject);
    }

    @Override
    public LiveStatistics statistics() {
        VpnEpoch epoch = scope.vpn().epochOrNull();
        if (epoch == null) {
            return LiveStatistics.NONE;
        }
        if (!epoch.core().sends().isEmpty()) {
            epoch.core().sends().awaitForStatistics();
            epoch.live().catchUp();
        }
        return epoch.live().statistics();
    }
}
