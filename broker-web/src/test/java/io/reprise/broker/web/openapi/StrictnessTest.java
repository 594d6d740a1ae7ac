package io.reprise.broker.web.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import io.swagger.v3.oas.models.media.Schema;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests that the resources accept exactly the documented parameters and attributes. An unknown one is rejected with an
 * error that lists the known ones.
 */
class StrictnessTest {
    @RegisterExtension
    final HttpServer server = new HttpServer();

    private final ExampleFixture fixture = new ExampleFixture(server);

    @BeforeEach
    void createExampleObjects() {
        fixture.create();
    }

    @Test
    void acceptsOnlyTheDocumentedParameters() {
        List<ExampleRequest> strict = ExampleRequest.all().stream()
                .filter(request -> !request.operation().getTags().equals(List.of("server")))
                .toList();

        assertThat(strict).allSatisfy(request -> {
            TestResponse answer =
                    server.as("admin").json(request.verb(), request.pathWith("unheardOf=1"), request.body());

            Set<String> documented = new TreeSet<>(request.parameters("query"));
            String allowed = documented.isEmpty() ? "none" : String.join(", ", documented);
            assertThat(answer.status()).as(request.id() + answer.text()).isEqualTo(400);
            assertThat(answer.text() + "\"")
                    .as(request.id())
                    .containsPattern("parameter unheardOf: unknown; allowed: " + allowed + "[\" ]");
        });
    }

    @Test
    void acceptsOnlyTheDocumentedAttributes() {
        for (ExampleRequest request : ExampleRequest.all()) {
            request.requestSchema().ifPresent(schema -> {
                fixture.create();
                TestResponse answer = server.as("admin").json(request.verb(), request.path(), "{'unheardOf':1}");

                assertThat(answer.status()).as(request.id() + answer.text()).isEqualTo(400);
                assertThat(answer.text()).as(request.id()).contains("unheardOf");
                if (answer.text().contains("the attributes ")) {
                    assertThat(answer.text())
                            .as(request.id())
                            .contains("the attributes " + String.join(", ", new TreeSet<>(properties(schema))));
                }
            });
        }
    }

    private static Set<String> properties(String schema) {
        Schema<?> found = Objects.requireNonNull(
                ExampleRequest.DOCUMENT.getComponents().getSchemas().get(schema));
        return Objects.requireNonNull(found.getProperties()).keySet();
    }
}
