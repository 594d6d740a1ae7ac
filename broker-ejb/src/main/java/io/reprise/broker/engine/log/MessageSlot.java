package io.reprise.broker.engine.log;

import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.live.SubjectPosition;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The metadata of one message in the {@link EntryHead} of the commit that stored it. It holds everything that routing,
 * filtering, expiry and recovery need, so that they do not read the body [LOG.md L11].
 *
 * @param topic the topic that it was published to
 * @param sizeBytes the size that counts against quotas
 * @param priority 0–9, as published
 * @param persistent false if it was published as non-persistent
 * @param logged whether the replay log holds it
 * @param spooledTimeMillis when the broker accepted it
 * @param senderExpirationMillis the expiration time set by the publisher, in epoch milliseconds; 0 means never
 * @param subject its sequence position on its topic. A direct message has the position of the last guaranteed message
 *     before it, and a message sent to a queue has {@code NONE}
 * @param placements the endpoints that received it
 * @param body the location of its bytes
 * @param dmqEligible false if the publisher asked for it not to be dead-lettered
 * @param deliveryTimeMillis the earliest delivery time set by the publisher, in epoch milliseconds; 0 means immediately
 * @param direct whether it is a direct message that was stored for an endpoint or as a retained message
 * @param alias the link to the original, whose body it shares, if the message was moved or copied [LOG.md L13]
 * @param keys its group, duplicate id, schedule key and last-value keys
 */
public record MessageSlot(
        long msgId,
        String topic,
        int sizeBytes,
        int priority,
        boolean persistent,
        boolean logged,
        long spooledTimeMillis,
        long senderExpirationMillis,
        SubjectPosition subject,
        List<Placement> placements,
        BodyLocation body,
        boolean dmqEligible,
        long deliveryTimeMillis,
        boolean direct,
        @Nullable Alias alias,
        MessageKeys keys) {

    /** A message without keys. */
    public MessageSlot(
            long msgId,
            String topic,
            int sizeBytes,
            int priority,
            boolean persistent,
            boolean logged,
            long spooledTimeMillis,
            long senderExpirationMillis,
            SubjectPosition subject,
            List<Placement> placements,
            BodyLocation body,
            boolean dmqEligible,
            long deliveryTimeMillis,
            boolean direct,
            @Nullable Alias alias) {
        this(
                msgId,
                topic,
                sizeBytes,
                priority,
                persistent,
                logged,
                spooledTimeMillis,
                senderExpirationMillis,
                subject,
                placements,
                body,
                dmqEligible,
                deliveryTimeMillis,
                direct,
                alias,
                MessageKeys.NONE);
    }

    /** Returns a copy with a new body location, for compaction [LOG.md L16]. */
    public MessageSlot withBody(BodyLocation moved) {
        return with(msgId, subject, placements, moved, alias, keys);
    }

    public MessageSlot withPlacements(List<Placement> remaining) {
        return with(msgId, subject, remaining, body, alias, keys);
    }

    public MessageSlot withMsgId(long id) {
        return with(id, subject, placements, body, alias, keys);
    }

    public MessageSlot withPosition(SubjectPosition position) {
        return with(msgId, position, placements, body, alias, keys);
    }

    public MessageSlot withKeys(MessageKeys otherKeys) {
        return with(msgId, subject, placements, body, alias, otherKeys);
    }

    public MessageSlot asDirect() {
        return new MessageSlot(
                msgId,
                topic,
                sizeBytes,
                priority,
                persistent,
                logged,
                spooledTimeMillis,
                senderExpirationMillis,
                subject,
                placements,
                body,
                dmqEligible,
                deliveryTimeMillis,
                true,
                alias,
                keys);
    }

    /** Returns the <em>hole</em> that an erasure leaves: this metadata without the body, the keys and a dead letter's exception. */
    public MessageSlot erased() {
        Alias link = alias == null
                ? null
                : new Alias(
                        alias.rootMsgId(),
                        alias.dead(),
                        alias.sourceId(),
                        alias.sourceName(),
                        alias.firstDeath(),
                        null,
                        alias.earlierSourceIds());
        return with(msgId, subject, placements, BodyLocation.ERASED, link, MessageKeys.NONE);
    }

    public boolean isErased() {
        return body.length() == 0 && body.equals(BodyLocation.ERASED);
    }

    private MessageSlot with(
            long otherId,
            SubjectPosition otherPosition,
            List<Placement> otherPlacements,
            BodyLocation otherBody,
            @Nullable Alias otherAlias,
            MessageKeys otherKeys) {
        return new MessageSlot(
                otherId,
                topic,
                sizeBytes,
                priority,
                persistent,
                logged,
                spooledTimeMillis,
                senderExpirationMillis,
                otherPosition,
                otherPlacements,
                otherBody,
                dmqEligible,
                deliveryTimeMillis,
                direct,
                otherAlias,
                otherKeys);
    }

    /**
     * Returns a copy for a move to another endpoint. It is not in the replay log, and has no body of its own.
     *
     * @param senderExpiration the publisher's expiration time on the target, in epoch milliseconds; 0 means never
     */
    public MessageSlot movedTo(Placement target, long senderExpiration, Alias newAlias) {
        return new MessageSlot(
                0,
                topic,
                sizeBytes,
                priority,
                persistent,
                false,
                spooledTimeMillis,
                senderExpiration,
                subject,
                List.of(target),
                BodyLocation.NOT_STORED,
                dmqEligible,
                deliveryTimeMillis,
                direct,
                newAlias,
                keys.moved());
    }

    /** Returns the time to live set by the publisher, in milliseconds; 0 means unlimited. */
    public long ttlMillis() {
        return senderExpirationMillis == 0 ? 0 : Math.max(1, senderExpirationMillis - spooledTimeMillis);
    }

    /** Returns the id under which the body is stored. */
    public long rootMsgId() {
        return alias == null ? msgId : alias.rootMsgId();
    }

    /** Returns the dead-letter details, or null if the message is not a dead letter. */
    public @Nullable DeadLetter deadLetter() {
        return alias == null ? null : alias.deadLetter();
    }

    public boolean isPlacedOn(long endpointId) {
        for (Placement placement : placements) {
            if (placement.endpointId() == endpointId) {
                return true;
            }
        }
        return false;
    }

    /** Returns the expiration time on an endpoint, in epoch milliseconds; 0 means never. */
    public long expirationMillis(long endpointId) {
        for (Placement placement : placements) {
            if (placement.endpointId() == endpointId) {
                return placement.expirationMillis();
            }
        }
        return 0;
    }
}
