package io.reprise.broker.web.management.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestorePointsOverHttpTest {
    private static final String POINTS = "SEMP/v2/config/msgVpns/default/restorePoints";
    private static final String PAUSES = "SEMP/v2/action/msgVpns/default/deliveryPauses";
    private static final String RECOVERIES = "SEMP/v2/action/msgVpns/default/recoveries";
    private static final String START = "SEMP/v2/action/msgVpns/default/queues/q/startReplay";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    @BeforeEach
    void prepare() {
        server.engine().createEndpoint(EndpointKind.QUEUE, "q", "t");
        call(
                "PUT",
                "SEMP/v2/config/msgVpns/default/replayLogs/all",
                "{'ingressEnabled':true,'egressEnabled':true,'maxSpoolUsage':1}");
    }

    @Test
    void aPointFromAPauseIsListedReplayedAndDeleted() {
        String id = call("POST", PAUSES, "{'queueNames':['q']}").data().getString("deliveryPauseId");
        assertThat(server.as("monitor").get(PAUSES + "/" + id).data().getString("state"))
                .isEqualTo("paused");
        call("POST", POINTS, "{'restorePointName':'é/1','deliveryPauseId':'" + id + "'}");
        server.as("operator").delete(PAUSES + "/" + id);
        server.engine().advance(Duration.ofSeconds(42));

        assertThat(server.as("monitor").get(PAUSES).column("state")).isEmpty();
        assertThat(server.as("monitor")
                        .get(POINTS + "?where=age==42,covered==true,source==pause")
                        .column("restorePointName"))
                .containsExactly("é/1");
        assertThat(server.as("monitor")
                        .get(POINTS + "/%C3%A9%2F1")
                        .data()
                        .getJsonArray("queueNames")
                        .getString(0))
                .isEqualTo("q");
        assertThat(call("PUT", START, "{'restorePoint':'é/1'}").status()).isEqualTo(200);
        server.as("admin").delete(POINTS + "/%C3%A9%2F1");
        assertThat(call("PUT", START, "{'restorePoint':'é/1'}").sempDescription())
                .contains("does not exist");
    }

    @Test
    void aPruneNamesThePointsThatItBreaks() {
        call("POST", POINTS, "{'restorePointName':'p','queueNames':['q']}");
        String prune = "SEMP/v2/config/msgVpns/default/definitions?dryRun=true&prune=true&onConflict=keep";

        for (String kept : List.of("'queues':[{'queueName':'q'}]", "'replayLogs':[{'replayLogName':'all'}]")) {
            assertThat(call("PUT", prune, "{'definitionsVersion':2,'msgVpns':[{'msgVpnName':'default'," + kept + "}]}")
                            .text())
                    .contains("This breaks restore point 'p'");
        }
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aTrimNamesThePointsThatItBreaks(boolean dryRun) {
        call("POST", POINTS, "{'restorePointName':'p','queueNames':['q']}");
        server.engine().publish(Message.to(TopicName.of("t")).build());
        server.engine().advance(Duration.ofSeconds(1));
        String trim = "SEMP/v2/action/msgVpns/default/replayLogs/all/trimLoggedMsgs";

        assertThat(call("PUT", trim, "{'olderThanTime':'-PT0S','dryRun':" + dryRun + "}")
                        .text())
                .contains("This breaks restore point 'p'");
    }

    @Test
    void aDeletionOfTheLogNamesThePointsThatItBreaks() {
        call("POST", POINTS, "{'restorePointName':'p','queueNames':['q']}");

        assertThat(server.as("admin")
                        .delete("SEMP/v2/config/msgVpns/default/replayLogs/all")
                        .text())
                .contains("This breaks restore point 'p'");
    }

    @Test
    void aRecoveryLeavesOutTheNamedQueues() {
        server.engine().createEndpoint(EndpointKind.QUEUE, "lookups", "l");
        call("POST", POINTS, "{'restorePointName':'p','queueNames':['q','lookups']}");

        assertThat(call("POST", RECOVERIES, "{'restorePoint':'p','withoutQueueNames':['lookups']}")
                        .data()
                        .getJsonArray("queueNames"))
                .hasToString("[\"q\"]");
    }

    @Test
    void aRecoveryKeepsItsOptionsUnlessTheRedoChangesThem() {
        call("POST", POINTS, "{'restorePointName':'p'}");
        assertThat(call("POST", RECOVERIES, "{'restorePoint':'p'}").sempDescription())
                .contains("must name");

        call("POST", RECOVERIES, "{'restorePoint':'p','queueNames':['q'],'batchSize':9}");
        assertThat(call("PUT", RECOVERIES + "/1/skip", "{'msgId':7}").sempDescription())
                .contains("waits at no message");
        assertThat(call("PUT", RECOVERIES + "/one/redo", "{}").sempDescription())
                .contains("a number");
        call("PUT", RECOVERIES + "/1/redo", "{'ratePerSecond':5}");

        assertThat(server.as("monitor")
                        .get(RECOVERIES + "?where=dropSends==true,ratePerSecond==5,batchSize==9")
                        .column("restorePoint"))
                .containsExactly("p");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                POINTS + "|{}|restorePointName is missing",
                POINTS + "|{'restorePointName':'..'}|not usable",
                POINTS + "|{'restorePointName':'a*'}|contains *",
                POINTS + "|{'restorePointName':'a','queueNames':['typo']}|'typo' does not exist",
                PAUSES + "|{'queueNames':'q'}|a list of strings",
                PAUSES + "|{'queueNames':['q','typo']}|'typo' does not exist",
                RECOVERIES + "|{}|restorePoint is missing",
                RECOVERIES + "|{'restorePoint':'p','batchSize':1001}|1–1000",
                RECOVERIES + "|{'restorePoint':'p','batchSize':2,'parallel':true}|both parallel and in batches",
                RECOVERIES + "|{'restorePoint':'typo'}|'typo' does not exist",
                PAUSES + "|{'timeout':3601}|1–3600",
                PAUSES + "|{'timeout':'61m'}|1–3600 s",
                START + "|{'restorePoint':''}|the name of a restore point",
                START + "|{'restorePoint':'a','consumedAfter':'-PT1S'}|either a restore point or times",
                START + "|{'restorePoint':'a','keepBacklog':false}|always stay"
            })
    void aRefusalNamesItsCauseAndChangesNothing(String path, String body, String cause) {
        assertThat(call(path.equals(START) ? "PUT" : "POST", path, body).sempDescription())
                .contains(cause);

        assertThat(server.as("monitor").get(POINTS).column("age")).isEmpty();
        assertThat(server.as("monitor").get(PAUSES).column("state")).isEmpty();
    }

    @Test
    void aPausesTimeoutTakesAUnit() {
        assertThat(call("POST", PAUSES, "{'timeout':'1h'}").data().getInt("remainingTime"))
                .isBetween(3_000, 3_600);
    }

    private TestResponse call(String method, String path, String body) {
        return server.as("admin").json(method, path, body);
    }
}
