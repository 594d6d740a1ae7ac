package io.reprise.broker.web.openapi;

import io.reprise.broker.model.error.ErrorCode;
import io.swagger.v3.oas.models.headers.Header;
import io.swagger.v3.oas.models.responses.ApiResponse;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * An error response in the OpenAPI document: a group of error codes with the same HTTP status. The document defines it
 * once, and operations reference it by name.
 *
 * @param codes at least one, in the order of the error catalogue
 * @param semp whether the response is a SEMP envelope instead of a problem document
 */
record DocumentedError(int status, List<ErrorCode> codes, boolean semp) {
    private static final int UNAVAILABLE = 503;

    /** Groups the error codes by HTTP status, and returns one response per status. */
    static List<DocumentedError> of(Collection<ErrorCode> codes, boolean semp) {
        return new TreeSet<>(codes)
                .stream()
                        .collect(Collectors.groupingBy(
                                code -> semp ? code.sempHttpStatus() : code.httpStatus(),
                                TreeMap::new,
                                Collectors.toList()))
                        .entrySet()
                        .stream()
                        .map(group -> new DocumentedError(group.getKey(), group.getValue(), semp))
                        .toList();
    }

    /** Returns the component name, e.g. {@code SempNotFound} or {@code ProblemVpnStartingVpnDown}. */
    String name() {
        return codes.stream()
                .map(DocumentedError::camelCase)
                .collect(Collectors.joining("", semp ? "Semp" : "Problem", ""));
    }

    private static String camelCase(ErrorCode code) {
        return List.of(code.slug().split("-")).stream()
                .map(Segment::capitalised)
                .collect(Collectors.joining());
    }

    ApiResponse reference() {
        return new ApiResponse().$ref(name());
    }

    ApiResponse response() {
        String text = codes.stream()
                .map(code -> semp ? code.slug() + " (" + code.semp().code() + ")" : code.slug())
                .collect(Collectors.joining(", ", "", "."));
        ApiResponse response = semp
                ? Responses.of(text, "application/json", Fields.reference("SempError"))
                : Responses.of(text, "application/problem+json", Fields.reference("Problem"));
        if (status == UNAVAILABLE) {
            response.addHeaderObject(
                    "Retry-After",
                    new Header().description("Seconds to wait before retrying.").schema(Parameters.text()));
        }
        return response;
    }
}
