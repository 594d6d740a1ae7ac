package io.reprise.broker.web.live;

import static io.reprise.broker.web.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.SubjectPosition;
import io.reprise.broker.model.message.BodyKind;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.publish.CommitOutcome;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import io.reprise.broker.web.settings.WebSettings;
import jakarta.json.JsonObject;
import java.net.http.WebSocketHandshakeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the WebSocket API at {@code /rest/ws} (see docs/live-http.md). */
@Timeout(60)
class SocketTest {
    @RegisterExtension
    final HttpServer server = new HttpServer();

    private final Subjects subjects = new Subjects(server.engine());

    @Test
    void streamsManySubjectsOverOneConnection() throws Exception {
        String members = subjects.publishSnapshotBehindHead();
        try (SocketClient client = SocketClient.open(server.as("client"), "")) {
            client.send("{'type':'subscribe','id':1,'subject':'/a'}");
            String subscribedA = client.nextText();
            String snapshot = client.nextEvent().toString();
            String liveStatus = client.nextEvent().toString();
            client.send("{'type':'subscribe','subject':'/b/*','history':2,'conflate':100}");
            String subscribedB = client.nextText();
            assertThat(statusOf(client, "/b/*")).isEqualTo("LIVE");
            subjects.publish("/b/x", "u10");
            String update = client.nextEvent().toString();

            assertThat(subscribedA).isEqualTo(json("{'type':'status','id':1,'subject':'/a','status':'SUBSCRIBED'}"));
            assertThat(subscribedB).isEqualTo(json("{'type':'status','subject':'/b/*','status':'SUBSCRIBED'}"));
            assertThat(snapshot)
                    .isEqualTo(json("{'type':'message','subscription':'/a','subject':'/a'," + members + "}"));
            assertThat(liveStatus)
                    .isEqualTo(
                            json("{'type':'status','subscription':'/a','status':'LIVE','position':'" + id(9) + "'}"));
            assertThat(update)
                    .startsWith(json("{'type':'message','subscription':'/b/*','position':'" + id(10)
                            + "','subject':'/b/x','message_type':'UPDATE','content':'u10'"));
            assertThat(subscription(0).request().start()).isEqualTo(new LiveStart.Snapshot());
            assertThat(subscription(1).request().start()).isEqualTo(new LiveStart.History(2));
            assertThat(subscription(1).request().conflation()).isEqualTo(Duration.ofMillis(100));
        }
    }

    @Test
    void recoversAfterAPosition() throws Exception {
        subjects.publish("/b", "1", "2", "3");
        subjects.publish("/a", "4");
        long epoch = subjects.epoch("/b");
        try (SocketClient client = SocketClient.open(server.as("client"), "")) {
            client.send("{'type':'subscribe','subject':'/a','position':'" + id(4) + "'}");
            assertThat(statusOf(client, "/a")).isEqualTo("DATA_SYNC");
            client.send("{'type':'subscribe','subject':'/b','epoch':" + epoch + ",'seq':3}");
            assertThat(statusOf(client, "/b")).isEqualTo("DATA_SYNC");
            assertThat(subscription(0).request().start()).isEqualTo(new LiveStart.AfterMessage(4));
            assertThat(subscription(1).request().start())
                    .isEqualTo(new LiveStart.AfterPosition(new SubjectPosition(epoch, 3)));
        }
    }

    @Test
    void positionWithAnotherMessageIdPrefixCausesAResync() throws Exception {
        String foreign = new ReplicationGroupMsgId(server.vpn().vpn().origin() + 1, 17).format();
        try (SocketClient client = SocketClient.open(server.as("client"), "")) {
            client.send("{'type':'subscribe','subject':'/a','position':'" + foreign + "'}");

            assertThat(statusOf(client, "/a")).isEqualTo("DATA_RESYNC");
            assertThat(subscription(0).request().start()).isEqualTo(new LiveStart.Snapshot());
        }
    }

    private static String statusOf(SocketClient client, String subject) throws InterruptedException {
        JsonObject frame = client.nextEvent();
        assertThat(frame.getString("subscription")).isEqualTo(subject);
        return frame.getString("status");
    }

