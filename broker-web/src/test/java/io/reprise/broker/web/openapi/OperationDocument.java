package io.reprise.broker.web.openapi;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.reprise.broker.model.error.ErrorCode;
import io.swagger.v3.core.util.Json;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.headers.Header;
import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.IntegerSchema;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.Parameter;
import io.swagger.v3.oas.models.parameters.RequestBody;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.responses.ApiResponses;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Builds the OpenAPI operation for one resource method on one of its paths. Not thread-safe. */
final class OperationDocument {
    private static final String JSON = "application/json";

    private final ResourceMethod method;
    private final Description description;
    private final DescribedMethod described;
    private final PathVariant variant;
    private final PathPlaceholders placeholders;
    private final Map<String, Schema<?>> envelopes = new LinkedHashMap<>();

    OperationDocument(DescribedMethod described, PathVariant variant) {
        this.described = described;
        this.method = described.method();
        this.description = described.description();
        this.variant = variant;
        this.placeholders = new PathPlaceholders(variant.choices());
    }

    /** Returns the envelope schemas that the operation references. */
    Map<String, Schema<?>> envelopes() {
        return envelopes;
    }

    /** Returns the error responses that the operation references. */
    List<DocumentedError> errorResponses() {
        return DocumentedError.of(errors(), method.isSemp());
    }

    Operation build() {
        Operation operation = new Operation()
                .operationId(id())
                .summary(placeholders.expand(description.summary()))
                .addTagsItem(tag())
                .parameters(parameters())
                .requestBody(body())
                .responses(responses());
        if (isPublic()) {
            operation.setSecurity(List.of());
        }
        operation.addExtension("x-roles", described.roles());
        return operation;
    }

    private String id() {
        if (method.isSemp() && description.id().isEmpty()) {
            return OperationId.of(method.verb(), variant.path());
        }
        String methodName = method.method().getName();
        return description.id().isEmpty() ? methodName : placeholders.expand(description.id());
    }

    private String tag() {
        String path = variant.path();
        if (method.isSemp()) {
            return path.split("/")[2];
        }
        if (path.startsWith("rest/v1") || path.startsWith("rest/upload")) {
            return "messaging";
        }
        return path.startsWith("rest/") ? "subjects" : "server";
    }

    /** {@code web.xml} requires authentication on every other path. */
    private boolean isPublic() {
        return variant.path().equals("health/live");
    }

    private List<Parameter> parameters() {
        List<Parameter> parameters = new ArrayList<>();
        for (Segment segment : variant.parameters()) {
            parameters.add(new Parameter()
                    .in("path")
                    .name(segment.parameter())
                    .required(true)
                    .description(segment.text())
                    .schema(segment.type().equals("integer") ? new IntegerSchema().format("int64") : new StringSchema())
                    .example(example(segment)));
        }
        parameters.addAll(description.parameters());
        if (description.response() instanceof Description.ListResponse) {
            parameters.addAll(Parameters.forLists());
        } else if (description.response() instanceof Description.ObjectResponse object && object.selectable()) {
            parameters.add(Parameters.select());
        }
        if (method.isConditional()) {
            parameters.addAll(Parameters.preconditions(method.verb(), isVersioned()));
        }
        parameters.addAll(description.lastParameters());
        return parameters;
    }

    /** Operations on a VPN itself use a different VPN from the one that holds the other examples. */
    private String example(Segment segment) {
        return variant.path().equals("SEMP/v2/config/msgVpns/{msgVpnName}") ? "orders" : segment.example();
    }

    /** Returns whether the response has an ETag. In the {@code monitor} API, an object with statistics has none. */
    private boolean isVersioned() {
        boolean hasStatistics = description.response() instanceof Description.ObjectResponse object
                && placeholders.expand(object.schema()).startsWith("Monitor");
        return description.isVersioned() && !hasStatistics;
    }

    private @Nullable RequestBody body() {
        Description.Body body = description.body();
        if (body == null) {
            return null;
        }
        Content content = new Content();
        if (body.schema().isEmpty()) {
            content.addMediaType(
                    body.mediaType(), new MediaType().schema(new StringSchema()).example(body.example()));
            content.addMediaType("*/*", new MediaType().schema(new StringSchema().format("binary")));
        } else {
            content.addMediaType(
                    body.mediaType(),
                    new MediaType()
                            .schema(Fields.reference(placeholders.expand(body.schema())))
                            .example(json(placeholders.expand(body.example()))));
        }
        return new RequestBody().required(true).content(content);
    }

    private static Object json(String example) {
        try {
            return Json.mapper().readTree(example.replace('\'', '"'));
        } catch (JsonProcessingException malformed) {
            throw new AssertionError(malformed);
        }
    }

    private ApiResponses responses() {
        ApiResponses responses = new ApiResponses();
        responses.addApiResponse(String.valueOf(description.status()), successResponse());
        if (method.isConditional() && method.verb().equals("GET")) {
            responses.addApiResponse("304", new ApiResponse().description("Not modified."));
        }
        responses.putAll(Responses.errorReferences(errorResponses()));
        return responses;
    }

    private ApiResponse successResponse() {
        if (description.status() == 204) {
            return new ApiResponse().description("Done.");
        }
        if (description.response() instanceof Description.PlainResponse plain) {
            return Responses.of(plain.text(), plain.mediaType(), plain.schema());
        }
        ApiResponse response = Responses.of("Done.", JSON, Fields.reference(envelope()));
        if (isVersioned() && !method.verb().equals("DELETE")) {
            response.addHeaderObject(
                    "ETag", new Header().description("The object's version.").schema(new StringSchema()));
        }
        return response;
    }

    private String envelope() {
        if (description.response() instanceof Description.ObjectResponse object) {
            String schema = placeholders.expand(object.schema());
            envelopes.put(schema + "Response", Envelopes.ofObject(schema));
            return schema + "Response";
        }
        if (description.response() instanceof Description.ListResponse list) {
            String schema = placeholders.expand(list.schema());
            envelopes.put(schema + "ListResponse", Envelopes.ofList(schema));
            return schema + "ListResponse";
        }
        return "SempDone";
    }

    private Set<ErrorCode> errors() {
        Set<ErrorCode> errors = EnumSet.noneOf(ErrorCode.class);
        errors.addAll(description.errors());
        if (isPublic()) {
            return errors;
        }
        errors.addAll(List.of(ErrorCode.UNAUTHORIZED, ErrorCode.INTERNAL_ERROR));
        if (!described.roles().isEmpty()) {
            errors.addAll(List.of(ErrorCode.ACCESS_DENIED, ErrorCode.VPN_DOWN));
        }
        if (method.isSemp() || !description.parameters().isEmpty()) {
            errors.addAll(List.of(ErrorCode.INVALID_PARAMETER, ErrorCode.VPN_STARTING));
        }
        if (!variant.parameters().isEmpty()) {
            errors.add(ErrorCode.NOT_FOUND);
        }
        if (method.isSemp() && !method.verb().equals("GET")) {
            errors.addAll(List.of(ErrorCode.DATABASE_UNAVAILABLE, ErrorCode.STEPPED_DOWN, ErrorCode.OUTCOME_UNKNOWN));
        }
        if (method.isSemp() && method.takesBody()) {
            errors.add(ErrorCode.PARSE_ERROR);
        }
        if (method.isConditional()) {
            errors.add(ErrorCode.VERSION_CONFLICT);
        }
        return errors;
    }
}
