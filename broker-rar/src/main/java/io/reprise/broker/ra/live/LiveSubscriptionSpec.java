package io.reprise.broker.ra.live;

import io.reprise.broker.model.live.LiveStart;
import java.time.Duration;

/**
 * The options of a live subscriber (a topic subscriber without a queue). {@code start} selects the messages that precede the newly
 * published ones. A positive {@code conflation} delivers only the newest message of each topic in each such interval.
 * A {@code mirror} gets only retained messages, and is told of deletions. With {@code notifyLive}, it is also told when its table is
 * complete. Immutable.
 */
public record LiveSubscriptionSpec(LiveStart start, Duration conflation, boolean mirror, boolean notifyLive) {
    /** The option names, which are used both as activation properties and as destination options. */
    public static final String TOPIC_DELIVERY = "topicDelivery";

    public static final String SNAPSHOT = "snapshot";
    public static final String HISTORY = "history";
    public static final String CONFLATE = "conflate";
    public static final String MIRROR = "mirror";

    /** An activation property only. */
    public static final String NOTIFY_LIVE = "notifyLive";

    /** Why a mirror cannot have a selector. */
    public static final String NO_SELECTOR = "a skipped message would leave an old value in the mirror";
    /** Destination options only. The epoch and the sequence number must be given together. */
    public static final String EPOCH = "epoch";

    public static final String SEQ = "seq";

    /** The {@code topicDelivery} value that selects a live subscription. */
    public static final String DIRECT = "direct";

    /** The {@code topicDelivery} value for delivery from an endpoint; the default without live options. */
    public static final String GUARANTEED = "guaranteed";

    /** Starts with recent messages if {@code history} is positive, and otherwise with the retained message if {@code snapshot} is set. */
    public static LiveSubscriptionSpec of(int history, boolean snapshot, Duration conflation) {
        LiveStart withoutHistory = snapshot ? new LiveStart.Snapshot() : new LiveStart.Nothing();
        return new LiveSubscriptionSpec(
                history > 0 ? new LiveStart.History(history) : withoutHistory, conflation, false, false);
    }

    public static LiveSubscriptionSpec ofMirror(Duration conflation, boolean notifyLive) {
        return new LiveSubscriptionSpec(new LiveStart.Snapshot(), conflation, true, notifyLive);
    }

    @Override
    public String toString() {
        return TOPIC_DELIVERY + "=" + DIRECT + ", start=" + start + ", " + CONFLATE + "=" + conflation
                + (mirror ? ", " + MIRROR + "=true" : "") + (notifyLive ? ", " + NOTIFY_LIVE + "=true" : "");
    }
}
