package io.reprise.broker.cli.endpoint;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.terminal.Fields;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A queue or a durable topic endpoint. */
public record Endpoint(Kind kind, String name) {

    public enum Kind {
        QUEUE("queues", "queueName"),
        TOPIC_ENDPOINT("topicEndpoints", "topicEndpointName");

        final String collection;
        final String nameField;

        Kind(String collection, String nameField) {
            this.collection = collection;
            this.nameField = nameField;
        }

        private String listField() {
            return nameField + "s";
        }
    }

    static Endpoint queue(String name) {
        return new Endpoint(Kind.QUEUE, name);
    }

    /** Returns the endpoints that a restore point names. */
    public static List<Endpoint> listedIn(JsonObject point) {
        List<Endpoint> endpoints = new ArrayList<>();
        for (Kind kind : Kind.values()) {
            if (point.get(kind.listField()) instanceof JsonArray names) {
                names.getValuesAs(JsonString::getString).forEach(name -> endpoints.add(new Endpoint(kind, name)));
            }
        }
        return endpoints;
    }

    /** Returns a modifiable request that lists the endpoints. */
    public static Map<String, Object> request(List<Endpoint> endpoints) {
        return new HashMap<>(endpoints.stream()
                .collect(Collectors.groupingBy(
                        endpoint -> endpoint.kind.listField(),
                        Collectors.mapping(Endpoint::name, Collectors.toList()))));
    }

    public static String names(List<Endpoint> endpoints) {
        return endpoints.stream().map(Endpoint::name).collect(Collectors.joining(", "));
    }

    String describe() {
        return (kind == Kind.QUEUE ? "queue " : "topic endpoint ") + name;
    }

    public String path() {
        return "/" + kind.collection + "/" + BrokerHttp.encode(name);
    }

    /** Adds this endpoint's name to a result. */
    public JsonObject label(JsonObject result) {
        Map<String, Object> fields = new LinkedHashMap<>(Map.of(kind.nameField, name));
        fields.putAll(result);
        return Fields.object(fields);
    }

    /** Returns all that an endpoint holds, given its monitor row. */
    public static long messagesIn(JsonObject row) {
        return Fields.number(row, "totalMsgCount");
    }

    static String messagesCell(JsonObject row) {
        return Long.toString(messagesIn(row));
    }

    /** Returns the name that {@link #label} added. */
    public static String nameIn(JsonObject result) {
        return result.getString(Kind.QUEUE.nameField, Fields.text(result, Kind.TOPIC_ENDPOINT.nameField));
    }
}
