package io.reprise.broker.web.error;

import io.reprise.broker.model.error.ErrorCode;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.ExceptionMapper;

/** Converts HTTP-layer errors to the broker's format, hiding their messages, which name classes and URL patterns. */
public final class HttpExceptionMapper extends ErrorMapper implements ExceptionMapper<WebApplicationException> {

    @Override
    public Response toResponse(WebApplicationException exception) {
        Response original = exception.getResponse();
        if (original.getStatus() < 400) {
            return original;
        }
        HttpStatusText statusText = HttpStatusText.of(original.getStatus());
        String method = request.getMethod();
        String allow = original.getHeaderString(HttpHeaders.ALLOW);
        String text = method + " " + uri.getRequestUri().getRawPath() + ": " + statusText.text()
                + (allow == null ? "" : "; allowed: " + allow);
        Response response = ErrorResponses.of(statusText.code(), original.getStatus(), text, method, uri);
        return allow == null
                ? response
                : Response.fromResponse(response)
                        .header(HttpHeaders.ALLOW, allow)
                        .build();
    }

    /** The closest error code for an HTTP status, and a description for the user. */
    record HttpStatusText(ErrorCode code, String text) {
        static HttpStatusText of(int status) {
            return switch (status) {
                case 400 -> new HttpStatusText(ErrorCode.INVALID_PARAMETER, "malformed request");
                case 401 -> new HttpStatusText(ErrorCode.UNAUTHORIZED, "credentials are missing or wrong");
                case 403 -> new HttpStatusText(ErrorCode.ACCESS_DENIED, "the user lacks the required role");
                case 404 -> new HttpStatusText(ErrorCode.NOT_FOUND, "no such path");
                case 405 -> new HttpStatusText(ErrorCode.NOT_ALLOWED, "no such method on this path");
                case 406 ->
                    new HttpStatusText(ErrorCode.INVALID_PARAMETER, "none of the media types in Accept is offered");
                case 413 -> new HttpStatusText(ErrorCode.MESSAGE_TOO_BIG, "the body is too large");
                case 415 ->
                    new HttpStatusText(
                            ErrorCode.INVALID_PARAMETER,
                            "this Content-Type is not taken here; send Content-Type: application/json (curl -d alone sends a form)");
                default ->
                    status < 500
                            ? new HttpStatusText(ErrorCode.INVALID_PARAMETER, "the request is refused")
                            : new HttpStatusText(ErrorCode.INTERNAL_ERROR, "internal error");
            };
        }
    }
}
