package io.reprise.broker.web.definition;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import jakarta.json.JsonObject;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DefinitionsTest {
    private static final String ALL = "SEMP/v2/config/definitions";
    private static final String VPN = "SEMP/v2/config/msgVpns/default/definitions";
    private static final String ONE_QUEUE =
            "{'definitionsVersion':1,'msgVpns':[{'msgVpnName':'default','queues':[{'queueName':'q'}]}]}";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    private boolean queueExists(String queue) {
        return server.vpn().endpoint(EndpointKind.QUEUE, queue).isPresent();
    }

    @Test
    void exportCanBeImportedWithoutChanges() {
        TestResponse imported = server.as("admin").json("PUT", ALL, ONE_QUEUE);
        assertThat(imported.status()).as(imported.text()).isEqualTo(200);
        assertThat(imported.data().getBoolean("applied")).isTrue();
        assertThat(imported.data().getInt("createCount")).isEqualTo(1);

        TestResponse export = server.as("monitor").get(VPN);

        assertThat(export.text())
                .startsWith("{")
                .endsWith("}\n")
                .contains("\"definitionsVersion\": 2", "\"queueName\": \"q\"");
        TestResponse again = server.as("admin")
                .call("PUT", VPN, BodyPublishers.ofString(export.text()), "Content-Type", "application/json");
        // The VPN, the queue, the dead message queue, and the default ACL profile and client username
        assertThat(again.data().getInt("unchangedCount")).isEqualTo(5);
        assertThat(server.as("operator").get(ALL).text()).contains("other");
    }

    @Test
    void dryRunListsProblemsAndARealImportFailsWithThem() {
        server.as("admin").json("PUT", "SEMP/v2/config/msgVpns/default/queues/q", "{'maxBindCount':5}");
        String wrong = ONE_QUEUE.replace("}]}]}", "},{'queueName':'r','colour':1}]}]}");

        TestResponse planned = server.as("admin").json("PUT", ALL + "?dryRun=true", wrong);
        TestResponse refused = server.as("admin").json("PUT", ALL, wrong);

        assertThat(planned.status()).isEqualTo(200);
        assertThat(planned.data().getBoolean("applied")).isFalse();
        assertThat(planned.data().getJsonArray("problems")).hasSize(2);
        assertThat(refused.sempError()).isEqualTo("11 INVALID_PARAMETER");
        assertThat(refused.text()).contains("colour = 1", "'q' exists with other settings");
        assertThat(queueExists("r")).isFalse();
    }

    @Test
    void importWithAStaleIfMatchIsRejected() {
        String staleEtag = server.as("monitor").get(ALL).header("ETag");
        assertThat(server.as("monitor").get(ALL, "If-None-Match", staleEtag).status())
                .isEqualTo(304);
        server.as("admin").json("PUT", "SEMP/v2/config/msgVpns/default/queues/other", "{}");

        TestResponse late = server.as("admin").json("PUT", ALL, ONE_QUEUE, "If-Match", staleEtag);

        assertThat(late.status()).isEqualTo(412);
        assertThat(queueExists("q")).isFalse();
        String currentEtag = server.as("monitor").get(VPN).header("ETag");
        assertThat(server.as("admin")
                        .json("PUT", VPN, ONE_QUEUE, "If-Match", currentEtag)
                        .status())
                .isEqualTo(200);
    }

    @Test
    void missingVpnIsCreatedWithIfNoneMatchButNotWithIfMatch() {
        String path = "SEMP/v2/config/msgVpns/third/definitions";
        String document = ONE_QUEUE.replace("default", "third");

        TestResponse any = server.as("admin").json("PUT", path, document, "If-Match", "*");
        TestResponse version = server.as("admin").json("PUT", path, document, "If-Match", "\"1\"");
        assertThat(List.of(any.status(), version.status()))
                .as(any.text() + version.text())
                .containsOnly(412);
        assertThat(server.broker().vpnNames()).doesNotContain("third");

        TestResponse created = server.as("admin").json("PUT", path, document, "If-None-Match", "*");
        assertThat(created.status()).as(created.text()).isEqualTo(200);
        assertThat(server.broker().administration("third").endpoint(EndpointKind.QUEUE, "q"))
                .isPresent();
        TestResponse again = server.as("admin").json("PUT", path, document, "If-None-Match", "*");
        assertThat(again.status()).isEqualTo(412);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            ?dryRun=yes           | parameter dryRun: 'yes'; allowed: true, false
            ?onConflict=win       | parameter onConflict: 'win'; allowed: fail, replace, keep
            ?pruneMessages=true   | pruneMessages: true without prune
            ?prune=true&prune=true| parameter prune: 2 times
            """)
    void refusesBadParameters(String query, String text) {
        TestResponse answer = server.as("admin").json("PUT", ALL + query, ONE_QUEUE);

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.text()).contains(text);
        assertThat(queueExists("q")).isFalse();
    }

    @Test
    void aPlanNamesTheConsumersOfEachDeletion() {
        for (String queue : List.of("busy", "idle", "kept")) {
            server.engine().createEndpoint(EndpointKind.QUEUE, queue, "t");
        }
        server.engine().createEndpoint(EndpointKind.TOPIC_ENDPOINT, "busy", "t");
        for (String client : List.of("busy Invoices", "busy Invoices", "busy Audit", "kept Mail")) {
            String[] names = client.split(" ");
            TestClient.of(server.engine().broker()).bind(new BindRequest(EndpointKind.QUEUE, names[0], names[1]));
        }

        TestResponse plan = server.as("admin")
                .json(
                        "PUT",
                        ALL + "?prune=true&dryRun=true&onConflict=merge",
                        "{'definitionsVersion':1,'msgVpns':[{'msgVpnName':'default','queues':[{'queueName':'kept'}]}]}");

        assertThat(plan.data().getJsonArray("changes").getValuesAs(JsonObject.class))
                .filteredOn(change -> change.getString("action").equals("delete"))
                .map(change -> String.join(
                        " ",
                        change.getString("collection"),
                        change.getString("name"),
                        change.get("bindCount") + " " + change.get("consumers")))
                .containsExactlyInAnyOrder(
                        "subscriptions t 1 [\"Mail\"]",
                        "queues busy 3 [\"Invoices\",\"Audit\"]",
                        "queues idle 0 []",
                        "topicEndpoints busy 0 []");
    }

    @Test
    void vpnImportRejectsADocumentForAnotherVpn() {
        TestResponse answer = server.as("admin").json("PUT", "SEMP/v2/config/msgVpns/other/definitions", ONE_QUEUE);

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.text()).contains("VPNs of the document: ['default']; allowed: 'other' alone");
        assertThat(queueExists("q")).isFalse();
    }

    @Test
    void moreThanEightMebibytesAreRefused() {
        TestResponse answer = server.as("admin").json("PUT", ALL, ONE_QUEUE + " ".repeat(8 << 20));

        assertThat(answer.sempError()).isEqualTo("27 PARSE_ERROR");
        assertThat(answer.text()).contains("more than 8388608 bytes");
    }
}
