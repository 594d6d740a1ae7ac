package io.reprise.broker.web.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.spi.management.AdviceCode;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.spi.management.Checklist;
import io.reprise.broker.web.HttpCalls;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code AccessTableTest} cannot show with the examples of the OpenAPI document. */
class VpnRolesTest {
    private static final String VPN = "SEMP/v2/config/msgVpns/other";
    private static final String OWNER = "admin@other";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    @BeforeEach
    void configure() {
        put("", "{'maxMsgSpoolUsage':10,'maxSnapshotUsage':10,'closed':true}");
        put("/replayLogs/log", "{'maxSpoolUsage':10}");
        put("/restDeliveryPoints/p", "{}");
        put("/restDeliveryPoints/p/restConsumers/c", "{'authenticationCredentialName':'key'}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
    PATCH | ""                                    | {'maxMsgSpoolUsage':9}                 | 200
    PATCH | ""                                    | {'maxMsgSpoolUsage':11}                | 403
    PATCH | ""                                    | {'maxMsgSpoolUsage':0}                 | 403
    PATCH | ""                                    | {'maxCacheBytes':999000000}            | 403
            PATCH | ""                                    | {'maxSnapshotUsage':9}                 | 200
            PATCH | ""                                    | {'maxSnapshotUsage':0}                 | 403
    PUT   | ""                                    | {}                                     | 403
    PATCH | /replayLogs/log                       | {'ingressEnabled':true}                | 200
    PATCH | /replayLogs/log                       | {'maxSpoolUsage':11}                   | 403
    PUT   | /replayLogs/second                    | {'maxSpoolUsage':1}                    | 403
    PATCH | /restDeliveryPoints/p/restConsumers/c | {'remotePort':81}                      | 403
    PUT   | /restDeliveryPoints/p/restConsumers/d | {'authenticationCredentialName':'key'} | 403
    PUT   | /restDeliveryPoints/p/restConsumers/d | {}                                     | 200
    """)
    void administratorOfAVpnTakesNoMoreOfTheServer(String method, String path, String json, int status) {
        TestResponse answer = server.as(OWNER).json(method, VPN + path, json);

        assertThat(answer.status()).as(answer.text()).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
    merge             | 'other','queues':[{'queueName':'q'}]                                | 200
    replace           | 'other','queues':[{'queueName':'q'}]                                | 403
    merge             | 'other','maxMsgSpoolUsage':11                                       | 403
    merge             | 'other','replayLogs':[{'replayLogName':'log','maxSpoolUsage':11}]   | 403
    merge&prune=true  | 'other','replayLogs':[{'replayLogName':'new','maxSpoolUsage':11}]   | 403
    merge             | 'other','restDeliveryPoints':[{'restDeliveryPointName':'p','restConsumers':[{'restConsumerName':'c','remotePort':81}]}] | 403
    merge&prune=true  | 'other','replayLogs':[]                                             | 403
    merge&dryRun=true | 'default','queues':[{'queueName':'q','unknown':1}]                  | 403
    """)
    void importHasTheSameLimits(String onConflict, String vpn, int status) {
        for (String path : List.of(VPN, "SEMP/v2/config")) {
            TestResponse answer = server.as(OWNER + ",monitor")
                    .json(
                            "PUT",
                            path + "/definitions?onConflict=" + onConflict,
                            "{'definitionsVersion':1,'msgVpns':[{'msgVpnName':" + vpn + "}]}");

            assertThat(answer.status()).as(answer.text()).isEqualTo(status);
        }
    }

    @Test
    void administratorOfAVpnDeletesOnlyAReplayLogThatItCanCreateAgain() {
        HttpCalls owner = server.as(OWNER);
        String log = VPN + "/replayLogs/log";

        TestResponse refusal = owner.delete(log);

        assertThat(refusal.status()).isEqualTo(403);
        assertThat(refusal.sempDescription()).contains("replay log", "whole server");
        assertThat(server.as("admin").delete(log).status()).isEqualTo(200);
        assertThat(owner.json("PUT", log, "{}").status()).isEqualTo(403);
        assertThat(owner.json("PUT", log, "{'ingressEnabled':false,'egressEnabled':false,'maxSpoolUsage':0}")
                        .status())
                .isEqualTo(200);
        assertThat(owner.delete(log).status()).isEqualTo(200);
    }

    @Test
    void roleDoesNotCreateItsVpn() {
        HttpCalls user = server.as("admin@hr");

        assertThat(user.json("PUT", "SEMP/v2/config/msgVpns/hr", "{}").status()).isEqualTo(403);
        assertThat(user.json(
                                "PUT",
                                "SEMP/v2/config/definitions",
                                "{'definitionsVersion':1,'msgVpns':[{'msgVpnName':'hr'}]}")
                        .status())
                .isEqualTo(403);
    }

    @ParameterizedTest
    @CsvSource({"client@other,200", "admin@other,200", "client,403", "client@Other,403", "'admin@default,client',403"})
    void closedVpnAdmitsItsOwnClients(String user, int status) {
        for (String path :
                List.of("rest/v1/other/TOPIC/a", "rest/v1/%6Fther/TOPIC/a", "rest/produce?subject=a&vpn=other")) {
            assertThat(server.as(user).json("POST", path, "{}").status())
                    .as(path)
                    .isEqualTo(status);
        }
    }

    @Test
    void overviewsShowTheUsersVpnAndNotTheServer() {
        Alarms alarms = server.broker().shared(Alarms.class, Alarms::new);
        alarms.raise(AlarmCode.COMMIT_UNFINISHED, "other", "", "own", HttpServer.NOW);
        alarms.raise(AlarmCode.COMMITS_LOST, "default", "", "foreign", HttpServer.NOW);
        alarms.raise(AlarmCode.HEURISTIC_TRANSACTION, "other", "", "foreign", HttpServer.NOW);
        alarms.raise(AlarmCode.SERVER_HOOK_FAILED, "other", "", "foreign", HttpServer.NOW);
        Checklist.of(server.broker())
                .register("test", (vpn, report) -> report.add(AdviceCode.SMALL_HEAP, "", "foreign"));
        server.as("admin").json("PUT", "SEMP/v2/config/msgVpns/default/queues/foreign,vpn=%22other%22", "{}");
        assertThat(server.as("monitor").get("metrics").text()).contains("foreign");

        for (String path : List.of(
                "metrics",
                "health",
                "SEMP/v2/monitor/alarms",
                "SEMP/v2/monitor/msgVpns",
                "SEMP/v2/monitor/msgVpns/other/advice",
                "SEMP/v2/config/definitions")) {
            assertThat(server.as("monitor@other").get(path).text())
                    .as(path)
                    .contains("other\"")
                    .doesNotContain("foreign", "committer.default");
        }
    }

    private void put(String path, String json) {
        assertThat(server.as("admin").json("PUT", VPN + path, json).status()).isEqualTo(200);
    }
}
