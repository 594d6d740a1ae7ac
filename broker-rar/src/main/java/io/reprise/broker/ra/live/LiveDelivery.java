package io.reprise.broker.ra.live;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.live.LiveMessage;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import org.jspecify.annotations.Nullable;

/**
 * A message delivered to a live subscriber (a topic subscriber without a queue). It is never acknowledged. Immutable.
 *
 * @param type the value of {@code JMS_Reprise_MessageType}
 * @param live the message with its position in its topic's sequence
 * @param mirror where a bean reports the outcome of a mirror's change; null for other subscribers
 * @param discardedBefore the number of direct messages that this consumer lost since the previous message
 * @param recoveryComplete whether the catch-up after a reconnect, just before this message, delivered all missed messages; null if
 *     there was none
 */
public record LiveDelivery(
        long deliveryNumber,
        String type,
        LiveMessage live,
        @Nullable FailedChanges mirror,
        long discardedBefore,
        @Nullable Boolean recoveryComplete,
        PositionTracker<?>.TrackedEvent trackedEvent)
        implements Delivery {

    public boolean isMirrored() {
        return mirror != null;
    }

    /** Returns a negative token, which cannot collide with that of an endpoint's delivery. */
    @Override
    public long token() {
        return -deliveryNumber;
    }

    @Override
    public Message message() {
        return live().message();
    }

    /** Returns the message's number in this stream. A live message has no id by which it could be looked up. */
    @Override
    public long msgId() {
        return deliveryNumber;
    }

    /** @throws UnsupportedOperationException always: see {@link #msgId} */
    @Override
    public ReplicationGroupMsgId replicationGroupMsgId() {
        throw new UnsupportedOperationException("a live message has no id in the VPN");
    }

    @Override
    public long spooledTimeMillis() {
        return live().publishedMillis();
    }

    @Override
    public long expirationMillis() {
        return live().expirationMillis();
    }

    @Override
    public int deliveryCount() {
        return 1;
    }
}
