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

    static Schema<?> text(String byDefault) {
        StringSchema schema = new StringSchema();
        schema.setDefault(byDefault);
        return schema;
    }

    static Schema<?> words(String byDefault, String... words) {
        StringSchema schema = new StringSchema();
        schema.setEnum(List.of(words));
        schema.setDefault(byDefault);
        return schema;
    }

    static Schema<?> flag(boolean byDefault) {
        BooleanSchema schema = new BooleanSchema();
        schema.setDefault(byDefault);
        return schema;
    }

    static Schema<?> whole(long from, long to, long byDefault) {
        IntegerSchema schema = (IntegerSchema) Fields.whole(from, to);
        schema.setDefault(byDefault);
        return schema;
    }

    static Parameter select() {
        return query(
                "select",
                text(),
                "Comma-separated attributes to return. * matches any text, and a leading - excludes.");
    }

    static List<Parameter> ofLists() {
        return List.of(
                query("count", whole(1, 100, 10), "Maximum page size."),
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
    static List<Parameter> conditions(String verb, boolean versioned) {
        String meant = verb.equals("GET") ? "to read" : "to change";
        String known = verb.equals("GET") ? "a match returns 304" : "a match returns 412";
        String creates = verb.equals("PUT") ? " Use * to create an object without replacing one." : "";
        return List.of(
                header(
                        "If-Match",
                        text(),
                        versioned
                                ? "ETags of the version " + meant + ", or * for any. A mismatch returns 412."
                                : "This object has no ETag, so only * matches. A mismatch returns 412."),
                header(
                        "If-None-Match",
                        text(),
                        versioned
                                ? "ETags of versions, or * for any: " + known + "." + creates
                                : "This object has no ETag. * requires that it does not exist." + creates));
    }

    /** Returns the parameters that all subject operations under {@code /rest} share. */
    static List<Parameter> ofSubjects() {
        return List.of(
                query("vpn", text("default"), "The VPN."),
                query("token", text(), "A bearer token, for clients that cannot set headers."));
    }

    static Parameter subject() {
        return required(query("subject", text(), "The subject, such as /Stocks/NYSE/IBM.")
                .example("/Stocks/NYSE/IBM"));
    }
}
