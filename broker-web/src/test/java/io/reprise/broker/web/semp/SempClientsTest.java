package io.reprise.broker.web.semp;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.json.StrictJson;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.HttpCalls;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests that SEMP v2 tools send to the server's root. */
class SempClientsTest {
    private static final String CONFIG = "SEMP/v2/config/msgVpns/default";
    private static final String MONITOR = "SEMP/v2/monitor/msgVpns/default";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    private HttpCalls tool() {
        return server.as("admin").atServerRoot();
    }

    private TestResponse ok(String method, String path, String json) {
        TestResponse answer = tool().json(method, path, json);
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        return answer;
    }

    private TestResponse get(String path) {
        return ok("GET", path, "");
    }

    private void fill(String queue, int messages) {
        server.engine().createEndpoint(EndpointKind.QUEUE, queue, "t");
        server.engine()
                .publish(Collections.nCopies(
                                messages,
                                Message.to(TopicName.of("t"))
                                        .body(BodyKind.BYTES, new byte[9])
                                        .build())
                        .toArray(Message[]::new));
    }

    @Test
    void kedaReadsTheStateDepthSizeAndRate() {
        fill("a/b", 120);
        server.advanceClock(Duration.ofSeconds(5));

        TestResponse queue = get(MONITOR + "/queues/a%2Fb?select=msgs,msgSpoolUsage,averageRxMsgRate");

        assertThat(get(MONITOR + "?select=state").data()).hasToString("{\"state\":\"up\"}");
        assertThat(queue.json().get("collections")).hasToString("{\"msgs\":{\"count\":120}}");
        assertThat(queue.data()).isEqualTo(json("{'msgSpoolUsage':1200,'averageRxMsgRate':2}"));
    }

    @Test
    void aDisabledVpnHasStateDownOnlyInTheApiAtTheServerRoot() {
        ok("PATCH", CONFIG, "{'enabled':false}");

        assertThat(get("SEMP/v2/monitor/msgVpns?where=state==down").column("msgVpnName"))
                .containsExactly("default");
        assertThat(server.as("admin").get(MONITOR).data().getString("state")).isEqualTo("ACTIVE");
    }

    @Test
    void theExporterPagesThroughQueueCounters() {
        fill("q1", 2);
        fill("q2", 1);
        ok("PUT", "SEMP/v2/action/msgVpns/default/queues/q1/deleteMsgs", "{}");
        String select = "queueName,msgVpnName,spooledByteCount,spooledMsgCount,redeliveredMsgCount,deletedMsgCount,"
                + "txUnackedMsgCount,maxMsgSpoolUsageExceededDiscardedMsgCount,maxMsgSizeExceededDiscardedMsgCount,"
                + "disabledDiscardedMsgCount,lowPriorityMsgCongestionDiscardedMsgCount,"
                + "maxTtlExpired*MsgCount,maxRedeliveryExceeded*MsgCount";

        TestResponse first = get(MONITOR + "/queues?count=1&where=queueName==q*&select=" + select);
        String next = first.meta().getJsonObject("paging").getString("nextPageUri");

        assertThat(first.json().getJsonArray("data").getJsonObject(0))
                .hasSize(17)
                .containsAllEntriesOf(json("{'spooledMsgCount':3,'spooledByteCount':30,'deletedMsgCount':3}"));
        assertThat(next).startsWith(tool().root() + "SEMP/");
        assertThat(get(next.substring(tool().root().toString().length())).column("queueName"))
                .containsExactly("q2");
        assertThat(server.as("admin").get(MONITOR + "/queues/q1").data().getInt("spooledMsgCount"))
                .isZero();
    }

    @Test
    void ansibleListsObjectsWithTheirCollections() {
        fill("q", 2);

        TestResponse list = get(MONITOR + "/queues?count=1000&where=msgs.count%3E0&select=queueName,msgs.count");

        assertThat(list.column("queueName")).containsExactly("q");
        assertThat(list.json().get("collections")).hasToString("[{\"msgs\":{\"count\":2}}]");
        assertThat(list.text()).doesNotContain("/reprise/");
    }

    @Test
    void toolsReadTheVersionAndTheUsersAccess() {
        assertThat(get("SEMP/v2/config/about/api").data()).isEqualTo(json("{'platform':'VMR','sempVersion':'2.36'}"));
        assertThat(get("SEMP/v2/action/about").json().getJsonObject("links")).containsKeys("apiUri", "userUri");
        assertThat(server.as("monitor").get("SEMP/v2/monitor/about/user").data())
                .isEqualTo(json("{'username':'monitor','globalAccessLevel':'read-only'}"));
        assertThat(get("SEMP/v2/config/about/user/msgVpns").column("accessLevel"))
                .containsExactly("read-write", "read-write");
    }

