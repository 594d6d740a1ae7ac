package io.reprise.broker.it.access;

import static io.reprise.broker.it.fixture.Api.as;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiDocument;
import io.reprise.broker.it.fixture.ApiOperation;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.fixture.BrokerState;
import io.reprise.broker.it.fixture.ManagementSuite;
import io.reprise.broker.it.fixture.OpenApiExampleFixture;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Sends the example request of every OpenAPI operation to a real server, as each role and anonymously, and checks the
 * results against roles-by-operation.md. Also checks that each example works for an administrator.
 */
@RunAsClient
@Tag("slow")
class AccessTableIT extends ManagementSuite {
    private static final List<String> USERS = List.of("guest", "browse", "client", "monitor", "operator", "admin");
    private static final Pattern ROW = Pattern.compile("\\| `(\\w+)` \\| `.*` \\| (.*) \\|");
    private static final Map<String, String> TABLE = new HashMap<>();

    /** Whether the previous operation left the objects of {@link OpenApiExampleFixture} as they were created. */
    private static boolean exampleObjectsUnchanged;

    static Stream<ApiOperation> operations() throws IOException {
        try (Stream<String> lines = Files.lines(
                Path.of("../broker-web/src/test/resources/io/reprise/broker/web/openapi/roles-by-operation.md"))) {
            lines.map(ROW::matcher).filter(Matcher::matches).forEach(row -> TABLE.put(row.group(1), row.group(2)));
        }
        return ApiDocument.operations().stream();
    }

    @AfterAll
    static void clear() {
        OpenApiExampleFixture.clear();
    }

    @ParameterizedTest
    @MethodSource("operations")
    void operationAllowsExactlyTheRolesInTheAccessTable(ApiOperation operation) {
        String allowedRoles = Objects.requireNonNull(TABLE.get(operation.id()), operation.id());
        boolean reuse = exampleObjectsUnchanged && onlyReads(operation);
        exampleObjectsUnchanged = false;
        Map<String, String> values =
                reuse ? OpenApiExampleFixture.valuesFor(operation) : OpenApiExampleFixture.prepareFor(operation);
        String before = BrokerState.read();

        for (String user : USERS) {
            if (!isAllowed(allowedRoles, user)) {
                assertRefused(operation, 403, send(as(user), operation, values));
            }
        }
        if (!allowedRoles.equals("everybody")) {
            assertRefused(operation, 401, send(Api.withCredentials(""), operation, values));
        }

        assertThat(BrokerState.read()).isEqualTo(before);
        boolean readOnly = true;
        for (String user : USERS) {
            if (isAllowed(allowedRoles, user)) {
                Map<String, String> userValues =
                        new HashMap<>(readOnly ? values : OpenApiExampleFixture.prepareFor(operation));
                userValues.putAll(OpenApiExampleFixture.consumerFor(operation, user));
                int status = send(as(user), operation, userValues).status();
                boolean mayFail = operation.isStream() || !OpenApiExampleFixture.providesAllFor(operation);
                assertThat(mayFail ? status != 401 && status != 403 && status < 500 : status / 100 == 2)
                        .as(user + ": " + status)
                        .isTrue();
                readOnly = operation.verb().equals("GET");
            }
        }
        exampleObjectsUnchanged = onlyReads(operation);
    }

    @Test
    void servedOpenApiDocumentEqualsCheckedInFile() throws IOException {
        assertThat(as("guest").get("openapi.json").text()).isEqualTo(Files.readString(ApiDocument.FILE));
    }

    /**
     * Returns whether running the operation leaves the broker unchanged. One on a flow does not, because its
     * preparation binds a consumer.
     */
    private static boolean onlyReads(ApiOperation operation) {
        return operation.verb().equals("GET")
                && operation.isSemp()
                && !operation.template().contains("{flowId}");
    }

    private static boolean isAllowed(String allowedRoles, String user) {
        return allowedRoles.startsWith("every")
                || List.of(allowedRoles.split(", ")).contains(user);
    }

    /**
     * Sends the example request. A stream never ends, so its request gets an unknown parameter, which is rejected after
     * authorization.
     */
    private static ApiResponse send(Api api, ApiOperation operation, Map<String, String> values) {
        String path = operation.path(values);
        return api.call(
                operation.verb(),
                operation.isStream() ? ApiOperation.withParameter(path, "unheardOf=1") : path,
                BodyPublishers.ofString(operation.body(values)),
                operation.headers());
    }

    private static void assertRefused(ApiOperation operation, int status, ApiResponse response) {
        assertThat(response.status()).as(response.text()).isEqualTo(status);
        if (operation.isSemp()) {
            assertThat(response.sempError()).isEqualTo(status + " 72 UNAUTHORIZED");
        } else {
            assertThat(response.json().getString("code")).isEqualTo(status == 401 ? "unauthorized" : "access-denied");
        }
    }
}
