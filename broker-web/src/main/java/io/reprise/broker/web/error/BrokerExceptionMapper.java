package io.reprise.broker.web.error;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.logging.SafeLogger;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;

public final class BrokerExceptionMapper extends ErrorMapper implements ExceptionMapper<BrokerException> {
    private static final System.Logger LOG = SafeLogger.of(BrokerExceptionMapper.class);

    @Override
    public Response toResponse(BrokerException exception) {
        if (exception.code().httpStatus() >= 500) {
            LOG.log(System.Logger.Level.DEBUG, "answered " + exception.code().slug(), exception);
        }
        return errorResponse(exception.code(), String.valueOf(exception.getMessage()));
    }
}
