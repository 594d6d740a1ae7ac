package io.reprise.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What the commands make of answers that are partial, or that replace something. */
class IncidentAnswersTest {
    private static final String VPN = "msgVpns/default/";
    private static final String MONITOR = "/reprise/SEMP/v2/monitor/" + VPN;

    @RegisterExtension
    final MockBroker broker = new MockBroker();

    private void answerCounts(IntSupplier uncounted) {
        broker.answer(MONITOR + "queues/d/deadLetterLines", 200, request -> {
            int left = uncounted.getAsInt();
            return "{'data':[{'groupId':'a','msgCount':%d}],'meta':{'uncountedMsgCount':%d,'warnings':[%s]}}"
                    .formatted(777 - left, left, left == 0 ? "" : "'Incomplete'")
                    .replace('\'', '"');
        });
    }

    @Test
    void retriesOnlyTheDeadLettersOfOneOfTwoEndpointsWithTheSameName() {
        broker.answerSemp("monitor/msgVpns/default/queues/", "{'deadMsgQueue':'d'}")
                .answerSemp("monitor/msgVpns/default/topicEndpoints/x", "{'deadMsgQueue':'d'}")
                .answerSemp("action/msgVpns/default/queues/d/retryMsgs", "{'retriedMsgCount':1}");

        broker.run(0, "dead retry x");
        broker.run(0, "dead retry x --topic-endpoint");

        assertThat(broker.requests())
                .filteredOn(request -> request.method().equals("PUT"))
                .extracting(MockBroker.Request::body)
                .satisfiesExactly(
                        body -> assertThat(body).contains("\"deathEndpointType\":\"queue\"", "\"x\""),
                        body -> assertThat(body).contains("\"deathEndpointType\":\"topicEndpoint\"", "\"x\""));
    }

    @Test
    void suggestsTheOptionForATopicEndpointOnlyIfAQueueWasSearched() {
        broker.answerSemp("monitor/msgVpns/default/queues/", "{'deadMsgQueue':'d'}")
                .answerSemp("monitor/msgVpns/default/topicEndpoints/queue", "{'deadMsgQueue':'d'}")
                .answer(MONITOR + "queues/d/", 200, request -> "{\"data\":[],\"meta\":{\"count\":0}}");

        assertThat(broker.run(5, "dead retry queue --cause a")).contains("add --topic-endpoint");
        assertThat(broker.run(5, "dead retry queue --cause a --topic-endpoint")).doesNotContain("add --topic-endpoint");
        assertThat(broker.run(5, "dead delete queue --cause a --topic-endpoint"))
                .doesNotContain("add --topic-endpoint");
    }

    @Test
    void causesWaitForTheWholeCount() {
        AtomicInteger left = new AtomicInteger(4);
        answerCounts(() -> Math.max(0, left.decrementAndGet()));

        assertThat(broker.run(0, "dead causes --dead-queue d")).contains("777").doesNotContain("Incomplete");
    }

    private void answerALineWithTexts() {
        broker.answerSemp(
                "monitor/" + VPN + "queues/d/deadLetterLines",
                "[{'groupId':'0123456789ab','msgCount':30,'deathReason':'redelivery','lastRootCauseClass':'Refused','thrownAt':'A.b(A.java:7)',"
                        + "'otherTextCount':4,'texts':[{'groupId':'t1','msgCount':20,'cause':'No ann'},"
                        + "{'groupId':'t2','msgCount':3,'cause':'No \\u001bbob'}]},"
                        + "{'groupId':'single','msgCount':1,'deathReason':'redelivery','cause':'By zero','thrownAt':'A.c(A.java:9)',"
                        + "'texts':[{'groupId':'t3','msgCount':1,'cause':'By zero','thrownAt':'A.c(A.java:9)'}]}]");
    }

    @Test
    void causesListEachLineAboveItsTexts() {
        answerALineWithTexts();

        assertThat(broker.run(0, "dead causes --dead-queue d").lines().skip(1))
                .map(row -> row.replaceAll("(?<=\\S) +", " "))
                .containsExactly(
                        "0123456789ab 30 - redelivery - Refused at A.b(A.java:7) (6 texts)",
                        "  t1 20 - - - No ann",
                        "  t2 3 - - - No \\u001bbob",
                        "  - 7 - - - (4 other texts)",
                        "single 1 - redelivery - By zero at A.c(A.java:9)");
    }

