package io.reprise.broker.it.release;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Flattens an OpenAPI document to one line per operation, parameter, response, header, field and enum value.
 * References are resolved, so the lines describe the wire format however the document is organized.
 */
final class HttpApi {
    private final JsonNode document;
    private final Set<String> lines = new TreeSet<>();
    private final Set<JsonNode> enclosingSchemas = Collections.newSetFromMap(new IdentityHashMap<>());

    private HttpApi(JsonNode document) {
        this.document = document;
    }

    static Set<String> describe(JsonNode document) {
        HttpApi api = new HttpApi(document);
        api.forEach(
                document.path("paths"),
                (path, item) ->
                        api.forEach(item, (method, operation) -> api.operation(method + " " + path, operation)));
        return api.lines;
    }

    private void operation(String route, JsonNode operation) {
        String id = operation.path("operationId").asText();
        lines.add(id + " " + route);
        for (JsonNode reference : operation.path("parameters")) {
            JsonNode parameter = resolve(reference);
            String name =
                    parameter.path("in").asText() + " " + parameter.path("name").asText();
            schema(id + " " + name, parameter.path("schema"));
        }
        content(id + " request", resolve(operation.path("requestBody")));
        forEach(operation.path("responses"), (status, response) -> {
            lines.add(id + " " + status);
            // All operations share the error bodies, so these are listed once.
            content(status.matches("[45]..") ? "error" : id + " " + status, response);
        });
    }

    private void content(String prefix, JsonNode message) {
        forEach(message.path("headers"), (name, header) -> schema(prefix + " header " + name, header.path("schema")));
        forEach(message.path("content"), (type, media) -> schema(prefix + " " + type + " $", media.path("schema")));
    }

    private void schema(String location, JsonNode reference) {
        JsonNode schema = resolve(reference);
        lines.add(location + ": " + schema.path("type").asText("any"));
        if (!enclosingSchemas.add(schema)) {
            return;
        }
        schema.path("enum").forEach(value -> lines.add(location + " = " + value.asText()));
        forEach(schema.path("properties"), (name, field) -> schema(location + "." + name, field));
        for (String elements : List.of("items", "additionalProperties")) {
            if (schema.path(elements).isObject()) {
                schema(location + "[]", schema.path(elements));
            }
        }
        for (String composition : List.of("allOf", "anyOf", "oneOf")) {
            schema.path(composition).forEach(part -> schema(location, part));
        }
        enclosingSchemas.remove(schema);
    }

    private void forEach(JsonNode object, BiConsumer<String, JsonNode> action) {
        object.properties().forEach(member -> action.accept(member.getKey(), resolve(member.getValue())));
    }

    private JsonNode resolve(JsonNode node) {
        return node.has("$ref") ? resolve(document.at(node.path("$ref").asText().substring(1))) : node;
    }
}
