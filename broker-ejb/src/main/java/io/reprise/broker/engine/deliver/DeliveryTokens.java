package io.reprise.broker.engine.deliver;

import io.reprise.broker.model.delivery.Delivery;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.PendingOutcome;
import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the deliveries made since this server took the VPN over (one epoch) by their ids (tokens). An acknowledged
 * delivery is removed at once. Any other stays as long as its endpoint or its consumer refers to it, because a late
 * acknowledgement must still be recognised. Thread-safe.
 */
public final class DeliveryTokens {
    private static final int SEQUENCE_BITS = 43;
    private static final int EPOCH_MASK = (1 << (Long.SIZE - 1 - SEQUENCE_BITS)) - 1;
    private static final AtomicInteger EPOCHS = new AtomicInteger();

    private final long epoch = reserveRange() >>> SEQUENCE_BITS;
    private final AtomicLong last = new AtomicLong(epoch << SEQUENCE_BITS);
    private final Map<Long, Entry> entries = new ConcurrentHashMap<>();
    private final ReferenceQueue<EngineDelivery> unreachable = new ReferenceQueue<>();

    private final class Entry extends WeakReference<EngineDelivery> {
        final long token;

        Entry(EngineDelivery delivery) {
            super(delivery, unreachable);
            this.token = delivery.token();
        }
    }

    /** Returns the start of a range of tokens that no other epoch or cluster link in this JVM uses. */
    public static long reserveRange() {
        return (long) (EPOCHS.incrementAndGet() & EPOCH_MASK) << SEQUENCE_BITS;
    }

    public long next() {
        return last.incrementAndGet();
    }

    void add(EngineDelivery delivery) {
        forgetUnreachable();
        entries.put(delivery.token(), new Entry(delivery));
    }

    /** Removes the entries of collected deliveries. A background task calls it too, because no delivery may follow a burst of failures. */
    public void forgetUnreachable() {
        for (Reference<?> gone = unreachable.poll(); gone != null; gone = unreachable.poll()) {
            remove(((Entry) gone).token);
        }
    }

    int size() {
        return entries.size();
    }

    void remove(long token) {
        entries.remove(token);
    }

    public @Nullable EngineDelivery find(long token) {
        Entry entry = entries.get(token);
        return entry == null ? null : entry.get();
    }

    /** Fails or rejects a delivery, or throws {@code DELIVERY_LOST} if it belongs to an earlier epoch. */
    public PendingOutcome settle(Delivery delivery, Function<EngineDelivery, PendingOutcome> settlement) {
        EngineDelivery own = resolve(delivery);
        return own == null ? PendingOutcome.done() : settlement.apply(own);
    }

    /**
     * Reserves deliveries for one work unit. Those whose acknowledgement would have no effect are left out.
     *
     * @throws BrokerException {@code DELIVERY_LOST} if another consumer may have received one of the messages; nothing
     *     is reserved then
     */
    public List<EngineDelivery> beginAcknowledging(List<Delivery> deliveries) {
        List<EngineDelivery> settling = new ArrayList<>(deliveries.size());
        try {
            for (Delivery delivery : deliveries) {
                EngineDelivery own = resolve(delivery);
                if (own != null && own.beginAcknowledging()) {
                    settling.add(own);
                } else if (own != null && own.wasReturned()) {
                    throw lost(own, "has gone back to its endpoint");
                }
            }
            return settling;
        } catch (BrokerException e) {
            settling.forEach(EngineDelivery::settlingFailed);
            throw e;
        }
    }

    private @Nullable EngineDelivery resolve(Delivery delivery) {
        long token = delivery.token();
        if (token > Delivery.NO_TOKEN && token >>> SEQUENCE_BITS != epoch) {
            throw lost(delivery, "was delivered before the VPN was reopened");
        }
        return find(token);
    }

    private static BrokerException lost(Delivery delivery, String cause) {
        return new BrokerException(
                ErrorCode.DELIVERY_LOST, "Nothing was committed: message " + delivery.msgId() + " " + cause);
    }
}
