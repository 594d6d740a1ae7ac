package io.reprise.broker.web.live;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.error.ErrorKind;

/** The result of a publish on a subject. The names are those of MigratoryData. */
enum ProduceStatus {
    /** A guaranteed message is stored durably, or a direct message is handed over for delivery. */
    OK(200),
    /** The message was not stored, or the outcome is unknown. */
    FAILED(503),
    /** The user lacks the permission. */
    DENY(403),
    MESSAGE_SIZE_LIMIT_EXCEEDED(413);

    private final int httpStatus;

    ProduceStatus(int httpStatus) {
        this.httpStatus = httpStatus;
    }

    int httpStatus() {
        return httpStatus;
    }

    /** Returns the status for an error, or throws {@code refusal} if the whole request is invalid. */
    static ProduceStatus of(BrokerException refusal) {
        ErrorCode code = refusal.code();
        if (code == ErrorCode.MESSAGE_TOO_BIG) {
            return MESSAGE_SIZE_LIMIT_EXCEEDED;
        }
        if (code == ErrorCode.ACCESS_DENIED) {
            return DENY;
        }
        if (code.kind() == ErrorKind.REQUEST) {
            throw refusal;
        }
        return FAILED;
    }
}
