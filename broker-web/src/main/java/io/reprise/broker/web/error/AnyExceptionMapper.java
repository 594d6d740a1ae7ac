package io.reprise.broker.web.error;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.logging.SafeLogger;
import io.reprise.broker.web.broker.EngineResource;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;
import java.util.UUID;

/** Handles unexpected exceptions. The cause is logged with an incident id, and the response contains only that id. */
public final class AnyExceptionMapper extends ErrorMapper implements ExceptionMapper<Throwable> {
    private static final System.Logger LOG = SafeLogger.of(AnyExceptionMapper.class);

    @Override
    public Response toResponse(Throwable fault) {
        BrokerException error = describe(fault, request.getMethod() + " " + uri.getPath());
        return errorResponse(error.code(), String.valueOf(error.getMessage()));
    }

    /** Returns what the client may learn of a request's failure, and logs an unexpected one. */
    public static BrokerException describe(Throwable fault, String request) {
        if (fault instanceof BrokerException refusal) {
            return refusal;
        }
        String incident = UUID.randomUUID().toString();
        if (EngineResource.isUnavailable(fault)) {
            return new BrokerException(ErrorCode.VPN_DOWN, "The broker is not running in this server");
        }
        LOG.log(System.Logger.Level.ERROR, "incident " + incident + ": " + request, fault);
        return new BrokerException(
                ErrorCode.INTERNAL_ERROR, "internal error; see the server log for incident " + incident);
    }
}
