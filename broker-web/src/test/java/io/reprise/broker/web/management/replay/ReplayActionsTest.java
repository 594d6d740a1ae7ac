package io.reprise.broker.web.management.replay;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.management.VpnEndpoints;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.replay.ConsumedPeriod;
import io.reprise.broker.model.replay.ReplayEnd;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Caller;
import io.reprise.broker.model.vpn.Replay;
import io.reprise.broker.web.Call;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestEngine;
import io.reprise.broker.web.TestResponse;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReplayActionsTest {
    private static final String QUEUE = "queues/a%2Fb";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    private final TestEngine engine = server.engine();
    private final ReplicationGroupMsgId id = engine.id(5);

    /** Messages 1 to 10 are on the queue, and 4 to 23 are in the log. */
    @BeforeEach
    void createEndpoints() {
        engine.createEndpoint(EndpointKind.QUEUE, "a/b", "wanted");
        engine.createEndpoint(EndpointKind.TOPIC_ENDPOINT, "t", "wanted");
        publish(3, "wanted");
        server.vpn()
                .createReplayLog(
                        "log",
                        ReplayLogSettings.DEFAULTS.with(
                                Map.of("maxSpoolUsage", 5, "ingressEnabled", true, "egressEnabled", true)));
        publish(7, "wanted");
        publish(13, "unwanted");
    }

    private void publish(int count, String topic) {
        engine.publish(
                Collections.nCopies(count, Message.to(TopicName.of(topic)).build())
                        .toArray(Message[]::new));
    }

    /** Returns the actions that the engine accepted, such as {@code start queue q}. */
    private List<String> acceptedActions() {
        return engine.actions().stream()
                .filter(Call::hasReturned)
                .map(call -> call.name() + " "
                        + call.argument(EndpointKind.class).text() + " " + call.argument(String.class))
                .toList();
    }

    private Stream<ReplayRequest> requests() {
        return server.spy().calls(Replay.class, "start", "preview").map(call -> call.argument(ReplayRequest.class));
    }

    private void replayWholeLog() {
        server.broker()
                .replay()
                .start(MANAGEMENT, EndpointKind.QUEUE, "a/b", ReplayRequest.from(new ReplayStart.Beginning()));
        Awaitility.await()
                .until(() -> server.broker()
                                .replay()
                                .status(MANAGEMENT, EndpointKind.QUEUE, "a/b")
                                .state()
                        == ReplayState.PENDING_COMPLETE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"'selector':'customer = 43'", "'consumedAfter':1600000000,'acceptGap':true"})
    void aDryRunCountsWhatLeavesWithTheReplayThatItReplaces(String second) {
        putAction("operator", QUEUE + "/deleteMsgs", "{}");
        publish(2, "wanted");
        replayWholeLog();

        TestResponse dryRun = putAction("operator", QUEUE + "/startReplay", "{" + second + ",'dryRun':true}");
        putAction("operator", QUEUE + "/startReplay", "{" + second + "}");

        assertThat(dryRun.data().getString("summary"))
                .contains("remove 7 messages and keep 2 messages", "cancels an unfinished replay");
        assertThat(dryRun.data().getInt("replacedMsgCount")).isEqualTo(7);
        assertThat(server.vpn().endpointStatistics(EndpointKind.QUEUE, "a/b").totalMsgCount())
                .isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theDepthAgreesWithAReplayThatRunsDuringTheRequest(boolean beforeTheDepthIsRead) {
        putAction("operator", QUEUE + "/deleteMsgs", "{}");
        AtomicBoolean replayed = new AtomicBoolean();
        server.spy().intercept(VpnEndpoints.class, "endpointStatistics", call -> {
            Object earlier = call.proceed();
            if (!replayed.getAndSet(true)) {
                replayWholeLog();
            }
            return beforeTheDepthIsRead ? call.proceed() : earlier;
        });

        TestResponse queue = server.as("monitor").get("SEMP/v2/monitor/msgVpns/default/" + QUEUE);

        assertThat(queue.data().getInt("replayedTxMsgCount")).isEqualTo(7);
        assertThat(queue.data().getInt("spooledMsgCount")).isEqualTo(7);
    }

    @Test
    void startsFromTheBeginningByDefault() {
        TestResponse answer = putAction("operator", QUEUE + "/startReplay", "{}");

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(acceptedActions()).containsExactly("start queue a/b");
        assertThat(requests()).containsExactly(ReplayRequest.from(new ReplayStart.Beginning()));
    }

    @Test
    void aConsumedPeriodBeforeTheRecordIsPreviewedButStartsOnlyIfTheGapIsAccepted() {
        String period = "'consumedAfter':1600000000,'consumedBefore':1700000000";

        TestResponse dryRun = putAction("operator", QUEUE + "/startReplay", "{" + period + ",'dryRun':true}");
        TestResponse refused = putAction("operator", QUEUE + "/startReplay", "{" + period + "}");
        putAction("operator", QUEUE + "/startReplay", "{" + period + ",'acceptGap':true}");

        assertThat(dryRun.data().getInt("keptMsgCount")).isEqualTo(10);
        assertThat(dryRun.data().getInt("unrecordedBeforeTime")).isEqualTo(1_700_000_001);
        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.sempDescription()).contains("recorded only from 2023-11-14", "acceptGap");
        assertThat(acceptedActions()).containsOnlyOnce("start queue a/b");
        assertThat(requests())
                .endsWith(ReplayRequest.consumedIn(new ConsumedPeriod(
                        Optional.of(Instant.ofEpochSecond(1_600_000_000)),
                        Optional.of(Instant.ofEpochMilli(1_700_000_000_999L)),
                        true)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'consumedAfter':'-PT0S','fromTime':'-PT0S'} | fromTime",
                "{'consumedAfter':'-PT0S','keepBacklog':false} | keepBacklog",
                "{'discardThroughMsgId':5} | only with keepBacklog=false",
                "{'keepBacklog':false,'discardCheck':'none'} | only with discardThroughMsgId",
                "{'keepBacklog':false,'discardThroughMsgId':5,'discardCheck':'5'} | the value from its dry run",
                "{'consumedAfter':'-PT1M','consumedBefore':'-PT2M'} | consumedBefore",
                "{'consumedAfter':1800000000} | future",
                "{'consumedAfter':''} | consumedAfter",
                "{'consumedAfter':null} | consumedAfter",
                "{'parallel':true} | parallel"
            })
    void rejectsAnAmbiguousConsumedPeriod(String json, String cause) {
        TestResponse answer = putAction("operator", QUEUE + "/startReplay", json);

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.sempDescription()).contains(cause);
    }

    @Test
    void answersWithTheEffectiveStartAndTheSizeOfTheRange() {
        TestResponse answer = putAction("admin", QUEUE + "/startReplay", "{'ratePerSecond':500}");

        assertThat(answer.data().getInt("fromTime")).isEqualTo(1_700_000_000);
        assertThat(answer.data().getInt("firstMsgId")).isEqualTo(4);
        assertThat(answer.data().getInt("lastMsgId")).isEqualTo(23);
        assertThat(answer.data().getInt("loggedMsgCount")).isEqualTo(20);
        assertThat(answer.data().getInt("ratePerSecond")).isEqualTo(500);
        assertThat(answer.data().getBoolean("dryRun")).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "1735689600,                    2025-01-01T00:00:00Z",
        "'1735689600',                  2025-01-01T00:00:00Z",
        "'2026-11-30T10:00:00+01:00',   2026-11-30T09:00:00Z",
        "'-PT20M',                      2023-11-14T21:53:20.123Z"
    })
    void startsFromATime(String json, Instant time) {
        String value = json.matches("\\d+") ? json : "'" + json + "'";

        putAction("admin", QUEUE + "/startReplay", "{'fromTime':" + value + "}");

        assertThat(requests()).containsExactly(ReplayRequest.from(new ReplayStart.FromTime(time)));
    }

    @Test
    void replaysAMessageRangeToATopicEndpointWithARateLimit() {
        ReplicationGroupMsgId last = engine.id(9);

        TestResponse answer = putAction(
                "admin",
                "topicEndpoints/t/startReplay",
                "{'afterMsg':'" + id + "','toMsg':'" + last + "','ratePerSecond':1000000}");

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(acceptedActions()).containsExactly("start topic endpoint t");
        assertThat(requests())
                .containsExactly(
                        new ReplayRequest(new ReplayStart.AfterMessage(id), new ReplayEnd.AtMessage(last), 1_000_000));
    }

    @Test
    void aStartBeforeTheLogsCreationSaysWhatItLacks() {
        String early = "{'fromTime':'-PT1H','dryRun':true";
        String listed = "{'fromTime':1700000000,'dryRun':true,'acceptGap':true}";

        JsonObject accepted = putAction("admin", QUEUE + "/startReplay", early + ",'acceptGap':true}")
                .data();

        assertThat(accepted.getString("summary")).contains("lacks what was published before then");
        assertThat(accepted.getInt("unloggedBeforeTime")).isEqualTo(1_700_000_000);
        assertThat(accepted.getBoolean("hasGap")).isTrue();
        assertThat(putAction("admin", QUEUE + "/startReplay", early + "}").sempDescription())
                .endsWith("acceptGap=true");
        assertThat(putAction("admin", QUEUE + "/startReplay", listed).data().getBoolean("hasGap"))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"5", "'1970-01-01T00:00:05Z'"})
    void anEndIncludesItsWholeSecond(String end) {
        putAction("admin", QUEUE + "/startReplay", "{'fromTime':5,'toTime':" + end + "}");

        assertThat(requests())
                .containsExactly(new ReplayRequest(
                        new ReplayStart.FromTime(Instant.ofEpochSecond(5)),
                        new ReplayEnd.AtTime(Instant.ofEpochMilli(5_999)),
                        0));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'fromtime':5}                             | fromtime: 5; allowed: the attributes acceptGap, afterMsg, consumedAfter",
                "{'start':'beginning'}                      | start: beginning",
                "{'sourceReplayLogName':'l'}                | sourceReplayLogName: l",
                "{'fromTime':5,'afterMsg':'RMID'}           | fromTime and afterMsg: 5 and rmid1:",
                "{'toTime':5,'toMsg':'RMID'}                | toTime and toMsg: ",
                "{'fromTime':'yesterday'}                   | fromTime: 'yesterday'; allowed: whole Unix seconds",
                "{'fromTime':'beginning'}                   | fromTime: 'beginning'",
                "{'fromTime':'RMID'}                        | fromTime: 'rmid1:",
                "{'fromTime':-5}                            | fromTime: '-5'",
                "{'fromTime':5.5}                           | fromTime: '5.5'",
                "{'fromTime':null}                          | fromTime: 'null'",
                "{'fromTime':true}                          | fromTime: 'true'",
                "{'fromTime':1735689600000}                 | fromTime: '1735689600000'",
                "{'fromTime':10,'toTime':9}                 | toTime: 1970-01-01T00:00:09.999Z; allowed: fromTime, 1970-01-01T00:00:10Z",
                "{'afterMsg':'42'}                          | afterMsg: '42'; allowed: a message id such as rmid1:",
                "{'afterMsg':42}                            | afterMsg: '42'",
                "{'afterMsg':null}                          | afterMsg: 'null'",
                "{'toMsg':'rmid1:0'}                        | toMsg: 'rmid1:0'",
                "{'ratePerSecond':-1}                       | ratePerSecond: '-1'; allowed: a whole number, 0–1000000",
                "{'ratePerSecond':1000001}                  | ratePerSecond: '1000001'",
                "{'ratePerSecond':'fast'}                   | ratePerSecond: 'fast'",
                "{'dryRun':'true'}                          | dryRun: 'true'; allowed: true, false",
                "{'dryRun':null}                            | dryRun: 'null'",
                "{'replayLogName':''}                       | replayLogName: ''"
            })
    void invalidBodyIsRejectedAndStartsNoReplay(String body, String description) {
        TestResponse answer = putAction("admin", QUEUE + "/startReplay", body.replace("RMID", id.format()));

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.sempError()).isEqualTo("11 INVALID_PARAMETER");
        assertThat(answer.sempDescription()).contains(description);
        assertThat(acceptedActions()).isEmpty();
        assertThat(requests()).isEmpty();
    }

    @Test
    void reportsAllValidationErrorsTogether() {
        TestResponse answer = putAction("admin", QUEUE + "/startReplay", "{'fromTime':'x','rate':5,'dryRun':1}");

        assertThat(answer.sempDescription())
                .contains("fromTime: 'x'")
                .contains("rate: 5")
                .contains("dryRun: '1'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"startReplay?dryRun=true", "cancelReplay?force=true", "copyMsgFromReplayLog?x=1"})
    void queryParametersAreRejectedWithoutEffect(String action) {
        TestResponse answer = putAction("admin", QUEUE + "/" + action, "{}");

        assertThat(answer.sempError()).isEqualTo("11 INVALID_PARAMETER");
        assertThat(acceptedActions()).isEmpty();
    }

    @Test
    void byDefaultAReplayRemovesNothing() {
        TestResponse answer = putAction("admin", QUEUE + "/startReplay", "{'dryRun':true}");

        assertThat(answer.data().getString("summary"))
                .isEqualTo("The replay would deliver 7 messages and keep 10 messages on the queue.");
    }

    @Test
    void aDiscardIsLimitedToTheIdFromItsDryRun() {
        long through = putAction("admin", QUEUE + "/startReplay", "{'dryRun':true,'keepBacklog':false}")
                .data()
                .getInt("discardThroughMsgId");

        TestResponse fewer = putAction(
                "admin",
                QUEUE + "/startReplay",
                "{'dryRun':true,'keepBacklog':false,'discardThroughMsgId':" + (through - 1) + "}");

        assertThat(fewer.data().getInt("discardedMsgCount")).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDiscardIsRefusedOnceItsCheckIsOutOfDate(boolean dryRun) {
        String range = "{'keepBacklog':false,'toMsg':'" + engine.id(8) + "','dryRun':";
        JsonObject counted =
                putAction("admin", QUEUE + "/startReplay", range + "true}").data();
        String body = range + dryRun + ",'discardThroughMsgId':10,'discardCheck':'" + counted.getString("discardCheck")
                + "'}";

        server.vpn().removeSubscription(EndpointKind.QUEUE, "a/b", TopicFilter.of("wanted"));
        assertThat(putAction("admin", QUEUE + "/startReplay", body).sempDescription())
                .contains("Preview the replay again");

        server.vpn().addSubscription(EndpointKind.QUEUE, "a/b", TopicFilter.of("wanted"));
        assertThat(putAction("admin", QUEUE + "/startReplay", body).status()).isEqualTo(200);
    }

    @Test
    void dryRunReturnsCountsAndStartsNoReplay() {
        TestResponse answer = putAction("admin", QUEUE + "/startReplay", "{'dryRun':true,'keepBacklog':false}");

        assertThat(acceptedActions()).containsExactly("preview queue a/b");
        assertThat(answer.data().getBoolean("dryRun")).isTrue();
        assertThat(answer.data().getInt("loggedMsgCount")).isEqualTo(20);
        assertThat(answer.data().getInt("matchingMsgCount")).isEqualTo(7);
        assertThat(answer.data().getInt("removedMsgCount")).isEqualTo(10);
        assertThat(answer.data().getInt("removedNotLoggedMsgCount")).isEqualTo(3);
        assertThat(answer.data().getString("summary"))
                .isEqualTo(
                        "The replay would deliver 7 messages and remove 10 messages from the queue. Warning: 3 messages"
                                + " now waiting would not be delivered at all. 3 messages not in the log would be lost for good.");
        assertThat(answer.data().getBoolean("topicFilterEnabled")).isFalse();
        assertThat(answer.data().getString("topicFilterRemark")).isEmpty();
    }

    @Test
    void dryRunExplainsTheEffectOfTheTopicFilter() {
        server.as("admin")
                .json("PATCH", "SEMP/v2/config/msgVpns/default/replayLogs/log", "{'topicFilterEnabled':true}");

        TestResponse answer = putAction("admin", QUEUE + "/startReplay", "{'dryRun':true}");

        assertThat(answer.data().getBoolean("topicFilterEnabled")).isTrue();
        assertThat(answer.data().getString("topicFilterRemark")).contains("not replayed");
    }

    @ParameterizedTest
    @CsvSource({
        "REPLAY_DISABLED,                  89 NOT_ALLOWED, 400",
        "REPLAY_START_TIME_NOT_AVAILABLE,  89 NOT_ALLOWED, 400",
        "REPLAY_START_MESSAGE_UNAVAILABLE, 89 NOT_ALLOWED, 400",
        "INVALID_PARAMETER,                11 INVALID_PARAMETER, 400",
        "DATABASE_UNAVAILABLE,             89 NOT_ALLOWED, 503"
    })
    void engineErrorsMapToSempErrorAndHttpStatus(ErrorCode code, String sempError, int status) {
        server.spy().refuse(Replay.class, "start", code);

        TestResponse answer = putAction("admin", QUEUE + "/startReplay", "{}");

        assertThat(answer.status()).isEqualTo(status);
        assertThat(answer.sempError()).isEqualTo(sempError);
    }

    @Test
    void acceptsTheNameOfTheVpnsReplayLog() {
        String message = "{'replicationGroupMsgId':'" + id + "','sourceReplayLogName':'log'}";

        TestResponse copy = putAction("admin", QUEUE + "/copyMsgFromReplayLog", message);
        TestResponse start = putAction("admin", QUEUE + "/startReplay", "{'replayLogName':'log'}");

        assertThat(start.status()).as(start.text()).isEqualTo(200);
        assertThat(copy.status()).as(copy.text()).isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void unknownReplayLogNameIsNotFound(boolean exists) {
        if (!exists) {
            server.vpn().deleteReplayLog("log", -1);
        }
        String message = "{'replicationGroupMsgId':'" + id + "','sourceReplayLogName':'olg'}";

        TestResponse start = putAction("admin", QUEUE + "/startReplay", "{'replayLogName':'olg'}");
        TestResponse copy = putAction("admin", QUEUE + "/copyMsgFromReplayLog", message);

        assertThat(start.sempError()).isEqualTo("6 NOT_FOUND");
        assertThat(copy.sempError()).isEqualTo("6 NOT_FOUND");
        assertThat(start.sempDescription())
                .contains("replay log 'olg' of VPN 'default': does not exist")
                .contains(exists ? "'log'" : "no log");
        assertThat(acceptedActions()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"startReplay", "cancelReplay"})
    void refusesAnEndpointThatDoesNotExist(String action) {
        TestResponse answer = putAction("admin", "queues/none/" + action, "{}");

        assertThat(answer.sempError()).isEqualTo("6 NOT_FOUND");
        assertThat(answer.sempDescription()).contains("queue 'none'");
        assertThat(acceptedActions()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'permission':'consume'}                                | 200",
                "{'permission':'delete'}                                 | 200",
                "{'owner':'client'}                                      | 200",
                "{'permission':'read-only'}                              | 403",
                "{'owner':'somebody'}                                    | 403",
                "{}                                                      | 403",
                "{'permission':'consume','accessType':'non-exclusive'}   | 400",
            })
    void clientMayReplayOnlyAnExclusiveEndpointThatItMayConsume(String settings, int status) {
        server.as("admin").json("PUT", "SEMP/v2/config/msgVpns/default/queues/mine", settings);

        TestResponse answer = putAction("client", "queues/mine/startReplay", "{}");
        TestResponse dryRun = putAction("client", "queues/mine/startReplay", "{'dryRun':true}");
        TestResponse cancel = putAction("client", "queues/mine/cancelReplay", "{}");

        assertThat(answer.status()).as(answer.text()).isEqualTo(status);
        assertThat(dryRun.status()).isEqualTo(status);
        assertThat(cancel.status()).isEqualTo(403);
        assertThat(acceptedActions()).hasSize(status == 200 ? 2 : 0);
    }

    @ParameterizedTest
    @CsvSource({"consume, 200", "no-access, 403"})
    void aClientMayFollowTheReplayThatItMayStart(String permission, int status) {
        server.as("admin")
                .json(
                        "PUT",
                        "SEMP/v2/config/msgVpns/default/queues/mine",
                        "{'accessType':'exclusive','permission':'" + permission + "'}");
        assertThat(putAction("client", "queues/mine/startReplay", "{}").status())
                .isEqualTo(status);

        TestResponse answer = server.as("client").get("SEMP/v2/monitor/msgVpns/default/queues/mine/replayStatus");

        assertThat(answer.status()).isEqualTo(status);
        assertThat(answer.text().contains("\"replayStartCount\":1")).isEqualTo(status == 200);
    }

    @Test
    void operatorMayReplayANonExclusiveEndpoint() {
        server.as("admin").json("PUT", "SEMP/v2/config/msgVpns/default/queues/all", "{'accessType':'non-exclusive'}");

        assertThat(putAction("operator", "queues/all/startReplay", "{}").status())
                .isEqualTo(200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{'forceComplete':true}", "{'forceComplete':false}"})
    void cancelsARunningReplay(String body) {
        server.broker()
                .replay()
                .start(MANAGEMENT, EndpointKind.QUEUE, "a/b", ReplayRequest.from(new ReplayStart.Beginning()));
        TestResponse answer = putAction("operator", QUEUE + "/cancelReplay", body);

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(acceptedActions()).containsExactly("cancel queue a/b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'forceComplete':1}", "{'force':true}"})
    void cancelWithInvalidBodyIsRejected(String body) {
        TestResponse answer = putAction("operator", QUEUE + "/cancelReplay", body);

        assertThat(answer.sempError()).isEqualTo("11 INVALID_PARAMETER");
        assertThat(acceptedActions()).isEmpty();
    }

    @Test
    void cancelWithoutARunningReplayIsNotAllowed() {
        assertThat(putAction("operator", QUEUE + "/cancelReplay", "{}").sempError())
                .isEqualTo("89 NOT_ALLOWED");
    }

    @Test
    void copiesAMessageOfTheLog() {
        TestResponse answer =
                putAction("operator", QUEUE + "/copyMsgFromReplayLog", "{'replicationGroupMsgId':'" + id + "'}");

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(engine.actions())
                .extracting(Call::arguments)
                .containsExactly(List.of(Caller.management("default"), id, EndpointKind.QUEUE, "a/b"));
        assertThat(answer.data().getString("replicationGroupMsgId"))
                .isEqualTo(engine.id(24).format());
        assertThat(server.vpn().messages(EndpointKind.QUEUE, "a/b").message(24)).isPresent();
    }

    @Test
    void timesCopiedFromTheLogListingSelectExactlyThoseMessages() {
        engine.advance(Duration.ofMillis(1_500));
        publish(2, "wanted");
        List<String> times = server.as("monitor")
                .get("SEMP/v2/monitor/msgVpns/default/replayLogs/log/msgs?count=100")
                .column("spooledTime");
        engine.advance(Duration.ofMillis(377)); // the first millisecond of the next second
        publish(1, "wanted");

        TestResponse answer = putAction(
                "admin", QUEUE + "/startReplay", "{'fromTime':" + times.get(0) + ",'toTime':" + times.get(21) + "}");

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(answer.data().getInt("loggedMsgCount")).isEqualTo(22);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{}                                | 228 MISSING_PARAMETER",
                "{'replicationGroupMsgId':'42'}    | 11 INVALID_PARAMETER",
                "{'msgId':42}                      | 11 INVALID_PARAMETER"
            })
    void copiesNothingWithoutAnId(String body, String sempError) {
        TestResponse answer = putAction("operator", QUEUE + "/copyMsgFromReplayLog", body);

        assertThat(answer.sempError()).isEqualTo(sempError);
        assertThat(acceptedActions()).isEmpty();
    }

    private TestResponse putAction(String user, String action, String body) {
        return server.as(user).json("PUT", "SEMP/v2/action/msgVpns/default/" + action, body);
    }
}