    @Test
    void jsonHasTheIdsOfTheTable() {
        answerALineWithTexts();

        assertThat(broker.run(0, "dead causes --dead-queue d --json"))
                .containsSubsequence("\"0123456789ab\"", "\"t1\"", "\"t2\"", "\"single\"");
    }

    @Test
    void theQuestionBeforeDeletingALineShowsItsTexts() {
        answerALineWithTexts();
        broker.answerSemp("monitor/" + VPN + "queues/d/msgs", "[{'msgId':91}],'meta':{'count':30}");

        assertThat(broker.run(2, "dead delete --dead-queue d --cause 0123456789ab"))
                .containsSubsequence("No ann", "4 other texts", "deletes 30 messages", "all 6 texts of this line");
    }

    @Test
    void causesWarnOfACountThatDoesNotAdvance() {
        answerCounts(() -> 7);

        assertThat(broker.run(0, "dead causes --dead-queue d")).contains("770", "Warning: Incomplete");
    }

    @Test
    void aGroupIsDeletedOnlyUpToItsNewestCountedMessage() {
        broker.answerSemp("monitor/" + VPN + "queues/d", "{}")
                .answerSemp(
                        "monitor/" + VPN + "queues/d/msgs",
                        "[{'msgId':91,'cause':'Duplicate entry'}],'meta':{'count':30}")
                .answerSemp("action/" + VPN + "queues/d/deleteMsgs", "{'deletedMsgCount':30}");

        assertThat(broker.run(2, "dead delete --dead-queue d --cause 0123456789ab"))
                .contains("deletes 30 messages", "a cause such as 'Duplicate entry'");
        broker.run(0, "dead delete --dead-queue d --cause 0123456789ab --yes");

        assertThat(broker.requests())
                .filteredOn(request -> request.method().equals("PUT"))
                .singleElement()
                .satisfies(request -> assertThat(request.body()).contains("\"throughMsgId\":91", "0123456789ab"));
    }

    @Test
    void aScriptThatPrunesASubscriptionInUseIsWarnedAndSucceeds() {
        broker.answerSemp(
                "config/definitions",
                "{'applied':false,'deleteCount':1,'changes':[{'action':'delete','msgVpnName':'shop','owner':'q',"
                        + "'name':'news','bindCount':2,'consumers':['Mail','Audit']}]}");

        assertThat(broker.run(0, "definitions apply - --prune --yes", "{}"))
                .contains("Warning: VPN 'shop': pruning 'news' from 'q' stops these messages for 2 consumers");
    }

    @Test
    void aScriptThatReplacesAReplayIsWarnedAndSucceeds() {
        broker.answerSemp("action/" + VPN + "queues/q/startReplay", "{'replacesReplay':true,'replacedMsgCount':5}");

        assertThat(broker.run(0, "replay start q --selector customer=43"))
                .contains("cancels the unfinished replay to q, and removes 5 messages");
    }

    @Test
    void aFullReplayLogShowsWithTheLogAndInJsonOnly() {
        String alarms = "[{'alarmName':'replay-log-filling'},{'alarmName':'replay-stalled'}]";
        broker.answer("/reprise/health", 503, request -> "{\"checks\":[]}")
                .answerSemp("monitor/about", "{}")
                .answerSemp("monitor/nodes", "[]")
                .answerSemp("monitor/alarms", alarms)
                .answerSemp("monitor/" + VPN + "alarms", alarms)
                .answerSemp("monitor/" + VPN + "replayLogs", "[{'replayLogName':'all'}]");

        assertThat(broker.run(4, "status")).contains("replay-stalled").doesNotContain("replay-log-filling");
        assertThat(broker.run(4, "status --json")).contains("replay-log-filling");
        assertThat(broker.run(0, "log show")).contains("The log is full");
    }

    @Test
    void anIncompleteDrainCountsTheDestinationsThatItDoesNotName() {
        String left = "{'kind':'queue','name':'q','state':'left','held':false}";
        broker.answerSemp("action/drainArtemis", "{'destinations':" + Collections.nCopies(7, left) + "}");

        assertThat(broker.run(1, "migrate drain")).contains("queue 'q', (and 2 more).");
    }
}
