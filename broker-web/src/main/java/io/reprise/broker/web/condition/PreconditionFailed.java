package io.reprise.broker.web.condition;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;

/** Thrown when a request's preconditions do not hold. Unlike after a concurrent change, a retry cannot help. */
public final class PreconditionFailed extends BrokerException {
    private static final long serialVersionUID = 1L;

    public PreconditionFailed(String message) {
        super(ErrorCode.VERSION_CONFLICT, message);
    }
}
