package io.reprise.broker.web.openapi;

import io.reprise.broker.model.error.ErrorCode;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.parameters.Parameter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The OpenAPI documentation of one resource method, beyond what its annotations provide. Texts and schema names may
 * contain placeholders such as {@code {Endpoint}} and {@code {endpoint}}, which {@link PathPlaceholders} fills in from
 * the path. An instance is modified only while the lists of descriptions are built.
 */
final class Description {
    private final String method;
    private final String summary;
    private final Map<String, List<String>> words = new LinkedHashMap<>();
    private final List<Parameter> parameters = new ArrayList<>();
    private final List<ErrorCode> errors = new ArrayList<>();
    private final List<List<String>> excluded = new ArrayList<>();
    private List<String> roles = List.of();
    private String id = "";
    private @Nullable Body body;
    private Answer answer = new Done();
    private boolean versioned;
    private int status = 200;

    /** The shape of a method's response. */
    sealed interface Answer {}

    /** The SEMP envelope without data. */
    record Done() implements Answer {}

    /** The SEMP envelope with one object. */
    record OfObject(String schema, boolean selectable) implements Answer {}

    /** The SEMP envelope with one page of a list. */
    record OfList(String schema) implements Answer {}

    /** A response without the SEMP envelope. */
    record Plain(String mediaType, Schema<?> schema, String text, String example) implements Answer {}

    /**
     * A method's request body.
     *
     * @param example an example, written with ' in place of each double quote
     */
    record Body(String mediaType, String schema, String example) {}

    private Description(String method, String summary) {
        this.method = method;
        this.summary = summary;
    }

    /**
     * Starts the description of a resource method.
     *
     * @param method class and method, e.g. {@code ConfigVpns.list}
     * @param summary one sentence
     */
    static Description of(String method, String summary) {
        return new Description(method, summary);
    }

    /** Sets the allowed values of a path variable whose template does not list them. */
    Description words(String variable, String... allowed) {
        words.put(variable, List.of(allowed));
        return this;
    }

    /** Declares that the method returns a page of objects and accepts the standard list parameters. */
    Description list(String schema) {
        answer = new OfList(schema);
        return this;
    }

    /** Declares that the method returns one object and accepts {@code select}. */
    Description object(String schema) {
        answer = new OfObject(schema, true);
        return this;
    }

    /** Declares that the method returns an action's result, without {@code select}. */
    Description tells(String schema) {
        answer = new OfObject(schema, false);
        return this;
    }

    /** Declares a response without the SEMP envelope. */
    Description plain(String mediaType, Schema<?> schema, String text, String example) {
        answer = new Plain(mediaType, schema, text, example);
        return this;
    }

    /** Declares a JSON request body with the given schema. */
    Description takes(String schema, String example) {
        body = new Body("application/json", schema, example);
        return this;
    }

    /** Declares a request body that is an arbitrary message payload. */
    Description takesPayload(String mediaType, String example) {
        body = new Body(mediaType, "", example);
        return this;
    }

    /** Adds query or header parameters. */
    Description with(List<Parameter> more) {
        parameters.addAll(more);
        return this;
    }

    /** Declares that the object has an {@code ETag}. */
    Description versioned() {
        versioned = true;
        return this;
    }

    /** Adds error codes to those that every operation of this kind can return. */
    Description refuses(ErrorCode... more) {
        errors.addAll(List.of(more));
        return this;
    }

    /** Sets the status of a successful response. Status 204 has no body. */
    Description status(int other) {
        status = other;
        return this;
    }

    /** Leaves out the path variants that contain all of the given segments. */
    Description butNot(String... together) {
        excluded.add(List.of(together));
        return this;
    }

    /** Sets the operation id, for an operation that is named neither by SEMP's convention nor after its method. */
    Description id(String own) {
        id = own;
        return this;
    }

    /** Sets the allowed roles, for a method that checks them in code instead of by annotation. */
    Description roles(String... allowed) {
        roles = List.of(allowed);
        return this;
    }

    String method() {
        return method;
    }

    String id() {
        return id;
    }

    boolean excludes(Collection<String> wordsOfThePath) {
        return excluded.stream().anyMatch(wordsOfThePath::containsAll);
    }

    String summary() {
        return summary;
    }

    Map<String, List<String>> words() {
        return words;
    }

    List<Parameter> parameters() {
        return parameters;
    }

    List<ErrorCode> errors() {
        return errors;
    }

    List<String> roles() {
        return roles;
    }

    int status() {
        return status;
    }

    @Nullable
    Body body() {
        return body;
    }

    Answer answer() {
        return answer;
    }

    boolean isVersioned() {
        return versioned;
    }
}
