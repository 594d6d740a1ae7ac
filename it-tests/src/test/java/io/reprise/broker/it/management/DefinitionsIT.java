package io.reprise.broker.it.management;

import static io.reprise.broker.it.fixture.Api.as;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.fixture.ManagementSuite;
import java.net.http.HttpRequest.BodyPublishers;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests the export and import of a VPN's definitions on a real server, and that an invalid document changes nothing.
 */
@RunAsClient
class DefinitionsIT extends ManagementSuite {
    private static final String VPN = "SEMP/v2/config/msgVpns/defined";
    private static final String DEFINITIONS = VPN + "/definitions";
    private static final String SAMPLE_DEFINITIONS =
            "{'definitionsVersion':1,'msgVpns':[{'msgVpnName':'defined','closed':false,'maxMsgSpoolUsage':50,"
                    + "'queues':[{'queueName':'a/b','deadMsgQueue':'z','egressEnabled':true,'ingressEnabled':true,"
                    + "'subscriptions':[{'subscriptionTopic':'a/>'}]},{'queueName':'z'}],"
                    + "'topicEndpoints':[{'topicEndpointName':'te','subscriptions':[{'subscriptionTopic':'t'}]}],"
                    + "'replayLogs':[{'replayLogName':'log','ingressEnabled':true,'maxSpoolUsage':10,"
                    + "'topicFilterSubscriptions':[{'topicFilterSubscription':'!a/b'}]}],"
                    + "'aclProfiles':[{'aclProfileName':'p','publishTopicExceptions':[{'publishTopicException':'s/>'}]}],"
                    + "'clientUsernames':[{'clientUsername':'u','aclProfileName':'p','enabled':true}]}]}";

    @AfterEach
    void deleteTheVpn() {
        String emptyDocument = "{'definitionsVersion':1,'msgVpns':[{'msgVpnName':'defined'}]}";
        put("?prune=true&pruneMessages=true&onConflict=replace", emptyDocument);
        as("admin").delete(VPN);
    }

    private static ApiResponse put(String query, String document) {
        return as("admin").json("PUT", DEFINITIONS + query, document);
    }

    @Test
    void exportImportedIntoEmptiedVpnRestoresSameDefinitions() {
        ApiResponse imported = put("", SAMPLE_DEFINITIONS);
        assertThat(imported.status()).as(imported.text()).isEqualTo(200);
        ApiResponse export = as("monitor").get(DEFINITIONS);
        assertThat(export.text()).contains("\"queueName\": \"a/b\"", "\"publishTopicException\": \"s/>\"", "!a/b");
        as("client").post("rest/v1/defined/TOPIC/a/x", "m");

        String empty = "{'definitionsVersion':1,'msgVpns':[{'msgVpnName':'defined'}]}";
        ApiResponse withoutPruneMessages = put("?prune=true&onConflict=replace", empty);
        assertThat(withoutPruneMessages.status()).isEqualTo(400);
        assertThat(withoutPruneMessages.sempText())
                .contains("deleting queue 'a/b': 1 messages", "deleting replay log 'log'");
        assertThat(as("monitor").get(DEFINITIONS).text()).isEqualTo(export.text());
        ApiResponse wiped = put("?prune=true&pruneMessages=true&onConflict=replace", empty);
        assertThat(wiped.status()).as(wiped.text()).isEqualTo(200);
        assertThat(as("monitor").get(DEFINITIONS).text()).doesNotContain("a/b", "\"te\"", "\"log\"", "\"p\"");
        ApiResponse reimported = as("admin")
                .call("PUT", DEFINITIONS, BodyPublishers.ofString(export.text()), "Content-Type", "application/json");

        assertThat(reimported.status()).as(reimported.text()).isEqualTo(200);
        ApiResponse after = as("monitor").get(DEFINITIONS);
        assertThat(after.text()).isEqualTo(export.text());
        assertThat(after.header("ETag")).isEqualTo(export.header("ETag"));
    }

    @Test
    void invalidDocumentAndDryRunChangeNothing() {
        put(
                "",
                "{'definitionsVersion':1,'msgVpns':[{'msgVpnName':'defined','queues':[{'queueName':'z','maxTtl':9}]}]}");
        String before = as("monitor").get(DEFINITIONS).text();

        ApiResponse refused =
                put("", SAMPLE_DEFINITIONS.replace("'t'", "''").replace("'maxSpoolUsage':10", "'maxSpoolUsage':0"));
        ApiResponse planned = put("?dryRun=true&onConflict=replace", SAMPLE_DEFINITIONS);

        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.sempText())
                .contains("queue 'z' exists with other settings: maxTtl = 9, in the document 0")
                .contains("subscriptions[0] of topic endpoint 'te'")
                .contains("maxSpoolUsage = 0 while ingressEnabled");
        assertThat(planned.status()).as(planned.text()).isEqualTo(200);
        assertThat(planned.data().getInt("changeCount")).isEqualTo(2);
        assertThat(as("monitor").get(DEFINITIONS).text()).isEqualTo(before);
    }
}
