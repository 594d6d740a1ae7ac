package io.reprise.broker.web.openapi;

import io.swagger.v3.oas.models.media.BooleanSchema;
import io.swagger.v3.oas.models.media.IntegerSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import io.swagger.v3.oas.models.parameters.Parameter;
import java.util.List;

/** Builds query and header parameters, and declares those that several operations share. Stateless. */
final class Parameters {
    private Parameters() {}

    static Parameter query(String name, Schema<?> schema, String text) {
        return new Parameter().in("query").name(name).schema(schema).description(text);
    }

    static Parameter header(String name, Schema<?> schema, String text) {
        return new Parameter().in("header").name(name).schema(schema).description(text);
    }

    /** Sets the parameter's example value. */
    static Parameter example(Parameter parameter, Object value) {
        return parameter.example(value);
    }

    static Parameter required(Parameter parameter) {
        return parameter.required(true);
    }

    static Schema<?> text() {
        return new StringSchema();
    }

    static Schema<?> text(String defaultValue) {
        StringSchema schema = new StringSchema();
        schema.setDefault(defaultValue);
        return schema;
    }

    static Schema<?> oneOf(String defaultValue, String... values) {
        StringSchema schema = new StringSchema();
        schema.setEnum(List.of(values));
        schema.setDefault(defaultValue);
        return schema;
    }

    static Schema<?> flag(boolean defaultValue) {
        BooleanSchema schema = new BooleanSchema();
        schema.setDefault(defaultValue);
        return schema;
    }

    static Schema<?> integer(long from, long to, long defaultValue) {
        IntegerSchema schema = (IntegerSchema) Fields.integer(from, to);
        schema.setDefault(defaultValue);
        return schema;
    }

    static Parameter select() {
        return query(
                "select",
                text(),
                "Comma-separated attributes to return. * matches any text, and a leading - excludes.");
    }

    static Parameter timeLimit() {
        return query("timeLimit", integer(1, 25, 5), "Seconds after which a search returns what it has found so far.");
    }

    static List<Parameter> forSearches() {
        return List.of(
                query(
                        "selector",
                        text(),
                        "A message selector. where can also compare correlationId and messageId. A search has no count."),
                timeLimit());
    }

    static List<Parameter> forLists() {
        return List.of(
                query("count", integer(1, 100, 10), "Maximum page size."),
                query("cursor", text(), "The previous page's meta.paging.cursorQuery."),
                query(
                        "where",
                        text(),
                        "Comma-separated comparisons that must all hold, using == != < > <= or >=. In "
                                + "strings, * matches any text."),
                select());
    }

    /**
     * Returns the {@code If-Match} and {@code If-None-Match} headers.
     *
     * @param versioned whether the object has an {@code ETag}
     */
    static List<Parameter> preconditions(String verb, boolean versioned) {
        String purpose = verb.equals("GET") ? "to read" : "to change";
        String matchResult = verb.equals("GET") ? "a match returns 304" : "a match returns 412";
        String creationHint = verb.equals("PUT") ? " Use * to create an object without replacing one." : "";
        return List.of(
                header(
                        "If-Match",
                        text(),
                        versioned
                                ? "ETags of the version " + purpose + ", or * for any. A mismatch returns 412."
                                : "This object has no ETag, so only * matches. A mismatch returns 412."),
                header(
                        "If-None-Match",
                        text(),
                        versioned
                                ? "ETags of versions, or * for any: " + matchResult + "." + creationHint
                                : "This object has no ETag. * requires that it does not exist." + creationHint));
    }

    /** Returns the parameters that all subject operations under {@code /rest} share. */
    static List<Parameter> forSubjects() {
        return List.of(
                query("vpn", text("default"), "The VPN."),
                query("token", text(), "A bearer token, for clients that cannot set headers."));
    }

    static Parameter subject() {
        return required(query("subject", text(), "The subject, such as /Stocks/NYSE/IBM.")
                .example("/Stocks/NYSE/IBM"));
    }
}