    /** Terraform creates with PUT and Ansible with POST. Both then compare what they read with what they sent. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                                          | msgVpnName            | 'dmrEnabled':false,'authenticationBasicEnabled':true | 'dmrEnabled':true
            /default/queues                             | queueName             | 'eventBindCountThreshold':{'setPercent':80,'clearPercent':60} | 'partitionRebalanceDelay':9
            /default/topicEndpoints                     | topicEndpointName     | 'consumerAckPropagationEnabled':true | 'deliveryCountEnabled':true
            /default/aclProfiles                        | aclProfileName        | 'subscribeShareNameDefaultAction':'allow' | 'subscribeShareNameDefaultAction':'disallow'
            /default/clientUsernames                    | clientUsername        | 'clientProfileName':'default' | 'password':'x'
            /default/restDeliveryPoints                 | restDeliveryPointName | 'clientProfileName':'default' | 'clientProfileName':'x'
            /default/restDeliveryPoints/p/restConsumers | restConsumerName      | 'authenticationOauthClientTokenExpiryDefault':900 | 'authenticationAwsRegion':'x'
            /default/restDeliveryPoints/p/queueBindings | queueBindingName      | 'requestTargetEvaluation':'none' | 'gatewayReplaceTargetAuthorityEnabled':true
            """)
    void provisioningConvergesWithSempDefaults(String collection, String key, String defaults, String unsupported) {
        ok("PUT", CONFIG + "/restDeliveryPoints/p", "{}");
        String path = "SEMP/v2/config/msgVpns" + collection;
        String wanted = "{'" + key + "':'x'," + defaults + "}";

        for (String create : List.of("PUT", "POST")) {
            assertThat(tool().get(path + "/x").sempError()).isEqualTo("6 NOT_FOUND");
            ok(create, create.equals("PUT") ? path + "/x" : path, wanted);
            JsonObject read = get(path + "/x").data();
            assertThat(read).containsAllEntriesOf(json(wanted));
            assertThat(ok("PUT", path + "/x", read.toString()).data()).isEqualTo(read);
            assertThat(tool().json("PATCH", path + "/x", "{" + unsupported + "}")
                            .sempError())
                    .isEqualTo("14 NOT_SUPPORTED");
            ok("DELETE", path + "/x", "");
        }
    }

    @Test
    void sampleRequestsThatProvisionAVpnSucceedWithAnEmptyPassword() {
        String vpn = "SEMP/v2/config/msgVpns/sample";

        ok("POST", "SEMP/v2/config/msgVpns", "{'msgVpnName':'sample','enabled':true,'maxMsgSpoolUsage':1500}");
        ok(
                "PATCH",
                vpn + "/clientProfiles/default",
                "{'allowGuaranteedMsgSendEnabled':true,'allowGuaranteedMsgReceiveEnabled':true,"
                        + "'allowGuaranteedEndpointCreateEnabled':true}");
        TestResponse user = ok("PATCH", vpn + "/clientUsernames/default", "{'enabled':true,'password':''}");
        ok("POST", vpn + "/queues", "{'queueName':'q','permission':'delete','accessType':'non-exclusive'}");
        ok("DELETE", vpn + "/queues/q", "");
        ok("DELETE", vpn, "");

        assertThat(user.data()).doesNotContainKey("password");
    }

    @Test
    void rejectsSettingsThatTheBrokerWouldNotEnforce() {
        assertThat(get(CONFIG + "/clientProfiles").column("clientProfileName")).containsExactly("default");
        assertThat(List.of(
                        tool().json(
                                        "PATCH",
                                        CONFIG + "/clientProfiles/default",
                                        "{'allowGuaranteedMsgSendEnabled':false}"),
                        tool().json("POST", CONFIG + "/clientProfiles", "{'clientProfileName':'x'}"),
                        tool().json("PUT", CONFIG + "/clientProfiles/x", "{}"),
                        tool().json("PATCH", CONFIG, "{'maxConnectionCount':100}"),
                        tool().json("PATCH", CONFIG, "{'authenticationBasicType':'none'}"),
                        tool().get(CONFIG + "/bridges")))
                .map(TestResponse::sempError)
                .containsOnly("14 NOT_SUPPORTED");
    }

    @Test
    void acceptsTheSettingsOfAnExportThatChangeNothing() {
        String vpn =
                "{'authenticationBasicType':'internal','authenticationBasicProfileName':'','eventLargeMsgThreshold':4096,"
                        + "'eventConnectionCountThreshold':{'setValue':90,'clearValue':70}}";
        String queue = "{'queueName':'exported','eventMsgSpoolUsageThreshold':{'setPercent':80,'clearPercent':60}}";

        assertThat(tool().json("PATCH", CONFIG, vpn).status()).isEqualTo(200);
        assertThat(tool().json("POST", CONFIG + "/queues", queue).status()).isEqualTo(200);
        assertThat(tool().json("PATCH", CONFIG, "{'eventConnectionCountThreshold':{'setValu':90}}")
                        .status())
                .isEqualTo(400);
    }

    private static JsonObject json(String text) {
        return StrictJson.parse(text.replace('\'', '"'), "the expected value");
    }
}