    @Test
    void repeatedSubscribeToASubjectIsIdempotent() throws Exception {
        try (SocketClient client = SocketClient.open(server.as("client"), "")) {
            client.send("{'type':'subscribe','subject':'/a'}");
            client.send("{'type':'subscribe','subject':'/a'}");

            assertThat(client.next().getString("status")).isEqualTo("SUBSCRIBED");
            assertThat(client.next().getString("status")).isEqualTo("SUBSCRIBED");
            assertThat(subjects.subscriptions()).hasSize(1);
        }
    }

    @Test
    void unsubscribesAndMaySubscribeAgain() throws Exception {
        try (SocketClient client = SocketClient.open(server.as("client"), "")) {
            client.send("{'type':'subscribe','subject':'/a'}");
            client.next();
            client.send("{'type':'unsubscribe','id':'x','subject':'/a'}");

            assertThat(client.nextText())
                    .isEqualTo(json("{'type':'status','id':'x','subject':'/a','status':'UNSUBSCRIBED'}"));
            assertThat(subscription(0).isClosed()).isTrue();
            client.send("{'type':'subscribe','subject':'/a'}");
            client.next();
            assertThat(subjects.subscriptions()).hasSize(2);
        }
    }

    @Test
    void publishesGuaranteedAndDirectMessages() throws Exception {
        try (SocketClient client = SocketClient.open(server.as("client"), "")) {
            client.send("{'type':'publish','id':7,'subject':'/a','content':'142 €'}");
            String stored = client.nextText();
            client.send("{'type':'publish','subject':'/a','content':'Af8=','encoding':'base64','closure':'c',"
                    + "'retained':true,'qos':'standard'}");
            String direct = client.nextText();

            assertThat(stored)
                    .isEqualTo(json("{'type':'status','id':7,'subject':'/a','closure':'" + HttpServer.NOW.toEpochMilli()
                            + "','status':'OK'}"));
            assertThat(direct).isEqualTo(json("{'type':'status','subject':'/a','closure':'c','status':'OK'}"));
            Message first = server.engine().published().get(0);
            assertThat(first.deliveryMode()).isEqualTo(DeliveryMode.PERSISTENT);
            assertThat(first.retained()).isFalse();
            assertThat(first.bodyKind()).isEqualTo(BodyKind.TEXT);
            Message second = server.engine().publishedDirect().get(0);
            assertThat(second.deliveryMode()).isEqualTo(DeliveryMode.DIRECT);
            assertThat(second.retained()).isTrue();
            assertThat(second.body()).containsExactly(1, -1);
        }
    }

    @Test
    void rejectedPublishReportsStatusCodeAndDetail() throws Exception {
        server.engine().failCommits(new CommitOutcome.Rejected(ErrorCode.MESSAGE_TOO_BIG, "queue 'q': no"));
        try (SocketClient client = SocketClient.open(server.as("client"), "")) {
            client.send("{'type':'publish','id':7,'subject':'/a','content':'142','closure':'c'}");

            assertThat(client.nextText())
                    .isEqualTo(json("{'type':'status','id':7,'subject':'/a','closure':'c',"
                                    + "'status':'MESSAGE_SIZE_LIMIT_EXCEEDED','code':'message-too-big',"
                                    + "'detail':'queue *q*: no'}")
                            .replace('*', '\''));
        }
    }

