package io.reprise.broker.engine.simulation;

import io.reprise.broker.engine.fixture.TableClient;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubscription;
import io.reprise.broker.model.live.MirrorRequest;
import io.reprise.broker.model.spi.MarkedSubscription;
import io.reprise.broker.model.spi.StreamPosition;
import io.reprise.broker.model.testing.SubscriberTable;
import io.reprise.broker.model.testing.SubscriberTable.Rules;
import io.reprise.broker.model.topic.TopicFilter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A live subscriber and the messages that it has received. It reads whenever the broker is idle, unless it is paused.
 */
final class Subscriber {
    static final long CONFLATION_MILLIS = 1_000;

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

    /** Whether it has a small buffer, or was paused since it subscribed.  */
    boolean lagged;

    /** The number of direct messages that were sent before the current subscription. */
    int earlierDirect;

    /** The number of direct messages that the current subscription has reported as dropped. */
    long discarded;

    /** When the current subscription last delivered an update, by subject. */
    final Map<String, Long> updatedMillis = new HashMap<>();

    /** Since when the current subscription has owed a message, by its number. */
    final Map<Integer, Long> owedSinceMillis = new HashMap<>();

    /** The snapshots since the last status, whose position tells which ones were current. */
    final List<ConfirmedMessage> uncheckedSnapshots = new ArrayList<>();

    /** Whether the current subscription has had its first status. */
    boolean hasBegun;

    /** Whether it was told that messages are missing, and waits for the position from which it continues. */
    boolean isResyncing;

    /** Whether the current subscription was resynchronised after it began, which empties its buffer. */
    boolean hasRestarted;

    /** Whether no update has followed that yet. */
    boolean awaitsDropReport;

    LiveSubscription subscription;

    final List<SubscriberTable> tables = List.of(
            SubscriberTables.newTable(Rules.REBUILD_AT_RESYNC), SubscriberTables.newTable(Rules.CLEAR_AT_SNAPSHOTS));

    /** The numbers of the direct messages that no recovery may repeat. */
    final Set<Integer> markedDirect = new HashSet<>();

    /** Has the same subjects, and pauses and reconnects with the subscription. */
    final TableClient mirror;

    Subscriber(World world, LiveSteps.Subscribe request) {
        this.request = request;
        subscribe(world, request.start());
        skipToSubscription();
        List<TopicFilter> filters = List.of(TopicFilter.ofDirectSubscriber(request.filter()));
        mirror = TableClient.mirror(
                SubscriberTables.newTable(Rules.MIRROR),
                (after, ready) -> world.connect(request.node(), request.restricted())
                        .vpn()
                        .live()
                        .mirror(new MirrorRequest(filters, after, Duration.ZERO, 2, "mirror"), ready));
    }

    void close() {
        subscription.close();
        mirror.disconnect();
    }

    /** Subscribes again from its position. The mark is lost on a link, and when the VPN closes. */
    void resume(World world) {
        StreamPosition position = StreamPosition.of(subscription, completeThroughMsgId);
        boolean isMarked = subscription instanceof MarkedSubscription
                && subscription.endReason().isEmpty();
        subscribe(world, position.start());
        position.applyTo(subscription);
        if (!isMarked || !(subscription instanceof MarkedSubscription)) {
            markedDirect.clear();
        }
    }

    private void subscribe(World world, LiveStart start) {
        subscribedAfterMsgId = world.ledger.lastMsgId();
        subscribedMillis = world.ledger.nowMillis();
        boolean small = request.buffer() == LiveSteps.Buffer.SMALL;
        lagged = paused || small;
        earlierDirect = world.ledger.direct.size();
        discarded = 0;
        uncheckedSnapshots.clear();
        hasBegun = false;
        isResyncing = false;
        hasRestarted = false;
        awaitsDropReport = false;
        updatedMillis.clear();
        owedSinceMillis.clear();
        LiveRequest live = new LiveRequest(
                List.of(TopicFilter.ofDirectSubscriber(request.filter())),
                start,
                Duration.ofMillis(conflates() ? CONFLATION_MILLIS : 0),
                small ? 2 : 1_000,
                100_000_000,
                toString());
        subscription =
                world.connect(request.node(), request.restricted()).vpn().live().subscribe(live, () -> {});
    }

    /** Stops expecting the messages that were published before the current subscription. */
    void skipToSubscription() {
        afterMsgId = subscribedAfterMsgId;
        afterMillis = subscribedMillis;
    }

    /** Continues from a later position than that of the subscription. */
    void restartAt(long msgId, long nowMillis) {
        subscribedAfterMsgId = msgId;
        afterMsgId = msgId;
        afterMillis = nowMillis;
        hasRestarted = true;
        awaitsDropReport = true;
    }

    boolean wants(ConfirmedMessage sent) {
        return sent.matches(TopicFilter.of(request.filter()));
    }

    boolean conflates() {
        return request.buffer() == LiveSteps.Buffer.CONFLATING;
    }

    boolean isRevoked(Ledger ledger) {
        return request.restricted() && !ledger.maySubscribe;
    }

    /** Whether the message is due and matches, and has not arrived. */
    boolean lacks(ConfirmedMessage sent, long nowMillis) {
        return sent.deliveryTimeMillis() <= nowMillis
                && !received.contains(sent.send().number())
                && wants(sent);
    }

    /** Whether the broker must still deliver the message, or report a direct one as dropped. */
    boolean mustReceive(ConfirmedMessage sent, Ledger ledger) {
        long nowMillis = ledger.nowMillis();
        return lacks(sent, nowMillis)
                && isAfterStart(sent, ledger)
                && !sent.mayBeExpired(nowMillis)
                && !ledger.withdrawn.contains(sent)
                && !(conflates() && ledger.published().anyMatch(other -> other.mayReplace(sent, nowMillis)));
    }

    private boolean isAfterStart(ConfirmedMessage sent, Ledger ledger) {
        if (sent.send().isDirect()) {
            return ledger.direct.indexOf(sent) >= earlierDirect;
        }
        return sent.isDelayed() ? sent.deliveryTimeMillis() > afterMillis : sent.msgId() > afterMsgId;
    }

    @Override
    public String toString() {
        return "subscriber " + request.slot();
    }
}
