package io.reprise.broker.web.openapi;

import io.reprise.broker.model.error.SempStatus;
import io.swagger.v3.oas.models.media.ArraySchema;
import io.swagger.v3.oas.models.media.ObjectSchema;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.media.StringSchema;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/** The schemas that wrap responses: the SEMP envelope and problem documents. Stateless. */
final class Envelopes {
    private Envelopes() {}

    static Map<String, Schema<?>> all() {
        Map<String, Schema<?>> schemas = new LinkedHashMap<>();
        schemas.put(
                "SempRequest",
                Fields.of("The request.")
                        .text("method", "The HTTP method.")
                        .text("uri", "The request URI.")
                        .schema());
        schemas.put(
                "SempPaging",
                Fields.of("The next page. Absent on the last page.")
                        .text("cursorQuery", "The query of the next page.")
                        .text("nextPageUri", "The URI of the next page.")
                        .schema());
        schemas.put(
                "SempMeta",
                meta().add(
                                "warnings",
                                new ArraySchema().items(new StringSchema()),
                                "Why a change may not do what was meant. Absent if there are none.")
                        .schema());
        schemas.put(
                "SempListMeta",
                meta().number("count", "The current number of matching objects.")
                        .object("paging", "SempPaging")
                        .flag("timeLimitReached", "Whether a search stopped before it filled the page.")
                        .number(
                                "uncountedMsgCount",
                                "Present while deadLetterLines is incomplete: the messages still to be counted. Repeat the request.")
                        .add(
                                "warnings",
                                new ArraySchema().items(new StringSchema()),
                                "Says what the list lacks, such as a message that a search missed only by the type of a property.")
                        .schema());
        schemas.put(
                "SempErrorDetail",
                Fields.of("Why a request was refused.")
                        .number("code", "The SEMP error code.")
                        .text("description", "A description of the error.")
                        .oneOf(
                                "status",
                                "The SEMP status.",
                                Arrays.stream(SempStatus.values())
                                        .map(Enum::name)
                                        .toArray(String[]::new))
                        .schema());
        schemas.put("SempErrorMeta", meta().object("error", "SempErrorDetail").schema());
        schemas.put(
                "SempError",
                Fields.of("An error response.").object("meta", "SempErrorMeta").schema());
        schemas.put(
                "SempLinks",
                new ObjectSchema()
                        .additionalProperties(new StringSchema())
                        .description("URIs of the object and its collections."));
        schemas.put("SempDone", Fields.of("Done.").object("meta", "SempMeta").schema());
        schemas.put(
                "SempCount",
                Fields.of("A collection.").number("count", "Its current size.").schema());
        schemas.put(
                "SempCollections",
                new ObjectSchema()
                        .additionalProperties(Fields.reference("SempCount"))
                        .description("The sizes of the object's collections, by name."));
        schemas.put("Problem", problem());
        return schemas;
    }

    /** Returns the envelope for one object. */
    static Schema<?> ofObject(String schema) {
        Fields fields = Fields.of("A " + schema + ".");
        if (hasCollections(schema)) {
            fields.object("collections", "SempCollections");
        }
        return fields.object("data", schema)
                .object("links", "SempLinks")
                .object("meta", "SempMeta")
                .schema();
    }

    /** Returns the envelope for one page of a list. */
    static Schema<?> ofList(String schema) {
        Fields fields = Fields.of("A page of a list of " + schema + ".");
        if (hasCollections(schema)) {
            fields.list("collections", "SempCollections", "The collections of each object.");
        }
        return fields.list("data", schema, "The objects.")
                .add("links", new ArraySchema().items(Fields.reference("SempLinks")), "The links of each object.")
                .object("meta", "SempListMeta")
                .schema();
    }

    private static Fields meta() {
        return Fields.of("Request and response metadata.")
                .object("request", "SempRequest")
                .number("responseCode", "The HTTP status.");
    }

    private static Schema<?> problem() {
        return Fields.of(
                        "An RFC 9457 problem document. The request had no effect, except that the outcome of a 504 is unknown.")
                .text("type", "urn:reprise:error: and the code.")
                .text("title", "The error in one sentence.")
                .number("status", "The HTTP status.")
                .text("detail", "A description of the error.")
                .text("code", "The error code; see docs/reference/errors.md.")
                .flag("retryable", "Whether the same request can safely be retried.")
                .schema();
    }

    private static boolean hasCollections(String schema) {
        return schema.matches("MonitorMsgVpn(Queue|TopicEndpoint|ReplayLog)");
    }
}
