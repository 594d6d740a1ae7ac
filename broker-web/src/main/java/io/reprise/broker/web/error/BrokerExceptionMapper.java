package io.reprise.broker.web.error;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;

/** Converts a {@link BrokerException} to an error response with its error code and message. */
public final class BrokerExceptionMapper extends ErrorMapper implements ExceptionMapper<BrokerException> {
    private static final System.Logger LOG = SafeLogger.of(BrokerExceptionMapper.class);

    @Override
    public Response toResponse(BrokerException refusal) {
        if (refusal.code().httpStatus() >= 500) {
            LOG.log(System.Logger.Level.DEBUG, "answered " + refusal.code().slug(), refusal);
        }
        return answer(refusal.code(), String.valueOf(refusal.getMessage()));
    }
}
