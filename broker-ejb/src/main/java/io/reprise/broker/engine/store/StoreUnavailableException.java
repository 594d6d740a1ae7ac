package io.reprise.broker.engine.store;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;

/** The database did not answer, or not usably. What was asked may be asked again. */
public final class StoreUnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public StoreUnavailableException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Returns the error for a caller whose read of {@code what} failed. */
    public BrokerException readFailure(String what) {
        return new BrokerException(ErrorCode.DATABASE_UNAVAILABLE, what + " could not be read: " + getMessage(), this);
    }
}
