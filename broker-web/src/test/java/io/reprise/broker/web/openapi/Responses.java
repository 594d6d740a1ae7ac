package io.reprise.broker.web.openapi;

import io.swagger.v3.oas.models.media.Content;
import io.swagger.v3.oas.models.media.MediaType;
import io.swagger.v3.oas.models.media.Schema;
import io.swagger.v3.oas.models.responses.ApiResponse;
import io.swagger.v3.oas.models.responses.ApiResponses;
import java.util.List;

/** Builds OpenAPI responses. Stateless. */
final class Responses {
    private Responses() {}

    static ApiResponse of(String text, String mediaType, Schema<?> schema) {
        return new ApiResponse()
                .description(text)
                .content(new Content().addMediaType(mediaType, new MediaType().schema(schema)));
    }

    /** Returns references to the given error responses, by status. */
    static ApiResponses errorReferences(List<DocumentedError> errors) {
        ApiResponses responses = new ApiResponses();
        errors.forEach(error -> responses.addApiResponse(String.valueOf(error.status()), error.reference()));
        return responses;
    }
}
