package io.reprise.broker.engine.cluster.live;

import io.reprise.broker.engine.cluster.Queries;
import io.reprise.broker.engine.cluster.Routes;
import io.reprise.broker.engine.cluster.codec.ValueCodec;
import io.reprise.broker.model.access.ClientIdentity;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStatistics;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.LiveTap;
import io.reprise.broker.model.live.MirrorRequest;
import io.reprise.broker.model.live.MirrorSubscription;
import io.reprise.broker.model.live.SubscriptionLifecycle;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.WireReader;
import io.reprise.broker.model.publish.PendingOutcome;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A VPN's API for direct messages, retained messages and subscriptions without a queue, routed to the node that owns it. Thread-safe.
 *
 * @param clientName the client whose statistics count the direct messages, if any
 * @param earlierSends returns the caller's guaranteed sends to a topic that may not have reached the owner's commit thread
 */
public record RoutedLive(
        Routes routes,
        Caller caller,
        @Nullable String clientName,
        Function<TopicName, List<PendingOutcome>> earlierSends)
        implements LiveSubjects {
    static LiveSubjects local(BrokerSpi local, Caller caller, @Nullable String clientName) {
        ClientIdentity client = caller.client();
        VpnSpi vpn = client == null ? local.vpn(caller.vpnName()) : local.vpn(caller.vpnName(), client);
        return (clientName == null ? vpn : vpn.named(clientName)).live();
    }

    /** Makes the subscription's next poll ask the owner, whose signal may still be on its way. */
    public static void expectEvents(@Nullable SubscriptionLifecycle subscription) {
        if (subscription instanceof LinkedSubscription linked) {
            linked.stream.expectEvents();
        } else if (subscription instanceof LinkedMirror mirror) {
            mirror.stream().expectEvents();
        }
    }

    private LiveSubjects local() {
        return local(routes.local(), caller, clientName);
    }

    @Override
    public LiveSubscription subscribe(LiveRequest request, Runnable ready) {
        return Queries.atOwner(
                routes,
                caller.vpnName(),
                () -> local().subscribe(request, ready),
                link -> new LinkedSubscription(link.handler(LinkedStreams.class)
                        .open(LiveCall.Batch.class, ready, id -> new LiveCall.Subscribe(id, caller, request))));
    }

    @Override
    public MirrorSubscription mirror(MirrorRequest request, Runnable ready) {
        return Queries.atOwner(
                routes,
                caller.vpnName(),
                () -> local().mirror(request, ready),
                link -> LinkedMirror.open(link, caller, request, ready));
    }

    @Override
    public LiveTap openTap(String tapClient, Runnable ready) {
        return Queries.atOwner(
                routes,
                caller.vpnName(),
                () -> local().openTap(tapClient, ready),
                link -> new LinkedTap(link.handler(LinkedStreams.class)
                        .open(LiveCall.Batch.class, ready, id -> new LiveCall.OpenTap(id, caller, tapClient))));
    }

    /** Waits for the owner's answer, which reports refusals, keeps the publisher's order and applies back pressure. */
    @Override
    public void publish(Message direct) {
        // Guaranteed messages take another path to the owner, and must not be overtaken on their topic [LOG.md L28].
        earlierSends.apply(direct.topic()).forEach(PendingOutcome::await);
        routes.call(
                caller.vpnName(),
                () -> {
                    local().publish(direct);
                    return true;
                },
                link -> {
                    new LiveCall.Publish(caller, clientName, direct).send(link);
                    return true;
                });
    }

    @Override
    public Optional<LiveMessage> snapshot(TopicName subject) {
        return Queries.atOwner(
                routes,
                caller.vpnName(),
                () -> local().snapshot(subject),
                link -> Optional.of(new LiveCall.ReadSnapshot(caller, subject).send(link))
                        .filter(WireReader::hasMore)
                        .map(ValueCodec.of(LiveMessage.class)::read));
    }

    @Override
    public boolean deleteSnapshot(TopicName subject) {
        return routes.call(
                caller.vpnName(),
                () -> local().deleteSnapshot(subject),
                link -> new LiveCall.DeleteSnapshot(caller, subject).send(link, Boolean.class));
    }

    @Override
    public LiveStatistics statistics() {
        return Queries.withoutWaiting(
                routes,
                caller.vpnName(),
                () -> local().statistics(),
                link -> new LiveCall.Statistics().send(link, LiveStatistics.class));
    }
}
