package io.reprise.broker.model.store;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.io.Serializable;

/** The checkpointed delivery state of one message on one endpoint. Most messages have no such row [LOG.md L24]. */
@Entity
@Table(name = "delivery_note")
@IdClass(DeliveryNote.Key.class)
public class DeliveryNote extends CheckpointRow {

    @Id
    private long endpointId;

    @Id
    private long generation;

    @Id
    private long msgId;

    private int deliveryCount;

    private int presented;

    private long delayedUntil;

    private long originalMsgId;

    private long expiration;

    private int doubt;

    /** For the persistence provider. */
    public DeliveryNote() {}

    public DeliveryNote(
            String vpn,
            long endpointId,
            long generation,
            long msgId,
            long asOf,
            int deliveryCount,
            int presented,
            long delayedUntil,
            long originalMsgId,
            long expiration) {
        super(vpn, asOf);
        this.endpointId = endpointId;
        this.generation = generation;
        this.msgId = msgId;
        this.deliveryCount = deliveryCount;
        this.presented = presented;
        this.delayedUntil = delayedUntil;
        this.originalMsgId = originalMsgId;
        this.expiration = expiration;
    }

    public long endpointId() {
        return endpointId;
    }

    /** Returns the number of the endpoint's backlog that holds the message [LOG.md L22]. */
    public long generation() {
        return generation;
    }

    public long msgId() {
        return msgId;
    }

    /** Returns the number of deliveries counted so far. */
    public int deliveryCount() {
        return deliveryCount;
    }

    /** Returns the number of the delivery attempt that was in progress when this was last recorded; 0 if none. */
    public int presented() {
        return presented;
    }

    /**
     * Returns the id of the message that holds the body, if this one was moved to or from a dead message queue;
     * otherwise 0 [LOG.md L13].
     */
    public long originalMsgId() {
        return originalMsgId;
    }

    /** Returns when a replayed copy expires, in Unix milliseconds; 0 if never, or if it is not such a copy. */
    public long expiration() {
        return expiration;
    }

    /** Returns the earliest delivery time in Unix milliseconds; 0 if the message is not delayed. */
    public long delayedUntil() {
        return delayedUntil;
    }

    /**
     * Returns 0 unless a consumer may have seen the message in an uncounted attempt. Otherwise returns one plus the
     * number of lost connections blamed on the message.
     */
    public int doubt() {
        return doubt;
    }

    public DeliveryNote doubt(int value) {
        doubt = value;
        return this;
    }

    public record Key(String vpn, long endpointId, long generation, long msgId) implements Serializable {}
}
