package io.reprise.broker.model.management;

import io.reprise.broker.model.delivery.DeadLetter;
import io.reprise.broker.model.delivery.DeliveryFailure;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import java.util.Optional;

/**
 * The current status of a message on an endpoint, without its payload.
 *
 * @param msgId its id within the VPN
 * @param replicationGroupMsgId its id that is unique across VPNs and brokers; for a dead message, that of the original
 * @param topic the topic that it was published to
 * @param sizeBytes the size charged to the quota
 * @param priority 0–9
 * @param spooledTimeMillis when the broker accepted it, in Unix milliseconds
 * @param expirationMillis when it expires on this endpoint, in Unix milliseconds; 0 if never
 * @param deliveryCount the deliveries counted so far; if positive, the next one is marked as redelivered
 * @param state its current state
 * @param delayedUntilMillis the end of its delay, in Unix milliseconds; 0 if it is not delayed
 * @param heldReason why it is {@linkplain MessageState#HELD withheld from delivery}; empty if it is not
 * @param deadLetter details of its first dead-lettering, if it is on a dead message queue
 * @param lastFailure the last exception that a consumer threw for it, if known
 * @param pendingAction the action that takes effect when its running attempt ends
 * @param deadLetterGroupId the id of its {@linkplain DeadLetterGroup#textIdOf text}; empty if it is not a dead letter
 * @param deathEndpointKind the kind of the endpoint that {@code deadLetter} names; empty if it is not a dead letter
 */
public record MessageView(
        long msgId,
        ReplicationGroupMsgId replicationGroupMsgId,
        String topic,
        int sizeBytes,
        int priority,
        long spooledTimeMillis,
        long expirationMillis,
        int deliveryCount,
        MessageState state,
        long delayedUntilMillis,
        String heldReason,
        Optional<DeadLetter> deadLetter,
        Optional<DeliveryFailure> lastFailure,
        Optional<MessageAction> pendingAction,
        String deadLetterGroupId,
        Optional<EndpointKind> deathEndpointKind) {}
