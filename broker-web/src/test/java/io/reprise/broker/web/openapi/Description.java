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
    private final Map<String, List<String>> pathValues = new LinkedHashMap<>();
    private final List<Parameter> parameters = new ArrayList<>();
    private final List<Parameter> lastParameters = new ArrayList<>();
    private final List<ErrorCode> errors = new ArrayList<>();
    private final List<List<String>> excluded = new ArrayList<>();
    private List<String> roles = List.of();
    private String id = "";
    private @Nullable Body body;
    private ResponseShape response = new EmptyResponse();
    private boolean versioned;
    private int status = 200;

    /** The shape of a method's response. */
    sealed interface ResponseShape {}

    /** The SEMP envelope without data. */
    record EmptyResponse() implements ResponseShape {}

    /** The SEMP envelope with one object. */
    record ObjectResponse(String schema, boolean selectable) implements ResponseShape {}

    /** The SEMP envelope with one page of a list. */
    record ListResponse(String schema) implements ResponseShape {}

    /** A response without the SEMP envelope. */
    record PlainResponse(String mediaType, Schema<?> schema, String text, String example) implements ResponseShape {}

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
    Description pathValues(String variable, String... allowed) {
        pathValues.put(variable, List.of(allowed));
        return this;
    }

    /** Declares that the method returns a page of objects and accepts the standard list parameters. */
    Description list(String schema) {
        response = new ListResponse(schema);
        return this;
    }

    /** Declares that the method returns one object and accepts {@code select}. */
    Description object(String schema) {
        response = new ObjectResponse(schema, true);
        return this;
    }

    /** Declares that the method returns an action's result, without {@code select}. */
    Description returns(String schema) {
        response = new ObjectResponse(schema, false);
        return this;
    }

    /** Declares a response without the SEMP envelope. */
    Description plain(String mediaType, Schema<?> schema, String text, String example) {
        response = new PlainResponse(mediaType, schema, text, example);
        return this;
    }

    /** Declares a JSON request body with the given schema. */
    Description accepts(String schema, String example) {
        body = new Body("application/json", schema, example);
        return this;
    }

    /** Declares a request body that is an arbitrary message payload. */
    Description acceptsPayload(String mediaType, String example) {
        body = new Body(mediaType, "", example);
        return this;
    }

    /** Adds query or header parameters. */
    Description with(List<Parameter> additional) {
        parameters.addAll(additional);
        return this;
    }

    /** Adds parameters after the standard ones, so that generated methods keep the order of their released arguments. */
    Description withLast(List<Parameter> additional) {
        lastParameters.addAll(additional);
        return this;
    }

    /** Declares that the object has an {@code ETag}. */
    Description versioned() {
        versioned = true;
        return this;
    }

    /** Adds error codes to those that every operation of this kind can return. */
    Description failsWith(ErrorCode... additional) {
        errors.addAll(List.of(additional));
        return this;
    }

    /** Sets the status of a successful response. Status 204 has no body. */
    Description status(int httpStatus) {
        status = httpStatus;
        return this;
    }

    /** Leaves out the path variants that contain all of the given segments. */
    Description except(String... segments) {
        excluded.add(List.of(segments));
        return this;
    }

    /** Sets the operation id, for an operation that is named neither by SEMP's convention nor after its method. */
    Description id(String operationId) {
        id = operationId;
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

    boolean excludes(Collection<String> pathSegments) {
        return excluded.stream().anyMatch(pathSegments::containsAll);
    }

    String summary() {
        return summary;
    }

    Map<String, List<String>> words() {
        return pathValues;
    }

    List<Parameter> parameters() {
        return parameters;
    }

    List<Parameter> lastParameters() {
        return lastParameters;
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

    ResponseShape response() {
        return response;
    }

    boolean isVersioned() {
        return versioned;
    }
}
