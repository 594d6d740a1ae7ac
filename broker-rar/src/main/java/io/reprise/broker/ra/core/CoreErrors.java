package io.reprise.broker.ra.core;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.publish.CommitOutcome;
import org.apache.activemq.artemis.api.core.ActiveMQException;
import org.apache.activemq.artemis.api.core.ActiveMQExceptionType;
import org.apache.activemq.artemis.core.protocol.core.Packet;
import org.apache.activemq.artemis.core.protocol.core.impl.wireformat.ActiveMQExceptionMessage_V2;
import org.jspecify.annotations.Nullable;

/** Translates the broker's errors to the exceptions of Artemis's client. The text starts with the error's code. */
final class CoreErrors {
    private CoreErrors() {}

    static Packet response(Packet request, BrokerException cause) {
        return response(request, type(cause.code()), cause);
    }

    static Packet response(Packet request, ActiveMQExceptionType type, BrokerException cause) {
        return new ActiveMQExceptionMessage_V2(request.getCorrelationID(), new ActiveMQException(type, text(cause)));
    }

    static String text(BrokerException cause) {
        return cause.code().slug() + ": " + cause.getMessage();
    }

    /** Returns why a work unit was not stored, or null if it was. */
    static @Nullable BrokerException failure(CommitOutcome outcome) {
        try {
            outcome.orThrow();
            return null;
        } catch (BrokerException e) {
            return e;
        }
    }

    /** Whether the client must reconnect, because the VPN is unavailable or the protocol cannot say that an outcome is unknown. */
    static boolean endsConnection(ErrorCode code) {
        return switch (code) {
            case VPN_DOWN, VPN_STARTING, STEPPED_DOWN, OUTCOME_UNKNOWN -> true;
            default -> false;
        };
    }

    /** Whether the destination is gone or forbidden, so that another reconnection would not help. */
    static boolean isLasting(ErrorCode code) {
        return type(code) == ActiveMQExceptionType.QUEUE_DOES_NOT_EXIST
                || type(code) == ActiveMQExceptionType.SECURITY_EXCEPTION;
    }

    private static ActiveMQExceptionType type(ErrorCode code) {
        return switch (code) {
            case NOT_FOUND, NO_SUCH_QUEUE, NO_SUBSCRIPTION_MATCH, ENDPOINT_DELETED, INVALID_TOPIC ->
                ActiveMQExceptionType.QUEUE_DOES_NOT_EXIST;
            case UNAUTHORIZED, ACCESS_DENIED -> ActiveMQExceptionType.SECURITY_EXCEPTION;
            case INVALID_SELECTOR -> ActiveMQExceptionType.INVALID_FILTER_EXPRESSION;
            case NOT_ALLOWED -> ActiveMQExceptionType.ILLEGAL_STATE;
            case QUEUE_QUOTA_EXCEEDED, VPN_QUOTA_EXCEEDED, REPLAY_LOG_QUOTA_EXCEEDED, BACK_PRESSURE ->
                ActiveMQExceptionType.ADDRESS_FULL;
            case MAX_BIND_COUNT_REACHED -> ActiveMQExceptionType.MAX_CONSUMER_LIMIT_EXCEEDED;
            default -> ActiveMQExceptionType.GENERIC_EXCEPTION;
        };
    }
}
