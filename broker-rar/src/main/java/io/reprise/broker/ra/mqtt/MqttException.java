package io.reprise.broker.ra.mqtt;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;

/** An error with the reason code and text to send to the client. */
final class MqttException extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final System.Logger LOG = SafeLogger.of(MqttException.class);

    private final Reason reason;

    MqttException(Reason reason, String text) {
        super(text, null, false, false);
        this.reason = reason;
    }

    /** Translates any failure. An unexpected one is logged, and its text is not shown to the client. */
    static MqttException of(Throwable failure) {
        if (failure instanceof MqttException own) {
            return own;
        }
        if (failure instanceof BrokerException refused) {
            return of(refused.code(), String.valueOf(refused.getMessage()));
        }
        LOG.log(System.Logger.Level.ERROR, "An MQTT session failed", failure);
        return new MqttException(Reason.UNSPECIFIED, "Internal error; see the server log");
    }

    static MqttException of(ErrorCode code, String text) {
        return new MqttException(Reason.of(code), code.slug() + ": " + text);
    }

    static void require(boolean condition, Reason reason, String text) {
        if (!condition) {
            throw new MqttException(reason, text);
        }
    }

    Reason reason() {
        return reason;
    }

    String text() {
        return String.valueOf(getMessage());
    }
}
