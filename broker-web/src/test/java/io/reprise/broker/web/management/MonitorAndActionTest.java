package io.reprise.broker.web.management;

import static io.reprise.broker.engine.fixture.TestClient.MANAGEMENT;
import static io.reprise.broker.web.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.engine.fixture.TestClient;
import io.reprise.broker.model.delivery.BindRequest;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.management.AlarmCode;
import io.reprise.broker.model.management.EndpointStatistics;
import io.reprise.broker.model.management.MessageView;
import io.reprise.broker.model.management.ReplayLogSettings;
import io.reprise.broker.model.management.VpnStatistics;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.replay.ReplayFailure;
import io.reprise.broker.model.replay.ReplayRequest;
import io.reprise.broker.model.replay.ReplayStart;
import io.reprise.broker.model.replay.ReplayState;
import io.reprise.broker.model.replay.ReplayStatus;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.spi.VpnSpi;
import io.reprise.broker.model.spi.management.Alarms;
import io.reprise.broker.model.topic.TopicFilter;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.model.vpn.Replay;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import jakarta.json.JsonObject;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MonitorAndActionTest {
    private static final String VPN = "msgVpns/default";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    @Test
    void showsEveryVpnStatisticUnderItsFieldName() {
        VpnSpi vpn = server.broker().vpn("default");
        List<TopicFilter> filters = List.of(TopicFilter.ofDirectSubscriber("t"));
        for (int buffer : new int[] {1, 10}) {
            vpn.live()
                    .subscribe(
                            new LiveRequest(filters, new LiveStart.Snapshot(), Duration.ZERO, buffer, 10_000, "c"),
                            () -> {});
        }
        Message message = Message.to(TopicName.of("t")).build();
        server.engine().publish(message, message, message, message);
        await().until(() -> vpn.live().statistics().demotedMsgs() == 4
                && vpn.live().statistics().subscribers() == 2);
        TestResponse answer = server.as("monitor").get("SEMP/v2/monitor/" + VPN);

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.data())
                .containsKeys(componentNames(VpnStatistics.class))
                .containsKey("msgVpnName");
        assertThat(answer.data().getString("state")).isEqualTo("ACTIVE");
        assertThat(answer.data().getInt("subscribers")).isEqualTo(2);
        assertThat(answer.data().getInt("demotedMsgs")).isEqualTo(4);
        assertThat(answer.data().getInt("lastMsgId")).isEqualTo(4);
    }

    @Test
    void showsTheSettingsAndEveryStatisticOfAQueue() {
        createQueue("a/b");
        server.as("client").post("rest/v1/default/QUEUE/a%2Fb", "x");

        TestResponse answer = server.as("monitor").get("SEMP/v2/monitor/" + VPN + "/queues/a%2Fb");

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(answer.data()).containsKeys(componentNames(EndpointStatistics.class));
        assertThat(answer.data().getInt("spooledMsgCount")).isEqualTo(1);
        assertThat(answer.data().getInt("maxBindCount")).isEqualTo(1000);
    }

    @Test
    void showsTheReplayStatusOfAQueue() {
        createQueue("q");
        // Every field gets a different value, so that a swapped field shows.
        server.spy()
                .intercept(
                        Replay.class,
                        "status",
                        call -> new ReplayStatus(
                                ReplayState.PENDING_COMPLETE,
                                31,
                                32,
                                33,
                                34,
                                35,
                                36,
                                37_999,
                                38_000,
                                39_000,
                                ReplayFailure.CANCELLED,
                                40_000,
                                41,
                                42,
                                43,
                                44_000,
                                45,
                                46,
                                0,
                                0,
                                0,
                                47,
                                true,
                                48,
                                "why"));

        JsonObject queue = server.as("monitor")
                .get("SEMP/v2/monitor/" + VPN + "/queues/q?select=replay*,lastReplay*")
                .data();

        assertThat(queue.toString()).isEqualTo(compactJson("""
                {'replayState':'pending-complete','replayStartCount':31,'replaySuccessCount':32,'replayFailureCount':33,
                'replayRefusedCount':34,'replayedTxMsgCount':35,'replayedAckedMsgCount':36,'lastReplayStartTime':37,
                'lastReplayCompleteTime':38,'lastReplayFailureTime':39,'lastReplayFailureReason':'REPLAY_CANCELLED',
                'lastReplayedMsgTxTime':40,'replayCursorMsgId':41,'replayRangeEndMsgId':42,'replayRemainingMsgCount':43,
                'replayEstimatedEndTime':44,'replayHeldBackMsgCount':45,'replaySetAsideMsgCount':46,\
                'replaySkippedMsgCount':0,'replayDeadLetteredMsgCount':0,'replayDiscardedMsgCount':0,\
                'replayDiscardedWaitingMsgCount':47,'replayCaughtUp':true,'replayUnconsumedMsgCount':48,\
                'lastReplayFailureDetail':'why'}"""));
    }

    @Test
    void filtersEndpointsByReplayState() {
        replayUnconsumed("q");

        TestResponse matching =
                server.as("monitor").get("SEMP/v2/monitor/" + VPN + "/queues?where=replayState==pending*");
        TestResponse none = server.as("monitor").get("SEMP/v2/monitor/" + VPN + "/queues?where=replayState==active");

        assertThat(matching.column("queueName")).containsExactly("q");
        assertThat(none.column("queueName")).isEmpty();
    }

    @Test
    void countsTheReplaysOfAVpnByTheirStates() {
        replayUnconsumed("a", "b", "c", "d");
        server.broker().replay().cancel(MANAGEMENT, EndpointKind.QUEUE, "d");
        TestResponse answer = server.as("monitor").get("SEMP/v2/monitor/" + VPN + "?select=msgReplay*");

        assertThat(answer.data().toString()).isEqualTo(compactJson("""
                {'msgReplayInitializingCount':0,'msgReplayActiveCount':0,'msgReplayPendingCompleteCount':3,
                'msgReplayCompleteCount':0,'msgReplayFailedCount':1}"""));
    }

    private static String compactJson(String json) {
        return json.replace('\'', '"').replace("\n", "");
    }

    @Test
    void filtersQueuesByStatistic() {
        createQueue("q");
        for (int i = 0; i < 6; i++) {
            TestClient.of(server.broker()).bind(new BindRequest(EndpointKind.QUEUE, "q", "c" + i));
        }

        TestResponse matching = server.as("operator").get("SEMP/v2/monitor/" + VPN + "/queues?where=bindCount==6");
        TestResponse none = server.as("operator").get("SEMP/v2/monitor/" + VPN + "/queues?where=bindCount==7");

        assertThat(matching.column("queueName")).containsExactly("q");
        assertThat(none.column("queueName")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"config", "monitor"})
    void listsAndReadsTheVpns(String api) {
        TestResponse list = server.as("monitor").get("SEMP/v2/" + api + "/msgVpns?count=1");
        TestResponse secondPage = server.as("monitor").get("SEMP/v2/" + api + "/msgVpns?" + list.nextPage());
        TestResponse missing = server.as("monitor").get("SEMP/v2/" + api + "/msgVpns/none");

        assertThat(list.column("msgVpnName")).containsExactly("default");
        assertThat(secondPage.column("msgVpnName")).containsExactly("other");
        assertThat(missing.status()).isEqualTo(400);
        assertThat(missing.sempError()).isEqualTo("6 NOT_FOUND");
    }

    @Test
    void purgeReturnsTheNumberOfDeletedMessages() {
        createQueue("q");
        server.as("client").post("rest/v1/default/QUEUE/q", "x");

        TestResponse answer = server.as("operator").json("PUT", "SEMP/v2/action/" + VPN + "/queues/q/deleteMsgs", "{}");

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(answer.data().getInt("deletedMsgCount")).isEqualTo(1);
        assertThat(server.vpn().messages(EndpointKind.QUEUE, "q").count()).isZero();
    }

    @Test
    void purgeWithUnknownAttributeOrParameterDeletesNothing() {
        createQueue("q");
        server.as("client").post("rest/v1/default/QUEUE/q", "x");

        TestResponse body =
                server.as("operator").json("PUT", "SEMP/v2/action/" + VPN + "/queues/q/deleteMsgs", "{'olderThan':5}");
        TestResponse parameter =
                server.as("operator").json("PUT", "SEMP/v2/action/" + VPN + "/queues/q/deleteMsgs?all=1", "{}");

        assertThat(body.sempError()).isEqualTo("11 INVALID_PARAMETER");
        assertThat(parameter.sempError()).isEqualTo("11 INVALID_PARAMETER");
        assertThat(server.vpn().messages(EndpointKind.QUEUE, "q").count()).isEqualTo(1);
    }

    @Test
    void copiesAMessageOfAQueue() {
        createQueue("q");
        server.engine().createEndpoint(EndpointKind.QUEUE, "other", ">");
        server.engine()
                .publish(
                        Message.to(TopicName.of("a")).build(),
                        Message.to(TopicName.of("b")).build());
        String id = server.engine().id(2).format();
        String action = "SEMP/v2/action/msgVpns/default/queues/q/copyMsgFromQueue";

        TestResponse answer = server.as("operator")
                .json("PUT", action, "{'sourceQueueName':'other','replicationGroupMsgId':'" + id + "'}");

        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        assertThat(answer.data().getInt("msgId")).isEqualTo(3);
        assertThat(server.vpn().messages(EndpointKind.QUEUE, "q").after(0, 10))
                .extracting(MessageView::topic)
                .containsExactly("b");
        assertThat(server.as("operator")
                        .json("PUT", action, "{'replicationGroupMsgId':'5'}")
                        .sempDescription())
                .contains("sourceQueueName is missing", "replicationGroupMsgId");
    }

    @ParameterizedTest
    @CsvSource({
        "PUT,    action/msgVpns/default/queues/q/pause, pause",
        "GET,    config/msgVpns/default/clients, clients"
    })
    void unsupportedCollectionOrActionIsRejectedAndNamed(String method, String path, String name) {
        TestResponse answer = server.as("admin").json(method, "SEMP/v2/" + path, "{}");

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.sempError()).isEqualTo("14 NOT_SUPPORTED");
        assertThat(answer.sempDescription()).contains(name).contains("not supported in this version");
    }

    @Test
    void listsASingleServerAsTheOwnerOfEveryVpn() {
        TestResponse nodes = server.as("monitor").get("SEMP/v2/monitor/nodes?where=local==true");

        assertThat(nodes.column("nodeName")).containsExactly("test");
        assertThat(nodes.column("state")).containsExactly("standalone");
        assertThat(nodes.column("ownedMsgVpnCount")).containsExactly("2");
        assertThat(server.as("monitor").get("SEMP/v2/monitor/msgVpns").column("ownerNode"))
                .containsExactly("test", "test");
    }

    @Test
    void listsActiveAndClearedAlarms() {
        Alarms alarms =
                new Alarms(); // Use a separate instance: the engine would clear these alarms, because their causes do
        // not exist.
        server.spy()
                .intercept(
                        BrokerSpi.class,
                        "shared",
                        call -> call.arguments().contains(Alarms.class) ? alarms : call.proceed());
        alarms.raise(AlarmCode.MESSAGES_HELD, "default", "queue 'q'", "3 messages", Instant.ofEpochSecond(5));
        alarms.raise(AlarmCode.DATABASE_AWAY, "default", "", "refused", Instant.ofEpochSecond(6));
        alarms.raise(AlarmCode.DATABASE_AWAY, "other", "", "refused", Instant.ofEpochSecond(6));
        alarms.clear(AlarmCode.DATABASE_AWAY, "default", "", Instant.ofEpochSecond(9));

        TestResponse all = server.as("monitor").get("SEMP/v2/monitor/" + VPN + "/alarms");
        TestResponse active = server.as("monitor").get("SEMP/v2/monitor/" + VPN + "/alarms?where=active==true");

        assertThat(all.column("alarmName")).containsExactly("database-away", "messages-held");
        assertThat(all.column("since")).containsExactly("6", "5");
        assertThat(all.column("cleared")).containsExactly("9", "0");
        assertThat(active.column("subject")).containsExactly("queue 'q'");
    }

    @Test
    void refusesAnUnknownActionAndAnUnknownPath() {
        TestResponse action = server.as("admin").json("PUT", "SEMP/v2/action/" + VPN + "/queues/q/explode", "{}");
        TestResponse path = server.as("admin").get("SEMP/v2/config/" + VPN + "/fridges");

        assertThat(action.sempError()).isEqualTo("11 INVALID_PARAMETER");
        assertThat(path.status()).isEqualTo(404);
        assertThat(path.sempError()).isEqualTo("6 NOT_FOUND");
        assertThat(path.sempDescription()).doesNotContain("RESTEASY").contains("no such path");
    }

    private void createQueue(String name) {
        server.engine().createEndpoint(EndpointKind.QUEUE, name);
    }

    private void replayUnconsumed(String... queues) {
        server.vpn()
                .createReplayLog(
                        "log",
                        ReplayLogSettings.DEFAULTS.with(
                                Map.of("maxSpoolUsage", 5, "ingressEnabled", true, "egressEnabled", true)));
        server.engine().publish(Message.to(TopicName.of("t")).build());
        Replay replays = server.broker().replay();
        for (String queue : queues) {
            server.engine().createEndpoint(EndpointKind.QUEUE, queue, "t");
            replays.start(MANAGEMENT, EndpointKind.QUEUE, queue, ReplayRequest.from(new ReplayStart.Beginning()));
            await().until(() ->
                    replays.status(MANAGEMENT, EndpointKind.QUEUE, queue).state() == ReplayState.PENDING_COMPLETE);
        }
    }

    private static String[] componentNames(Class<? extends Record> recordType) {
        return Arrays.stream(recordType.getRecordComponents())
                .map(RecordComponent::getName)
                .toArray(String[]::new);
    }
}
