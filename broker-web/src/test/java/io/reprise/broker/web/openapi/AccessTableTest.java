package io.reprise.broker.web.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.error.SempStatus;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Calls every operation with every role and without credentials, and compares the result with {@code
 * roles-by-operation.md}.
 */
class AccessTableTest {
    private static final List<String> ROLES = List.of("browse", "client", "monitor", "operator", "admin");
    private static final Pattern ROW = Pattern.compile("\\| `(\\w+)` \\| `(\\w+) /(.*)` \\| (.*) \\|");

    /** The operations that no role for one VPN allows. */
    private static final Set<String> SERVER_WIDE = Set.of(
            "doDrainArtemis",
            "doFinalizeUpgrade",
            "doForgetNode",
            "doRebalance",
            "createMsgVpn",
            "deleteMsgVpn",
            "monitorDatabaseLatency",
            "monitorDiagnostics",
            "doMsgVpnHandOver");

    /** The paths without a VPN that show each user its own VPNs. */
    private static final Pattern OVERVIEW = Pattern.compile(
            "SEMP/v2/\\w+(/about.*|/definitions|/msgVpns|/nodes|/alarms)?|health(/live|/ready)?|metrics|openapi.json");

    @RegisterExtension
    final HttpServer server = new HttpServer();

    private final ExampleFixture fixture = new ExampleFixture(server);

    private final Map<String, String> table = readTable();

    @Test
    void tableListsExactlyTheDocumentedOperations() {
        assertThat(table.keySet())
                .as("roles-by-operation.md needs exactly one row per operation")
                .containsExactlyInAnyOrderElementsOf(
                        ExampleRequest.all().stream().map(ExampleRequest::id).toList());
    }

    @Test
    void tableMatchesTheRolesInTheOpenApiDocument() {
        for (ExampleRequest request : ExampleRequest.all()) {
            Object roles =
                    Objects.requireNonNull(request.operation().getExtensions().get("x-roles"));
            Set<String> documented = ((List<?>) roles)
                    .stream()
                            .map(role -> role.toString().replace("reprise-", ""))
                            .collect(Collectors.toCollection(TreeSet::new));

            String allowed = allowedRoles(request);
            assertThat(documented)
                    .as(request.id())
                    .isEqualTo(allowed.startsWith("every") ? Set.of() : new TreeSet<>(Set.of(allowed.split(", "))));
        }
    }

    @Test
    void unlistedRolesAreRejectedWithoutEffect() {
        for (ExampleRequest request : ExampleRequest.all()) {
            fixture.create();
            List<Object> before = fixture.brokerState();

            Stream.concat(Stream.of("guest"), ROLES.stream())
                    .filter(user -> !isAllowed(user, request))
                    .forEach(user -> assertRefused(request, 403, send(request, user)));
            if (!allowedRoles(request).equals("everybody")) {
                assertRefused(request, 401, sendAnonymously(request));
            }

            assertThat(fixture.brokerState()).as(request.id()).isEqualTo(before);
        }
    }

    @Test
    void listedRolesAreAuthorized() {
        for (ExampleRequest request : ExampleRequest.all()) {
            for (String user : ROLES) {
                if (isAllowed(user, request)) {
                    fixture.create();
                    assertThat(send(request, user).status())
                            .as(request.id() + " by " + user)
                            .isNotIn(401, 403, 404, 405, 415, 500);
                }
            }
        }
        assertThat(server.as("")
                        .call("", "GET", "health/live", BodyPublishers.noBody())
                        .status())
                .isEqualTo(200);
        assertThat(server.as("guest").get("openapi.json").status()).isEqualTo(200);
    }

