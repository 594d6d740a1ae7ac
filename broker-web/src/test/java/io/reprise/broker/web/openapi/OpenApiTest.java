package io.reprise.broker.web.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.documentation.CheckedInDocument;
import io.swagger.v3.oas.models.Components;
import io.swagger.v3.oas.models.OpenAPI;
import io.swagger.v3.oas.models.Operation;
import io.swagger.v3.oas.models.responses.ApiResponse;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that {@code docs/openapi.json} matches the resources and is internally consistent. */
class OpenApiTest {
    private static final Pattern REFERENCE = Pattern.compile("\"#/components/(\\w+)/(\\w+)\"");

    @Test
    void checkedInDocumentMatchesTheGeneratedOne() {
        CheckedInDocument.named("openapi.json").assertContentEquals(OpenApiDocument.text());
    }

    @Test
    void operationIdsAreUnique() {
        assertThat(operations().stream().map(Operation::getOperationId)).doesNotHaveDuplicates();
    }

    @Test
    void everyReferenceResolvesAndEveryComponentIsReferenced() {
        Map<String, TreeSet<String>> referenced = new TreeMap<>();
        for (Matcher reference = REFERENCE.matcher(OpenApiDocument.text()); reference.find(); ) {
            referenced
                    .computeIfAbsent(reference.group(1), none -> new TreeSet<>())
                    .add(reference.group(2));
        }

        Components components = OpenApiDocument.build().getComponents();
        assertThat(referenced)
                .isEqualTo(Map.of(
                        "schemas", components.getSchemas().keySet(),
                        "responses", components.getResponses().keySet()));
    }

    @Test
    void errorResponsesAreDefinedOnlyOnce() {
        Collection<ApiResponse> errorResponses =
                OpenApiDocument.build().getComponents().getResponses().values();

        assertThat(errorResponses).doesNotHaveDuplicates();
        assertThat(operations())
                .allSatisfy(operation ->
                        assertThat(operation.getResponses().values()).doesNotContainAnyElementsOf(errorResponses));
    }

    @Test
    void everyParameterAndResponseHasADescription() {
        for (Operation operation : operations()) {
            assertThat(operation.getSummary())
                    .as(operation.getOperationId())
                    .endsWith(".")
                    .doesNotContain("{");
            assertThat(operation.getParameters())
                    .as(operation.getOperationId())
                    .allSatisfy(
                            parameter -> assertThat(parameter.getDescription()).isNotBlank())
                    .allSatisfy(parameter -> assertThat(parameter.getSchema()).isNotNull());
            assertThat(operation.getResponses().values())
                    .as(operation.getOperationId())
                    .allMatch(response -> response.get$ref() != null || isDescribed(response));
        }
        assertThat(OpenApiDocument.build().getComponents().getResponses().values())
                .allMatch(OpenApiTest::isDescribed);
    }

    private static boolean isDescribed(ApiResponse response) {
        return !response.getDescription().isBlank();
    }

    private static List<Operation> operations() {
        OpenAPI document = OpenApiDocument.build();
        return document.getPaths().values().stream()
                .flatMap(item -> item.readOperations().stream())
                .toList();
    }
}
