package io.reprise.broker.engine.simulation;

import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.topic.TopicFilter;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * A live subscriber and the messages that it has received. It reads whenever the broker is idle, unless it is paused.
 */
final class Subscriber {
    final LiveSteps.Subscribe request;

    /** The numbers of the messages that it has received as updates or recovered. */
    final Set<Integer> received = new HashSet<>();

    final Set<String> snapshotSubjects = new HashSet<>();

    /** The subscriber must receive the messages after this id. */
    long afterMsgId;

    /** The subscriber must receive the delayed messages that become due after this time. */
    long afterMillis;

    /** The last message confirmed before the current subscription began. */
    long subscribedAfterMsgId;

    long subscribedMillis;

    /** The position from which it would recover; negative until the broker has reported one. */
    long completeThroughMsgId = -1;

    boolean paused;

    /** Whether it has been paused since it subscribed. The broker may end a subscriber that falls behind. */
    boolean lagged;

    LiveSubscription subscription;

    Subscriber(World world, LiveSteps.Subscribe request) {
        this.request = request;
        subscribe(world, request.start());
        skipToSubscription();
    }

    void subscribe(World world, LiveStart start) {
        List<ConfirmedMessage> confirmed = world.ledger.confirmed;
        subscribedAfterMsgId =
                confirmed.isEmpty() ? 0 : confirmed.get(confirmed.size() - 1).msgId();
        subscribedMillis = world.ledger.nowMillis();
        lagged = paused;
        LiveRequest live = new LiveRequest(
                List.of(TopicFilter.ofDirectSubscriber(request.filter())),
                start,
                Duration.ZERO,
                1_000,
                100_000_000,
                toString());
        subscription =
                world.connect(request.node(), request.restricted()).live().subscribe(live, () -> {});
    }

    /** Stops expecting the messages that were published before the current subscription. */
    void skipToSubscription() {
        afterMsgId = subscribedAfterMsgId;
        afterMillis = subscribedMillis;
    }

    boolean wants(ConfirmedMessage sent) {
        return sent.matches(TopicFilter.of(request.filter()));
    }

    /** Whether the broker must still deliver the message. */
    boolean mustReceive(ConfirmedMessage sent, long nowMillis) {
        boolean due = sent.isDelayed()
                ? sent.deliveryTimeMillis() > afterMillis && sent.deliveryTimeMillis() <= nowMillis
                : sent.msgId() > afterMsgId;
        return due
                && wants(sent)
                && !sent.mayBeExpired(nowMillis)
                && !received.contains(sent.send().number());
    }

    @Override
    public String toString() {
        return "subscriber " + request.slot();
    }
}
