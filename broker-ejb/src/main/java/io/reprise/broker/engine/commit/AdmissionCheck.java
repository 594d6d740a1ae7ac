package io.reprise.broker.engine.commit;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.log.Lanes;
import io.reprise.broker.engine.log.Placement;
import io.reprise.broker.engine.state.EndpointState;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.endpoint.RejectToSender;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.publish.CommitOutcome.Rejected;
import org.jspecify.annotations.Nullable;

/** Decides whether an endpoint accepts a message, and whether the publisher is notified of a rejection. Stateless. */
public final class AdmissionCheck {
    /** A message has low priority if it is below the default priority of Jakarta Messaging. */
    private static final int LOW_PRIORITY_BELOW = Message.DEFAULT_PRIORITY;

    private AdmissionCheck() {}

    /**
     * The reason why an endpoint rejects a message.
     *
     * @param toSender whether the publisher gets a NACK; otherwise the endpoint is skipped silently
     * @param text the error message for the publisher
     */
    public record Rejection(ErrorCode code, boolean toSender, String text, boolean keepsRoom) {
        public Rejected rejected() {
            return new Rejected(code, text, keepsRoom);
        }

        /** Returns a copy that is not reported to the publisher. */
        public Rejection silent() {
            return new Rejection(code, false, text, keepsRoom);
        }

        /** Adds the remedy for a sender that did not choose the endpoint, and may not know it. A lack of shared room has its own. */
        public Rejection bySubscriber(EndpointConfig endpoint) {
            return code == ErrorCode.VPN_QUOTA_EXCEEDED
                    ? this
                    : new Rejection(code, toSender, text + "; " + remedyFor(endpoint), keepsRoom);
        }

        /** The settings of a temporary endpoint cannot be changed. */
        private String remedyFor(EndpointConfig endpoint) {
            if (endpoint.isTemporary()) {
                return "let its consumers catch up, or close them, which deletes it";
            }
            String remedy = code == ErrorCode.QUEUE_QUOTA_EXCEEDED
                    ? "consume or delete its messages, or raise " + quotaSetting(endpoint.settings())
                    : "change that setting";
            return remedy + "; to let it miss messages instead, set " + EndpointAttributes.REJECT_MSG_TO_SENDER
                    + "=never";
        }
    }

    /**
     * Checks a published message against the limits of the endpoint and the VPN.
     *
     * @param state the endpoint's committed state
     * @param addedMessages the number of messages that the same commit adds before this one
     * @param addedBytes the total size of those messages
     * @param limitBytes the size up to which the endpoint may be filled
     * @param vpnFreeBytes the unused part of the VPN's quota
     * @return null if the message is accepted
     */
    public static @Nullable Rejection checkPublish(
            EndpointConfig endpoint,
            EndpointState state,
            long addedMessages,
            long addedBytes,
            long limitBytes,
            long vpnFreeBytes,
            EncodedMessage message) {
        EndpointSettings settings = endpoint.settings();
        Rejection moveRejection = checkMove(endpoint, state, addedBytes, limitBytes, message.sizeBytes());
        if (moveRejection != null) {
            return moveRejection;
        }
        // On a last-value queue, the message replaces the current content.
        long replacedBytes = settings.isLastValueQueue() ? state.sizeBytes() + addedBytes : 0;
        if (message.sizeBytes() - replacedBytes > vpnFreeBytes) {
            return rejection(
                    endpoint,
                    ErrorCode.VPN_QUOTA_EXCEEDED,
                    "message of " + message.sizeBytes() + " B with " + Math.max(0, vpnFreeBytes) + " B left in the VPN",
                    "maxMsgSpoolUsage of the VPN");
        }
        if (settings.isLastValueQueue() || state.replay().state().holdsBack()) {
            return null;
        }
        if (settings.rejectLowPriorityMsgEnabled() && message.message().priority() < LOW_PRIORITY_BELOW) {
            long messages = state.messages() + state.reservedMessages() + addedMessages;
            if (messages >= settings.rejectLowPriorityMsgLimit()) {
                return rejection(
                        endpoint,
                        ErrorCode.LOW_PRIORITY_REJECTED,
                        "message of priority " + message.message().priority() + " with a backlog of " + messages
                                + " messages",
                        "rejectLowPriorityMsgLimit=" + settings.rejectLowPriorityMsgLimit());
            }
        }
        return null;
    }

    /**
     * Checks a message that the broker itself moves to the endpoint. Only ingress, the maximum message size and the
     * endpoint's quota apply.
     *
     * @return null if the message is accepted
     */
    public static @Nullable Rejection checkMove(
            EndpointConfig endpoint, EndpointState state, long addedBytes, long limitBytes, int sizeBytes) {
        return checkMove(
                endpoint,
                state,
                addedBytes,
                limitBytes,
                sizeBytes,
                endpoint.settings().maxMsgSizeBytes());
    }

