package io.reprise.broker.web.openapi;

import io.reprise.broker.web.proxy.PublicAddress;
import jakarta.annotation.security.PermitAll;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * Serves the API's OpenAPI document to any authenticated user (see {@code web.xml}). The document is {@code
 * docs/openapi.json}, which a test compares with the resources.
 */
@Path("openapi.json")
public final class OpenApiResource {
    @GET
    @PermitAll
    public Response document() throws IOException {
        try (InputStream document = OpenApiResource.class.getResourceAsStream("openapi.json")) {
            byte[] bytes = Objects.requireNonNull(document, "not packaged").readAllBytes();
            return Response.ok(
                            PublicAddress.prefix()
                                    .map(prefix -> withServer(bytes, prefix))
                                    .orElse(bytes),
                            MediaType.APPLICATION_JSON_TYPE)
                    .build();
        }
    }

    private static byte[] withServer(byte[] document, String path) {
        return new String(document, StandardCharsets.UTF_8)
                .replace("\"/reprise\"", "\"" + (path.isEmpty() ? "/" : path) + "\"")
                .getBytes(StandardCharsets.UTF_8);
    }
}
