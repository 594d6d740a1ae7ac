package io.reprise.broker.web.openapi;

import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.parameters.Parameter;
import io.swagger.v3.oas.models.parameters.RequestBody;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The example request that the OpenAPI document gives for an operation.
 *
 * @param template the path as the document gives it
 * @param body empty if there is none
 */
record ExampleRequest(Operation operation, String verb, String template, String body) {
    /** Replaces the placeholder for a message id, which only the server knows. */
    private static final String DUMMY_MESSAGE_ID = "rmid1:00000-00000000001-00000000-00000001";

    static final OpenAPI DOCUMENT = OpenApiDocument.build();

    private static final List<ExampleRequest> ALL = List.copyOf(examples(DOCUMENT));

    /** Returns one request for each operation. */
    static List<ExampleRequest> all() {
        return ALL;
    }

    private static List<ExampleRequest> examples(OpenAPI document) {
        List<ExampleRequest> result = new ArrayList<>();
        document.getPaths()
                .forEach((path, item) -> item.readOperationsMap()
                        .forEach((verb, operation) ->
                                result.add(new ExampleRequest(operation, verb.name(), path, body(operation)))));
        return result;
    }

    String id() {
        return operation.getOperationId();
    }

    @Override
    public String toString() {
        return id();
    }

    boolean isStream() {
        return operation.getExtensions().containsKey("x-streams");
    }

    /** Relative to {@code /reprise/}, including the required query parameters. */
    String path() {
        return examplePath(Map.of());
    }

    /** Returns the path with another value for a parameter of the path or query. */
    String pathWith(String parameter, String value) {
        return examplePath(Map.of(parameter, value));
    }

    /** Returns the path with an additional query parameter. */
    String pathWith(String parameter) {
        return path() + (path().contains("?") ? "&" : "?") + parameter;
    }

    /** Returns the names of the parameters in the given location: {@code query}, {@code header} or {@code path}. */
    List<String> parameters(String in) {
        return parameters(operation, in).map(Parameter::getName).toList();
    }

    /** Returns the schema name of the JSON request body, if there is one. */
    Optional<String> requestSchema() {
        return Optional.ofNullable(operation.getRequestBody())
                .map(body -> body.getContent().get("application/json"))
                .map(content -> content.getSchema().get$ref().substring(Fields.REFERENCE.length()));
    }

    private static java.util.stream.Stream<Parameter> parameters(Operation operation, String in) {
        return operation.getParameters().stream()
                .filter(parameter -> parameter.getIn().equals(in));
    }

    private String examplePath(Map<String, Object> values) {
        String result = template.substring(1);
        for (Parameter parameter : parameters(operation, "path").toList()) {
            result = result.replace(
                    "{" + parameter.getName() + "}",
                    encoded(values.getOrDefault(parameter.getName(), parameter.getExample())));
        }
        String query = parameters(operation, "query")
                .filter(parameter ->
                        Boolean.TRUE.equals(parameter.getRequired()) || values.containsKey(parameter.getName()))
                .map(parameter -> parameter.getName() + "="
                        + encoded(values.getOrDefault(parameter.getName(), parameter.getExample())))
                .collect(Collectors.joining("&"));
        return query.isEmpty() ? result : result + "?" + query;
    }

    private static String encoded(Object example) {
        return URLEncoder.encode(Objects.requireNonNull(example).toString(), StandardCharsets.UTF_8)
                .replace("+", "%20");
    }

    private static String body(Operation operation) {
        RequestBody body = operation.getRequestBody();
        return body == null
                ? ""
                : body.getContent().values().stream()
                        .filter(content -> content.getExample() != null)
                        .map(content -> content.getExample().toString())
                        .collect(Collectors.joining())
                        .replace("{replicationGroupMsgId}", DUMMY_MESSAGE_ID);
    }
}
