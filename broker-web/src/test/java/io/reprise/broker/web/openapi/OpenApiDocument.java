package io.reprise.broker.web.openapi;

import io.reprise.broker.model.build.BuildInfo;
import io.swagger.v3.core.util.Json;
import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.PathItem;
import io.swagger.v3.oas.models.PathItem.HttpMethod;
import io.swagger.v3.oas.models.Paths;
import io.swagger.v3.oas.models.info.Info;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.security.SecurityRequirement;
import io.swagger.v3.oas.models.security.SecurityScheme;
import io.swagger.v3.oas.models.servers.Server;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Builds the OpenAPI document: every resource method on each of its paths, the streams, and the schemas and error
 * responses that they reference. Not thread-safe.
 */
final class OpenApiDocument {
    private final TreeMap<String, PathItem> paths = new TreeMap<>();
    private final Map<String, Schema<?>> schemas = new TreeMap<>();
    private final Map<String, ApiResponse> errorResponses = new TreeMap<>();

    private OpenApiDocument() {
        schemas.putAll(Envelopes.all());
        schemas.putAll(ObjectSchemas.all());
        schemas.put("ReplayLogTimeline", ManagementOperations.timeline());
        schemas.put("RecentTraffic", ManagementOperations.recentTraffic());
        schemas.putAll(ActionOperations.schemas());
        schemas.putAll(RestorePointOperations.schemas());
        schemas.putAll(RecoveryOperations.schemas());
        schemas.putAll(DefinitionOperations.schemas());
        schemas.putAll(MessagingOperations.schemas());
        schemas.putAll(ReceivingOperations.schemas());
        StreamOperations.ERRORS.forEach(this::put);
    }

    /** Builds the document from the code's declarations. */
    static OpenAPI build() {
        OpenApiDocument document = new OpenApiDocument();
        DescribedMethod.all().forEach(document::add);
        StreamOperations.all().forEach((path, operation) -> document.put(path, HttpMethod.GET, operation));
        return document.assemble();
    }

    /** Returns the document as formatted in {@code docs/openapi.json}. */
    static String text() {
        return Json.pretty(build()) + "\n";
    }

    private void add(DescribedMethod described) {
        for (PathVariant variant : described.variants()) {
            OperationDocument operation = new OperationDocument(described, variant);
            put(variant.path(), HttpMethod.valueOf(described.method().verb()), operation.build());
            schemas.putAll(operation.envelopes());
            operation.errorResponses().forEach(this::put);
        }
    }

    private void put(DocumentedError errorResponse) {
        errorResponses.put(errorResponse.name(), errorResponse.response());
    }

    private void put(String path, HttpMethod verb, Operation operation) {
        PathItem item = paths.computeIfAbsent("/" + path, none -> new PathItem());
        if (item.readOperationsMap().containsKey(verb)) {
            throw new AssertionError(verb + " " + path + " is defined twice");
        }
        item.operation(verb, operation);
    }

    private OpenAPI assemble() {
        Paths sortedPaths = new Paths();
        sortedPaths.putAll(paths);
        Components components = new Components()
                .addSecuritySchemes(
                        "basic",
                        new SecurityScheme().type(SecurityScheme.Type.HTTP).scheme("basic"))
                .addSecuritySchemes(
                        "bearer",
                        new SecurityScheme().type(SecurityScheme.Type.HTTP).scheme("bearer"));
        Map<String, Schema> sortedSchemas = new TreeMap<>(schemas);
        components.setSchemas(sortedSchemas);
        components.setResponses(errorResponses);
        return new OpenAPI()
                .openapi("3.0.3")
                .info(new Info()
                        .title("Reprise")
                        .version(BuildInfo.current().version())
                        .description("Management modelled on SEMP v2, messaging, metrics and health "
                                + "checks. See the manual at docs/README.md. Each operation lists "
                                + "its roles under x-roles."))
                .servers(List.of(new Server().url("/reprise")))
                .security(List.of(
                        new SecurityRequirement().addList("basic"), new SecurityRequirement().addList("bearer")))
                .paths(sortedPaths)
                .components(components);
    }
}
