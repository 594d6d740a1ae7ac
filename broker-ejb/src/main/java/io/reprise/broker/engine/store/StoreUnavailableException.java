package io.reprise.broker.engine.store;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;

/** Signals that the database gave no usable answer. The operation may be retried. */
public final class StoreUnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public StoreUnavailableException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Returns the error for a caller that failed to read the named resource. */
    public BrokerException readFailure(String resource) {
        return new BrokerException(
                ErrorCode.DATABASE_UNAVAILABLE, resource + " could not be read: " + getMessage(), this);
    }
}
