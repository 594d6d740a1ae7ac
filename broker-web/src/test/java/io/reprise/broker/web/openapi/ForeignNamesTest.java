package io.reprise.broker.web.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.TestApplications;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.spi.management.DeployedApplication;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import io.swagger.v3.oas.models.media.Schema;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * The administrator of the VPN {@code default} sends each operation's example with one of another team's names in each parameter and text field.
 * That team's other names and its content contain {@value #SECRET}, which is never sent.
 */
@Tag("slow")
class ForeignNamesTest {
    private static final String SECRET = "payslip";
    private static final List<String> NAMES = List.of("other", "hires", "hr.war");
    private static final String OWN = "SEMP/v2/config/msgVpns/default";
    private static final String FOREIGN = "SEMP/v2/config/msgVpns/other";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    private record Variant(String path, String body) {}

    @BeforeEach
    void setUpTheOtherTeam() {
        for (String name : List.of("hr", SECRET)) {
            TestApplications.of(server.broker())
                    .deploy(
                            name + ".war",
                            new DeployedApplication.Bean(
                                    SECRET + ".Bean", "other", EndpointKind.QUEUE, "hires", List.of(SECRET), false));
        }
        arrange("PUT", FOREIGN + "/replayLogs/hires", "{'ingressEnabled':true,'egressEnabled':true,'maxSpoolUsage':1}");
        arrange("PUT", FOREIGN + "/queues/hires", "{'ingressEnabled':true,'egressEnabled':true,'owner':'payslip'}");
        arrange("PUT", FOREIGN + "/queues/hires/subscriptions/%3E", "{}");
        arrange("POST", FOREIGN + "/restorePoints", "{'restorePointName':'hires','applicationNames':['payslip.war']}");
        arrange("POST", "rest/v1/other/TOPIC/payslip", "{'payslip':1}");
    }

    @Test
    void noOperationShowsOrChangesTheOtherTeam() {
        ExampleFixture fixture = new ExampleFixture(server);
        List<Object> before = foreignState();
        Set<String> succeeded = new HashSet<>();

        for (ExampleRequest request : ExampleRequest.all()) {
            fixture.create();
            if (request.id().matches(".*(RestorePoint|Recover).*")) {
                allowRestorePoints();
            }
            for (Variant variant :
                    NAMES.stream().flatMap(name -> variants(request, name)).toList()) {
                TestResponse answer = server.as("admin@default").json(request.verb(), variant.path(), variant.body());

                assertThat(answer.text()).as("%s %s", request, variant).doesNotContain(SECRET);
                assertThat(answer.status()).as("%s %s", request, variant).isNotEqualTo(500);
                if (answer.status() / 100 == 2) {
                    assertThat(variant.body()).as(request.id()).doesNotContain("\"applicationNames\":[\"hr.war");
                    succeeded.add(request.id());
                }
            }
            assertThat(foreignState()).as(request.id()).isEqualTo(before);
        }

        assertThat(before.toString()).contains(SECRET);
        assertThat(succeeded).contains("createMsgVpnQueue", "createMsgVpnRestorePoint");
        assertThat(TestApplications.of(server.broker()).asked).isEmpty();
    }

    private void allowRestorePoints() {
        arrange("PUT", OWN + "/replayLogs/all", "{'ingressEnabled':true,'egressEnabled':true,'maxSpoolUsage':1}");
    }

    private List<Object> foreignState() {
        return List.of(
                arrange("GET", FOREIGN + "/definitions", ""),
                arrange("GET", FOREIGN + "/restorePoints", ""),
                arrange("GET", "SEMP/v2/action/msgVpns/other/deliveryPauses", ""),
                arrange("GET", "SEMP/v2/action/msgVpns/other/recoveries", ""),
                arrange("GET", "SEMP/v2/monitor/msgVpns/other/queues/hires/msgs", ""));
    }

    private String arrange(String method, String path, String json) {
        TestResponse answer = server.as("admin").json(method, path, json);
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        return answer.text();
    }

    /** A stream in the user's own VPN would never end. */
    private static Stream<Variant> variants(ExampleRequest request, String name) {
        Stream<String> paths = Stream.concat(inPath(request, name), inQuery(request, name))
                .filter(path -> !request.isStream() || path.contains("vpn=") || path.startsWith("rest/v1/" + name));
        return Stream.concat(
                paths.map(path -> new Variant(path, request.body())),
                inBody(request, name).map(body -> new Variant(request.path(), body)));
    }

    private static Stream<String> inPath(ExampleRequest request, String name) {
        return request.parameters("path").stream().map(parameter -> request.pathWith(parameter, name));
    }

    private static Stream<String> inQuery(ExampleRequest request, String name) {
        return request.parameters("query").stream()
                .map(parameter ->
                        request.pathWith(parameter, parameter.equals("where") ? "msgVpnName==" + name : name));
    }

    private static Stream<String> inBody(ExampleRequest request, String name) {
        if (!request.body().startsWith("{")) {
            return Stream.empty();
        }
        JsonObject example = Json.createReader(new StringReader(request.body())).readObject();
        List<String> bodies = new ArrayList<>();
        if (request.body().contains("\"default\"")) {
            bodies.add(request.body().replace("default", name));
        }
        Schema<?> schema = request.requestSchema()
                .map(ExampleRequest.DOCUMENT.getComponents().getSchemas()::get)
                .orElse(null);
        if (schema != null && schema.getProperties() != null) {
            schema.getProperties()
                    .forEach((field, type) -> valueOf(type, name)
                            .ifPresent(value -> bodies.add(Json.createObjectBuilder(example)
                                    .add(field, value)
                                    .build()
                                    .toString())));
        }
        return bodies.stream();
    }

    private static Optional<JsonValue> valueOf(Schema<?> field, String name) {
        if (field.getItems() != null) {
            return Optional.of(Json.createArrayBuilder().add(name).build());
        }
        boolean isText = "string".equals(field.getType())
                || (field.getTypes() != null && field.getTypes().contains("string"));
        return isText && field.getEnum() == null ? Optional.of(Json.createValue(name)) : Optional.empty();
    }
}