    /** Like the other {@code checkMove}, with the size of the largest message that the endpoint accepts. */
    public static @Nullable Rejection checkMove(
            EndpointConfig endpoint,
            EndpointState state,
            long addedBytes,
            long limitBytes,
            int sizeBytes,
            int maxBytes) {
        EndpointSettings settings = endpoint.settings();
        if (!settings.ingressEnabled()) {
            return forDisabledIngress(endpoint);
        }
        if (sizeBytes > maxBytes) {
            return rejection(
                    endpoint,
                    ErrorCode.MESSAGE_TOO_BIG,
                    "message of " + sizeBytes + " B",
                    "maxMsgSize=" + maxBytes + " B");
        }
        long usedBytes = state.sizeBytes() + state.reservedBytes() + addedBytes;
        // The endpoint's quota does not apply while a replay keeps new messages waiting.
        if (!settings.isLastValueQueue() && !state.replay().state().holdsBack() && usedBytes + sizeBytes > limitBytes) {
            return rejection(
                    endpoint,
                    ErrorCode.QUEUE_QUOTA_EXCEEDED,
                    "message of " + sizeBytes + " B on top of " + usedBytes + " B",
                    quotaSetting(settings) + "=" + settings.maxSpoolBytes() + " B");
        }
        return null;
    }

    private static Rejection forDisabledIngress(EndpointConfig endpoint) {
        return rejection(endpoint, ErrorCode.INGRESS_DISABLED, "ingressEnabled=false", "ingressEnabled=true");
    }

    /** A queue without ingress fails a send that is addressed to it, whatever its policy for subscriptions is. */
    public static Rejection closedToSender(EndpointConfig queue) {
        Rejection rejection = forDisabledIngress(queue);
        return new Rejection(rejection.code(), /* toSender= */ true, rejection.text(), rejection.keepsRoom());
    }

    /** Returns the name of the attribute that sets the endpoint's quota. */
    public static String quotaSetting(EndpointSettings settings) {
        boolean exact = settings.get(EndpointAttributes.MAX_SPOOL_BYTES) > 0;
        return (exact ? EndpointAttributes.MAX_SPOOL_BYTES : EndpointAttributes.MAX_SPOOL_USAGE)
                .required(settings.kind())
                .name();
    }

    /** Turns an answer of {@link io.reprise.broker.engine.room.Room} into a rejection; null if it gives no reason. */
    public static @Nullable Rejection forLackOfRoom(EndpointConfig endpoint, @Nullable String reason) {
        return reason == null ? null : rejection(endpoint, ErrorCode.VPN_QUOTA_EXCEEDED, reason, /* keepsRoom= */ true);
    }

    /** Nobody chose the heap's limit for this endpoint, so a persistent send fails even if the endpoint is skipped when it is full. */
    public static @Nullable Rejection forLackOfHeap(
            EndpointConfig endpoint, @Nullable String reason, EncodedMessage encoded) {
        Rejection rejection = forLackOfRoom(endpoint, reason);
        return rejection != null && encoded.message().deliveryMode() == DeliveryMode.PERSISTENT
                ? new Rejection(rejection.code(), /* toSender= */ true, rejection.text(), rejection.keepsRoom())
                : rejection;
    }

    private static Rejection rejection(EndpointConfig endpoint, ErrorCode code, String actual, String allowed) {
        return rejection(endpoint, code, actual + ", allowed: " + allowed, /* keepsRoom= */ false);
    }

    private static Rejection rejection(EndpointConfig endpoint, ErrorCode code, String reason, boolean keepsRoom) {
        RejectToSender policy = endpoint.settings().rejectMsgToSender();
        boolean toSender = policy == RejectToSender.ALWAYS
                || policy == RejectToSender.WHEN_ENABLED && code != ErrorCode.INGRESS_DISABLED;
        return new Rejection(code, toSender, endpoint.label() + " refused: " + reason, keepsRoom);
    }

    /**
     * Computes a message's priority, partition and expiry on an endpoint. The expiry is the earlier of the sender's and
     * the endpoint's, and applies only if the endpoint respects TTLs.
     */
    public static Placement placement(
            EndpointConfig endpoint, int partition, int messagePriority, long senderExpirationMillis, long nowMillis) {
        EndpointSettings settings = endpoint.settings();
        long expirationMillis = 0;
        if (settings.respectTtlEnabled()) {
            expirationMillis = earlier(
                    senderExpirationMillis == 0
                            ? deadline(nowMillis, settings.defaultTtl().toMillis())
                            : senderExpirationMillis,
                    deadline(nowMillis, settings.maxTtl().toMillis()));
        }
        return placementUntil(endpoint, partition, messagePriority, expirationMillis, nowMillis);
    }

    /** Computes a placement with the given expiry time, or 0 for none, whatever the endpoint's own TTLs are. */
    public static Placement placementUntil(
            EndpointConfig endpoint, int partition, int messagePriority, long expirationMillis, long nowMillis) {
        int priority = endpoint.settings().respectMsgPriorityEnabled() ? messagePriority : Message.DEFAULT_PRIORITY;
        int lane = Lanes.backlog(priority, expirationMillis == 0 ? 0 : Math.max(1, expirationMillis - nowMillis));
        return new Placement(endpoint.id(), Lanes.withPartition(lane, partition), expirationMillis);
    }

    /** Returns the expiry time for a TTL that starts now, or 0 (never) if the TTL is 0 or the sum overflows. */
    public static long deadline(long nowMillis, long ttlMillis) {
        return ttlMillis == 0 ? 0 : Math.max(0, nowMillis + ttlMillis);
    }

    private static long earlier(long first, long second) {
        return first == 0 ? second : second == 0 ? first : Math.min(first, second);
    }
}
