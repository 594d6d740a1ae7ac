package io.reprise.broker.web.openapi;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.web.security.Roles;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.Parameter;
import io.swagger.v3.oas.models.responses.ApiResponse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Describes the live streams, which are not JAX-RS resources. OpenAPI can specify only how a stream is opened, so the
 * events are described in prose.
 */
final class StreamOperations {
    /** The error responses of every stream. */
    static final List<DocumentedError> ERRORS = DocumentedError.of(
            List.of(
                    ErrorCode.INVALID_PARAMETER,
                    ErrorCode.INVALID_TOPIC,
                    ErrorCode.UNAUTHORIZED,
                    ErrorCode.ACCESS_DENIED,
                    ErrorCode.NOT_FOUND,
                    ErrorCode.NOT_SUPPORTED,
                    ErrorCode.TOO_MANY_CONNECTIONS,
                    ErrorCode.VPN_DOWN,
                    ErrorCode.VPN_STARTING),
            false);

    private StreamOperations() {}

    /** Returns the operations by path. All use GET. */
    static Map<String, Operation> all() {
        Map<String, Operation> operations = new LinkedHashMap<>();
        operations.put("rest/subscribe", subscribe());
        operations.put("rest/ws", socket());
        return operations;
    }

    private static Operation subscribe() {
        List<Parameter> parameters = new ArrayList<>();
        parameters.add(Parameters.subject()
                .description("A subject or filter (* matches one level, a final > all further levels). "
                        + "Repeatable up to 100 times."));
        parameters.addAll(Parameters.forSubjects());
        parameters.add(Parameters.query(
                "history",
                Parameters.integer(0, Integer.MAX_VALUE, 0),
                "Number of recent messages of each subject to send first."));
        parameters.add(Parameters.query(
                "conflate",
                Parameters.integer(0, 3_600_000, 0),
                "Conflation interval in milliseconds. Only each subject's newest message per interval is sent."));
        parameters.add(
                Parameters.query(
                        "mirror",
                        Parameters.flag(false),
                        "Follow the snapshots: only retained messages are sent, DELETED removes a subject, and RESET removes all."));
        parameters.add(Parameters.header(
                "Last-Event-ID", Parameters.text(), "The position to recover from. Missed messages are sent first."));
        Operation operation = operation(
                "subscribe",
                "Streams subjects as server-sent events.",
                "First the snapshot (or history) of each subject, then the event LIVE, DATA_SYNC or DATA_RESYNC, then every later"
                        + " message. An event's name is the message's type; its data is a SubjectMessage with its subject; its id"
                        + " is what Last-Event-ID takes.",
                parameters);
        operation
                .getResponses()
                .addApiResponse("200", Responses.of("The stream.", "text/event-stream", new StringSchema()));
        return operation;
    }

    private static Operation socket() {
        Operation operation = operation(
                "openWebSocket",
                "A WebSocket that subscribes to subjects and publishes on them, in JSON frames.",
                "The frames are in docs/live-http.md: subscribe, unsubscribe, publish; status, message.",
                Parameters.forSubjects());
        operation.getResponses().addApiResponse("101", new ApiResponse().description("The WebSocket is open."));
        operation
                .getResponses()
                .addApiResponse(
                        "426",
                        Responses.of(
                                "The request is not a WebSocket upgrade.",
                                "application/problem+json",
                                Fields.reference("Problem")));
        return operation;
    }

    private static Operation operation(String id, String summary, String description, List<Parameter> parameters) {
        Operation operation = new Operation()
                .operationId(id)
                .summary(summary)
                .description(description)
                .addTagsItem("subjects")
                .parameters(parameters)
                .responses(Responses.errorReferences(ERRORS));
        operation.addExtension("x-roles", List.of(Roles.ADMIN, Roles.CLIENT));
        operation.addExtension("x-streams", true);
        return operation;
    }
}
