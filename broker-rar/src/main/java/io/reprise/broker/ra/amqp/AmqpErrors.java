package io.reprise.broker.ra.amqp;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.error.ErrorKind;
import io.reprise.broker.model.spi.wire.CloseReason;
import java.util.Map;
import org.apache.qpid.protonj2.types.Symbol;
import org.apache.qpid.protonj2.types.transport.AmqpError;
import org.apache.qpid.protonj2.types.transport.ConnectionError;
import org.apache.qpid.protonj2.types.transport.ErrorCondition;
import org.apache.qpid.protonj2.types.transport.LinkError;

/** Translates the broker's errors to AMQP error conditions. */
final class AmqpErrors {
    private static final Symbol CODE = Symbol.valueOf("reprise-code");

    private AmqpErrors() {}

    static ErrorCondition of(BrokerException cause) {
        return of(cause.code(), String.valueOf(cause.getMessage()));
    }

    /** The code is also in the description, because Qpid JMS does not show the info map. */
    static ErrorCondition of(ErrorCode code, String text) {
        return new ErrorCondition(condition(code), code.slug() + ": " + shortened(text), Map.of(CODE, code.slug()));
    }

    static ErrorCondition of(CloseReason reason, String detail) {
        Symbol condition = switch (reason) {
            case PROTOCOL_ERROR -> ConnectionError.FRAMING_ERROR;
            case LIMIT_EXCEEDED, TIMEOUT -> AmqpError.RESOURCE_LIMIT_EXCEEDED;
            case LOGIN_REFUSED -> AmqpError.UNAUTHORIZED_ACCESS;
            case INTERNAL_ERROR -> AmqpError.INTERNAL_ERROR;
            default -> ConnectionError.CONNECTION_FORCED;
        };
        return new ErrorCondition(condition, shortened(detail));
    }

    /** Whether the whole VPN is unavailable, so that the client should reconnect. */
    static boolean endsConnection(ErrorCode code) {
        return code == ErrorCode.VPN_DOWN || code == ErrorCode.VPN_STARTING || code == ErrorCode.STEPPED_DOWN;
    }

    private static Symbol condition(ErrorCode code) {
        return switch (code) {
            case NOT_FOUND, NO_SUCH_QUEUE, NO_SUBSCRIPTION_MATCH -> AmqpError.NOT_FOUND;
            case ENDPOINT_DELETED -> AmqpError.RESOURCE_DELETED;
            case UNAUTHORIZED, ACCESS_DENIED -> AmqpError.UNAUTHORIZED_ACCESS;
            case INVALID_PARAMETER, MISSING_PARAMETER, INVALID_TOPIC, INVALID_SELECTOR -> AmqpError.INVALID_FIELD;
            case PARSE_ERROR -> AmqpError.DECODE_ERROR;
            case NOT_SUPPORTED -> AmqpError.NOT_IMPLEMENTED;
            case MESSAGE_TOO_BIG -> LinkError.MESSAGE_SIZE_EXCEEDED;
            case QUEUE_QUOTA_EXCEEDED,
                    VPN_QUOTA_EXCEEDED,
                    REPLAY_LOG_QUOTA_EXCEEDED,
                    LOW_PRIORITY_REJECTED,
                    BACK_PRESSURE,
                    SUBSCRIPTION_LIMIT,
                    MAX_BIND_COUNT_REACHED,
                    TOO_MANY_CONSUMERS -> AmqpError.RESOURCE_LIMIT_EXCEEDED;
            case INTERNAL_ERROR, NOT_STORED -> AmqpError.INTERNAL_ERROR;
            default -> code.kind() == ErrorKind.STORE ? AmqpError.INTERNAL_ERROR : AmqpError.NOT_ALLOWED;
        };
    }

    /** Shortens an error description to fit into one frame, which a peer may limit to 512 bytes. */
    private static String shortened(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        return new String(bytes, 0, Math.min(bytes.length, 330), UTF_8);
    }
}
