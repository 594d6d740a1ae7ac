package io.reprise.broker.web.error;

import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Writes problem documents for servlets, as {@link ErrorResponses} does for JAX-RS resources. Stateless. */
public final class ServletErrors {
    private ServletErrors() {}

    /** Writes an error response. Nothing may have been written to the response before. */
    public static void writeProblem(HttpServletResponse response, BrokerException refusal) throws IOException {
        writeProblem(response, refusal.code(), refusal.code().httpStatus(), String.valueOf(refusal.getMessage()));
    }

    public static void writeProblem(HttpServletResponse response, ErrorCode code, int status, String text)
            throws IOException {
        byte[] body = ErrorResponses.body(false, code, status, text, "", "");
        response.setStatus(status);
        ErrorResponses.setHeaders(false, code, status, response::setHeader);
        response.setContentLength(body.length);
        response.getOutputStream().write(body);
    }
}