    @ParameterizedTest
    @CsvSource(quoteCharacter = '~', delimiter = '|', textBlock = """
            hello                                                       | parse-error
            []                                                          | parse-error
            {'id':1}                                                    | missing-parameter
            {'type':'ping'}                                             | invalid-parameter
            {'type':'subscribe'}                                        | missing-parameter
            {'type':'subscribe','subject':'' }                          | invalid-topic
            {'type':'subscribe','subject':['/a']}                       | invalid-parameter
            {'type':'subscribe','subject':'/a','since':1}               | invalid-parameter
            {'type':'subscribe','subject':'/a','history':-1}            | invalid-parameter
            {'type':'subscribe','subject':'/a','history':1,'position':'x'} | invalid-parameter
            {'type':'subscribe','subject':'/a','epoch':1}               | missing-parameter
            {'type':'unsubscribe'}                                      | missing-parameter
            {'type':'publish','subject':'/a'}                           | missing-parameter
            {'type':'publish','subject':'/a','content':''}              | invalid-parameter
            {'type':'publish','subject':'/a','content':'x','encoding':'hex'} | invalid-parameter
            {'type':'publish','subject':'/a','content':'!','encoding':'base64'} | invalid-parameter
            {'type':'publish','subject':'#P2P','content':'x'}            | invalid-topic
            """)
    void refusesAFrameAndStaysOpen(String frame, String code) throws Exception {
        try (SocketClient client = SocketClient.open(server.as("client"), "")) {
            client.send(frame);
            JsonObject refusal = client.next();
            client.send("{'type':'subscribe','subject':'/b'}");

            assertThat(refusal.getString("status")).isEqualTo("REFUSED");
            assertThat(refusal.getString("code")).as(refusal.toString()).isEqualTo(code);
            assertThat(client.next().getString("status")).isEqualTo("SUBSCRIBED");
            assertThat(server.engine().published()).isEmpty();
        }
    }

    @Test
    void refusesSubscriptionsAboveTheConnectionsLimit() throws Exception {
        try (SocketClient client = SocketClient.open(server.as("client"), "")) {
            for (int i = 0; i < 100; i++) {
                client.send("{'type':'subscribe','subject':'/s/" + i + "'}");
                assertThat(client.next().getString("status")).isEqualTo("SUBSCRIBED");
            }
            client.send("{'type':'subscribe','subject':'/one/more'}");
            JsonObject refusal = client.next();

            assertThat(refusal.getString("subject")).isEqualTo("/one/more");
            assertThat(refusal.getString("detail")).contains("100 already", "at most 100");
        }
    }

    /** Repeated, because the subscription's end races with the write of the preceding message. */
    @RepeatedTest(30)
    void closesSoThatTheClientRecoversWhenTheBrokerEndsOneSubscription() throws Exception {
        try (SocketClient client = SocketClient.open(server.as("client"), "")) {
            client.send("{'type':'subscribe','subject':'/a'}");
            assertThat(statusOf(client, "/a")).isEqualTo("LIVE");
            client.send("{'type':'subscribe','subject':'/b'}");
            assertThat(statusOf(client, "/b")).isEqualTo("LIVE");
            subjects.publish("/a", "u1");
            subscription(0).end("did not keep up");

            assertThat(client.nextEvent().getString("content")).isEqualTo("u1");
            assertThat(client.closeCode()).isEqualTo(1013);
            await().until(() -> subscription(0).isClosed() && subscription(1).isClosed());
        }
    }

    @Test
    void sendsAKeepAliveAndAPingAtEachInterval() throws Exception {
        try (SocketClient client = SocketClient.open(server.as("client"), "")) {
            client.send("{'type':'subscribe','subject':'/a'}");
            client.next();
            server.triggerKeepAlive();

            assertThat(client.nextReplyOrKeepAlive()).isEqualTo(json("{'type':'status','status':'ALIVE'}"));
            await().until(client::wasPinged);
        }
    }

    @Test
    void unsubscribesWhenTheClientIsGone() throws Exception {
        try (SocketClient client = SocketClient.open(server.as("client"), "")) {
            client.send("{'type':'subscribe','subject':'/a'}");
            client.next();
        }

        await().until(() -> subscription(0).isClosed());
    }

    @Test
    void subscribersOfOneMessageEachGetTheirOwnSubscriptionAndType() throws Exception {
        String[] texts = IntStream.range(0, 200)
                .mapToObj(i -> i + "€".repeat(i % 20 == 7 ? 30_000 : i))
                .toArray(String[]::new);
        try (SocketClient exact = SocketClient.open(server.as("client"), "");
                SocketClient wildcard = SocketClient.open(server.as("client"), "")) {
            Map<String, SocketClient> clients = Map.of("/a", exact, "/*", wildcard);
            for (var client : clients.entrySet()) {
                client.getValue().send("{'type':'subscribe','subject':'" + client.getKey() + "'}");
                assertThat(statusOf(client.getValue(), client.getKey())).isEqualTo("LIVE");
            }
            subjects.publish("/a", texts);

            for (String text : texts) {
                for (var client : clients.entrySet()) {
                    JsonObject frame = client.getValue().nextEvent();
                    assertThat(frame.getString("subscription")).isEqualTo(client.getKey());
                    assertThat(frame.getString("content")).isEqualTo(text);
                }
            }
            subjects.publish("/a", "last");
            assertThat(exact.nextEvent().getString("message_type")).isEqualTo("UPDATE");
            exact.send("{'type':'subscribe','subject':'/a*'}");
            assertThat(exact.nextEvent().getString("message_type")).isEqualTo("SNAPSHOT");
        }
    }

