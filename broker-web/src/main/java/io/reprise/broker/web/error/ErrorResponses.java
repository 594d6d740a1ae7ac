package io.reprise.broker.web.error;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.error.ErrorText;
import io.reprise.broker.web.json.JsonText;
import io.reprise.broker.web.proxy.PublicAddress;
import io.reprise.broker.web.semp.SempEnvelope;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiConsumer;

/** Builds errors, without stack traces: SEMP envelopes under {@code /SEMP/}, RFC 9457 documents elsewhere. */
public final class ErrorResponses {
    /** The media type of a problem document [RFC 9457 §3]. */
    public static final String PROBLEM_JSON = "application/problem+json";

    private static final String SEMP_PREFIX = "SEMP/";
    public static final String RETRY_AFTER_SECONDS = "1";

    private ErrorResponses() {}

    /** Builds a response with the error code's HTTP status, which may differ for SEMP paths. */
    public static Response of(ErrorCode code, String text, String method, UriInfo uri) {
        int status = isSemp(uri.getPath()) ? code.sempHttpStatus() : code.httpStatus();
        return of(code, status, text, method, uri);
    }

    public static Response of(ErrorCode code, int status, String text, String method, UriInfo uri) {
        boolean semp = isSemp(uri.getPath());
        byte[] body = body(semp, code, status, text, method, PublicAddress.of(uri.getRequestUri()));
        Response.ResponseBuilder response = Response.status(status).entity(body);
        setHeaders(semp, code, status, response::header);
        return response.build();
    }

    /** Passes the name and value of each header of an error response to {@code header}. */
    public static void setHeaders(boolean semp, ErrorCode code, int status, BiConsumer<String, String> header) {
        header.accept(HttpHeaders.CONTENT_TYPE, semp ? "application/json" : PROBLEM_JSON);
        header.accept(HttpHeaders.CACHE_CONTROL, "no-store");
        if (code.retryable() && status == 503) {
            header.accept(HttpHeaders.RETRY_AFTER, RETRY_AFTER_SECONDS);
        }
    }

    /** Whether a path below the context root belongs to the management API. */
    public static boolean isSemp(String path) {
        return path.startsWith("/") ? path.startsWith(SEMP_PREFIX, 1) : path.startsWith(SEMP_PREFIX);
    }

    public static byte[] body(boolean semp, ErrorCode code, int status, String text, String method, String uri) {
        String bounded = ErrorText.truncate(text, ErrorText.MAX_LENGTH);
        return JsonText.writeObject(
                semp ? SempEnvelope.error(method, uri, code, status, bounded) : problem(code, status, bounded));
    }

    private static Map<String, Object> problem(ErrorCode code, int status, String text) {
        Map<String, Object> problem = new LinkedHashMap<>();
        problem.put("type", "urn:reprise:error:" + code.slug());
        problem.put("title", code.text());
        problem.put("status", status);
        problem.put("detail", text);
        problem.put("code", code.slug());
        problem.put("retryable", code.retryable());
        return problem;
    }
}