    @Test
    void rolesForAnotherVpnNeitherShowNorChangeThisOne() {
        String stranger = ROLES.stream().map(role -> role + "@other").collect(Collectors.joining(","));
        fixture.create();
        List<Object> before = fixture.brokerState();
        for (ExampleRequest request : ExampleRequest.all()) {
            TestResponse answer = server.as(stranger).json(request.verb(), request.path(), request.body());

            if (!request.verb().equals("GET")
                    || !OVERVIEW.matcher(request.path()).matches()) {
                assertRefused(request, 403, answer);
            } else if (!request.id().equals("openApiDocument")) {
                assertThat(answer.status()).as(request.id()).isIn(200, 503);
                assertThat(answer.text()).as(request.id()).doesNotContain("orders");
            }
        }
        assertThat(fixture.brokerState()).isEqualTo(before);
    }

    @Test
    void foreignVpnGetsTheSameAnswerAsAnUnknownOne() {
        String stranger = ROLES.stream().map(role -> role + "@other").collect(Collectors.joining(","));
        fixture.create();

        for (ExampleRequest request : ExampleRequest.all()) {
            if (!request.pathWith("vpn", "unknown").equals(request.path())) {
                assertThat(answerAbout("unknown", request, stranger))
                        .as(request.id())
                        .isEqualTo(answerAbout("default", request, stranger));
            }
        }
    }

    private String answerAbout(String vpn, ExampleRequest request, String user) {
        TestResponse answer = server.as(user).json(request.verb(), request.pathWith("vpn", vpn), request.body());
        return answer.status() + " " + answer.text().replace("unknown", "default");
    }

    @Test
    @Tag("slow")
    void roleForAVpnAllowsThereWhatItAllowsOnTheServer() {
        for (ExampleRequest request : ExampleRequest.all()) {
            for (String role : ROLES) {
                fixture.create();
                TestResponse answer = send(request, role + "@default," + role + "@orders");

                if (!isAllowed(role, request) || SERVER_WIDE.contains(request.id())) {
                    assertRefused(request, 403, answer);
                } else if (answer.status() == 403) {
                    assertThat(answer.text())
                            .as(request.id())
                            .containsPattern("Changing max\\w+Usage from|permission no-access");
                } else {
                    assertThat(answer.status()).as(request.id() + " by " + role).isNotIn(401, 404, 405, 415, 500);
                }
            }
        }
    }

    private boolean isAllowed(String user, ExampleRequest request) {
        String allowed = allowedRoles(request);
        return allowed.startsWith("every") || List.of(allowed.split(", ")).contains(user);
    }

    private String allowedRoles(ExampleRequest request) {
        return Objects.requireNonNull(table.get(request.id()), request.id());
    }

    private TestResponse send(ExampleRequest request, String user) {
        return server.as(user).json(request.verb(), path(request), request.body());
    }

    private TestResponse sendAnonymously(ExampleRequest request) {
        return server.as("").call("", request.verb(), path(request), BodyPublishers.ofString(request.body()));
    }

    /**
     * Returns the path to call. A stream never ends and a consumer's id is not known in advance, so these requests get
     * an unknown parameter, which the server rejects after authorization.
     */
    private static String path(ExampleRequest request) {
        boolean needsEarlyRejection = request.isStream() || request.path().contains("/consumers/");
        return needsEarlyRejection ? request.pathWith("unheardOf=1") : request.path();
    }

    private static void assertRefused(ExampleRequest request, int status, TestResponse answer) {
        assertThat(answer.status()).as(request.id() + answer.text()).isEqualTo(status);
        if (request.path().startsWith("SEMP")) {
            assertThat(answer.sempError()).isEqualTo("72 " + SempStatus.UNAUTHORIZED);
        } else {
            assertThat(answer.json().getString("code")).isEqualTo(status == 401 ? "unauthorized" : "access-denied");
        }
    }

    private static Map<String, String> readTable() {
        try (Stream<String> lines =
                Files.lines(Path.of("src/test/resources/io/reprise/broker/web/openapi/roles-by-operation.md"))) {
            Map<String, String> table = new HashMap<>();
            lines.map(ROW::matcher).filter(Matcher::matches).forEach(row -> table.put(row.group(1), row.group(4)));
            return table;
        } catch (IOException unreadable) {
            throw new java.io.UncheckedIOException(unreadable);
        }
    }
}