    @Test
    void idleSubscriptionGetsItsPosition() throws Exception {
        try (SocketClient client = SocketClient.open(server.as("client"), "")) {
            client.send("{'type':'subscribe','subject':'/a'}");
            assertThat(statusOf(client, "/a")).isEqualTo("LIVE");
            subjects.publish("/b", "1", "2");
            server.engine().advance(Duration.ofSeconds(15));

            assertThat(client.nextEvent().toString())
                    .isEqualTo(
                            json("{'type':'status','subscription':'/a','status':'ALIVE','position':'" + id(2) + "'}"));
        }
    }

    @Test
    void keepsOrderThroughThousandsOfFrames() throws Exception {
        int count = 3_000;
        try (SocketClient client = SocketClient.open(server.as("client"), "")) {
            client.send("{'type':'subscribe','subject':'/a'}");
            assertThat(statusOf(client, "/a")).isEqualTo("LIVE");

            List<Integer> seqs = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                if (i % 500 == 0) { // in batches that fit the subscriber's buffer
                    subjects.publish("/a", Collections.nCopies(500, "x").toArray(String[]::new));
                }
                seqs.add(client.nextEvent().getInt("seq"));
            }

            assertThat(seqs).isEqualTo(IntStream.rangeClosed(1, count).boxed().toList());
        }
    }

    @Test
    void refusesConnectionsAboveTheLimit() throws Exception {
        server.redeploy(WebSettings.read(Map.of("reprise.web.maxConnections", "2")));
        try (SocketClient first = SocketClient.open(server.as("client"), "");
                SocketClient second = SocketClient.open(server.as("client"), "")) {
            first.send("{'type':'subscribe','subject':'/a'}");
            second.send("{'type':'subscribe','subject':'/a'}");
            first.next();
            second.next();

            assertThat(handshakeStatus("client", "")).isEqualTo(503);
            assertThat(server.as("client").get("rest/subscribe?subject=/a").status())
                    .isEqualTo(503);
        }
    }

    @ParameterizedTest
    @CsvSource({"guest, '', 403", "monitor, '', 403", "client, ?vpn=none, 404", "client, ?subject=/a, 400"})
    void refusesAHandshakeWithItsStatus(String user, String query, int status) {
        assertThat(handshakeStatus(user, query)).isEqualTo(status);
    }

    @Test
    void requestWithoutUpgradeGets426() {
        TestResponse answer = server.as("client").get("rest/ws");

        assertThat(answer.status()).isEqualTo(426);
        assertThat(answer.header("Content-Type")).isEqualTo("application/problem+json");
    }

    @Test
    void usesTheVpnNamedInTheUrl() throws Exception {
        try (SocketClient client = SocketClient.open(server.as("client"), "?vpn=other")) {
            client.send("{'type':'subscribe','subject':'/a'}");
            client.next();

            await().until(() -> server.broker().vpn("other").live().statistics().subscribers() == 1);
            assertThat(subjects.live().statistics().subscribers()).isZero();
        }
    }

    private int handshakeStatus(String user, String query) {
        Throwable refusal = catchThrowable(() -> SocketClient.open(server.as(user), query));
        assertThat(refusal).hasCauseInstanceOf(WebSocketHandshakeException.class);
        WebSocketHandshakeException handshake =
                (WebSocketHandshakeException) Objects.requireNonNull(refusal.getCause());
        return handshake.getResponse().statusCode();
    }

    private Subjects.RecordedSubscription subscription(int index) {
        return subjects.subscriptions().get(index);
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private String id(long msgId) {
        return server.engine().id(msgId).format();
    }
}
