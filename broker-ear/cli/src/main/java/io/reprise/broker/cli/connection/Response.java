package io.reprise.broker.cli.connection;

import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;

/** The HTTP response to a request for {@code path}. {@code etag} is empty if there is none. */
public record Response(String baseUrl, String path, int status, String etag, String body) {

    /** Returns the body of a successful response, and throws for any other. */
    public JsonObject json() {
        if (status == 204) {
            return JsonValue.EMPTY_JSON_OBJECT;
        }
        return Fields.parse(body).filter(parsed -> status / 100 == 2).orElseThrow(this::failure);
    }

    /** Whether the status shows that the request had no effect. */
    public boolean isRefusal() {
        return status / 100 == 3 || status / 100 == 4 || status == 503;
    }

    /** Interprets a SEMP error, a problem document, or the response of something other than the broker. */
    public CommandFailure failure() {
        if (status == 401) {
            return ExitCode.DENIED.failure(
                    "Authentication failed at " + baseUrl + ": wrong user name, password or token.");
        }
        JsonObject document = Fields.parse(body).orElse(JsonValue.EMPTY_JSON_OBJECT);
        JsonObject error = Fields.child(Fields.child(document, "meta"), "error");
        String detail = error.getString("description", document.getString("detail", ""));
        if (status == 502 || status == 504 || Fields.text(document, "code").equals("outcome-unknown")) {
            return ExitCode.UNKNOWN.failure(
                    ("The request may have taken effect (HTTP " + status + "). " + detail).strip());
        }
        if (status == 403) {
            String hint = path.contains("/msgVpns/default/") ? ". If your role is for another VPN, add --vpn." : "";
            return ExitCode.DENIED.failure(("Access denied. " + detail).strip() + hint);
        }
        if (detail.isEmpty()) {
            return ExitCode.UNAVAILABLE.failure("Unexpected response (HTTP " + status + ") from " + baseUrl
                    + ". Check the URL, and that Reprise is deployed.");
        }
        if (status == 404 || Fields.text(error, "status").equals("NOT_FOUND")) {
            return ExitCode.NOT_FOUND.failure(detail);
        }
        return (status == 503 ? ExitCode.UNAVAILABLE : ExitCode.FAILED).failure(detail);
    }
}
