package io.reprise.broker.ra.mqtt;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.wire.CloseReason;
import java.util.OptionalInt;

/** The reason codes that the broker sends [MQTT 5 §2.4]. */
enum Reason {
    SUCCESS(0),
    NO_SUBSCRIPTION_EXISTED(0x11),
    UNSPECIFIED(0x80),
    MALFORMED_PACKET(0x81),
    PROTOCOL_ERROR(0x82),
    IMPLEMENTATION_SPECIFIC(0x83),
    UNSUPPORTED_VERSION(0x84),
    INVALID_CLIENT_ID(0x85),
    BAD_CREDENTIALS(0x86),
    NOT_AUTHORIZED(0x87),
    UNAVAILABLE(0x88),
    BUSY(0x89),
    SHUTTING_DOWN(0x8B),
    BAD_AUTHENTICATION_METHOD(0x8C),
    KEEP_ALIVE_TIMEOUT(0x8D),
    TAKEN_OVER(0x8E),
    INVALID_FILTER(0x8F),
    INVALID_TOPIC(0x90),
    PACKET_ID_NOT_FOUND(0x92),

    INVALID_TOPIC_ALIAS(0x94),
    PACKET_TOO_LARGE(0x95),
    QUOTA_EXCEEDED(0x97),
    ADMINISTRATIVE_ACTION(0x98),
    INVALID_PAYLOAD_FORMAT(0x99);

    final int code;

    Reason(int code) {
        this.code = code;
    }

    static Reason of(ErrorCode error) {
        return switch (error) {
            case ACCESS_DENIED -> NOT_AUTHORIZED;
            case INVALID_TOPIC -> INVALID_TOPIC;
            case QUEUE_QUOTA_EXCEEDED,
                    VPN_QUOTA_EXCEEDED,
                    REPLAY_LOG_QUOTA_EXCEEDED,
                    SUBSCRIPTION_LIMIT,
                    BACK_PRESSURE,
                    MESSAGE_TOO_BIG -> QUOTA_EXCEEDED;
            default -> error.retryable() ? UNAVAILABLE : IMPLEMENTATION_SPECIFIC;
        };
    }

    static Reason of(CloseReason reason) {
        return switch (reason) {
            case PROTOCOL_ERROR -> PROTOCOL_ERROR;
            case LIMIT_EXCEEDED -> QUOTA_EXCEEDED;
            case TIMEOUT -> KEEP_ALIVE_TIMEOUT;
            case LOGIN_REFUSED -> NOT_AUTHORIZED;
            case UNAVAILABLE -> UNAVAILABLE;
            case ADMINISTRATOR -> ADMINISTRATIVE_ACTION;
            case SHUTDOWN -> SHUTTING_DOWN;
            default -> UNSPECIFIED;
        };
    }

    CloseReason closeReason() {
        return switch (this) {
            case SUCCESS -> CloseReason.CLIENT_CLOSED;
            case BAD_CREDENTIALS, NOT_AUTHORIZED, BAD_AUTHENTICATION_METHOD, INVALID_CLIENT_ID ->
                CloseReason.LOGIN_REFUSED;
            case UNAVAILABLE, IMPLEMENTATION_SPECIFIC -> CloseReason.UNAVAILABLE;
            case TAKEN_OVER -> CloseReason.TAKEN_OVER;
            case PACKET_TOO_LARGE, QUOTA_EXCEEDED -> CloseReason.LIMIT_EXCEEDED;
            case ADMINISTRATIVE_ACTION -> CloseReason.ADMINISTRATOR;
            case UNSPECIFIED -> CloseReason.INTERNAL_ERROR;
            default -> CloseReason.PROTOCOL_ERROR;
        };
    }

    /** Returns the closest code that CONNACK allows. */
    Reason inConnAck() {
        return this == SHUTTING_DOWN
                        || this == KEEP_ALIVE_TIMEOUT
                        || this == TAKEN_OVER
                        || this == ADMINISTRATIVE_ACTION
                ? UNAVAILABLE
                : this;
    }

    /** Returns the closest code that PUBACK, PUBREC and SUBACK allow. */
    Reason inAcknowledgement() {
        return this == UNAVAILABLE ? IMPLEMENTATION_SPECIFIC : this;
    }

    /** Returns the closest code that DISCONNECT allows. */
    Reason inDisconnect() {
        return this == UNAVAILABLE ? BUSY : this;
    }

    /** Returns the CONNACK return code of MQTT 3.1.1, or empty if that version closes the connection without one. */
    OptionalInt returnCode() {
        return switch (inConnAck()) {
            case UNSUPPORTED_VERSION -> OptionalInt.of(1);
            case INVALID_CLIENT_ID -> OptionalInt.of(2);
            case UNAVAILABLE, QUOTA_EXCEEDED, IMPLEMENTATION_SPECIFIC, UNSPECIFIED -> OptionalInt.of(3);
            case BAD_CREDENTIALS -> OptionalInt.of(4);
            case NOT_AUTHORIZED -> OptionalInt.of(5);
            default -> OptionalInt.empty();
        };
    }
}
