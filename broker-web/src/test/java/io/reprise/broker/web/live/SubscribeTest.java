package io.reprise.broker.web.live;

import static io.reprise.broker.web.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.live.LiveRequest;
import io.reprise.broker.model.live.LiveStart;
import io.reprise.broker.model.live.LiveSubjects;
import io.reprise.broker.model.message.DeliveryMode;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.ReplicationGroupMsgId;
import io.reprise.broker.model.spi.BrokerSpi;
import io.reprise.broker.model.topic.TopicName;
import io.reprise.broker.web.HttpServer;
import io.reprise.broker.web.TestResponse;
import io.reprise.broker.web.live.EventSource.Event;
import io.reprise.broker.web.settings.WebSettings;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the server-sent events of {@code GET /rest/subscribe} (see docs/live-http.md). */
@Timeout(60)
class SubscribeTest {
    private static final String SUBSCRIBE = "rest/subscribe?subject=/a";

    @RegisterExtension
    final HttpServer server = new HttpServer();

    private final Subjects subjects = new Subjects(server.engine());

    @Test
    void sendsTheSnapshotThenLiveUpdates() throws Exception {
        String members = subjects.publishSnapshotBehindHead();

        try (EventSource events = EventSource.open(server.as("client"), SUBSCRIBE)) {
            Event snapshot = events.next();
            Event statusEvent = events.next();
            subjects.publish("/a", "u10");
            Event update = events.next();

            assertThat(events.response().statusCode()).isEqualTo(200);
            assertThat(events.response().headers().firstValue("Content-Type").orElse(""))
                    .startsWith("text/event-stream");
            assertThat(events.response().headers().firstValue("Cache-Control")).hasValue("no-store");
            assertThat(snapshot.name()).isEqualTo("SNAPSHOT");
            assertThat(snapshot.id()).isEmpty();
            assertThat(snapshot.data()).isEqualTo("{\"subject\":\"/a\"," + members + "}");
            assertThat(statusEvent).isEqualTo(new Event("LIVE", id(9), "{}"));
            assertThat(update.name()).isEqualTo("UPDATE");
            assertThat(update.id()).isEqualTo(id(10));
            assertThat(update.data()).contains("\"content\":\"u10\"");
        }
    }

    @Test
    void subscribesWithTheQueryParameters() throws Exception {
        String path = "rest/subscribe?subject=/a/*&subject=/b/%3E&history=5&conflate=0.25s&vpn=default&token=t";
        try (EventSource events = EventSource.open(server.as("client"), path)) {
            assertThat(events.response().statusCode()).isEqualTo(200);
        }

        assertThat(subscription().request().filters()).hasToString("[/a/*, /b/>]");
        assertThat(subscription().request().start()).isEqualTo(new LiveStart.History(5));
        assertThat(subscription().request().conflation()).isEqualTo(Duration.ofMillis(250));
        assertThat(subscription().request().clientName()).startsWith("client@");
    }

    @ParameterizedTest
    @CsvSource({"true, DATA_SYNC", "false, DATA_RESYNC"})
    void recoversAfterLastEventIdAndReportsTheSyncStatus(boolean complete, String status) throws Exception {
        subjects.publish("/a", "seen", "missed");
        subjects.publish("/b", "unrelated");
        if (!complete) {
            subjects.expireHistory();
        }

        try (EventSource events =
                EventSource.open(server.as("client"), SUBSCRIBE + "&history=3", "Last-Event-ID", id(1))) {
            Event recovered = events.next();
            Event statusEvent = events.next();

            assertThat(recovered.name()).isEqualTo(complete ? "RECOVERED" : "SNAPSHOT");
            assertThat(recovered.id()).isEqualTo(complete ? id(2) : "");
            assertThat(statusEvent).isEqualTo(new Event(status, id(3), "{}"));
        }
        assertThat(subscription().request().start()).isEqualTo(new LiveStart.AfterMessage(1));
    }

    @Test
    void lastEventIdWithAnotherMessageIdPrefixCausesAResync() throws Exception {
        subjects.publish("/b", "1", "2");
        String foreign = new ReplicationGroupMsgId(server.vpn().vpn().origin() + 1, 17).format();

        try (EventSource events = EventSource.open(server.as("client"), SUBSCRIBE, "Last-Event-ID", foreign)) {
            assertThat(events.next()).isEqualTo(new Event("DATA_RESYNC", id(2), "{}"));
        }
        assertThat(subscription().request().start()).isEqualTo(new LiveStart.Snapshot());
    }

    @Test
    void reportsTheNumberOfDiscardedDirectMessages() throws Exception {
        Message direct = Message.to(TopicName.of("/a"))
                .deliveryMode(DeliveryMode.DIRECT)
                .text("x")
                .build();
        server.spy().intercept(LiveSubjects.class, "subscribe", call -> {
            Object subscription = call.proceed();
            for (int i = 0; i < LiveRequest.DEFAULT_BUFFER_MESSAGES + 4; i++) {
                subjects.live().publish(direct);
            }
            subjects.awaitDispatch();
            return subscription;
        });

        try (EventSource events = openLive()) {
            assertThat(events.next().data()).contains("\"discarded_before\":4");
        }
    }

    @Test
    void keepsOrderThroughThousandsOfEventsLargeAndSmall() throws Exception {
        int count = 5_000;
        String[] batch = IntStream.rangeClosed(1, 500) // fits the subscriber's buffer
                .mapToObj(seq -> "x".repeat(seq % 100 == 0 ? 50_000 : 10))
                .toArray(String[]::new);
        try (EventSource events = openLive()) {
            List<String> ids = new ArrayList<>();
            for (int i = 0; i < count; i++) {
                if (i % batch.length == 0) {
                    subjects.publish("/a", batch);
                }
                ids.add(events.next().id());
            }

            assertThat(ids)
                    .isEqualTo(
                            IntStream.rangeClosed(1, count).mapToObj(this::id).toList());
        }
    }

    @Test
    void sendsPendingEventsAndEndsWhenTheBrokerEndsTheSubscription() throws Exception {
        try (EventSource events = openLive()) {
            subjects.publish("/a", "u1");
            subscription().end("the VPN went down");

            assertThat(events.next().name()).isEqualTo("UPDATE");
            assertThat(events.nextOrEnd()).isNull();
        }
        assertThat(subscription().isClosed()).isTrue();
    }

    @Test
    void sendsAKeepAliveAtTheStartAndAtEachInterval() throws Exception {
        try (EventSource events = EventSource.open(server.as("client"), SUBSCRIBE)) {
            events.awaitComment();
            assertThat(events.next().name()).isEqualTo("LIVE");
            server.triggerKeepAlive();
            events.awaitComment();
            subjects.publish("/a", "u1");

            assertThat(events.next().id()).isEqualTo(id(1));
        }
    }

    /** The snapshots are far larger than the sockets' buffers, so the stream waits for its reader. */
    @Test
    void wildcardStreamGetsEverySubjectAlthoughUpdatesOverflowItsBuffer() throws Exception {
        int count = 3_000;
        publishToSubjects(count, "x".repeat(5_000));

        try (Socket socket = openSocket("rest/subscribe?subject=/p/*")) {
            BufferedReader lines =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            assertThat(lines.readLine()).contains("200");
            publishToSubjects(count, "new");

            List<String> names = lines.lines()
                    .filter(line -> line.startsWith("event: "))
                    .limit(2L * count + 1)
                    .toList();
            assertThat(names.subList(0, count)).containsOnly("event: SNAPSHOT");
            assertThat(names.get(count)).isEqualTo("event: LIVE");
            assertThat(names.subList(count + 1, 2 * count + 1)).containsOnly("event: UPDATE");
        }
    }

    private void publishToSubjects(int count, String text) {
        for (int from = 0; from < count; from += 40) {
            server.engine()
                    .publish(IntStream.range(from, from + 40)
                            .mapToObj(i -> Message.to(TopicName.of("/p/" + i))
                                    .text(text)
                                    .retained(true)
                                    .build())
                            .toArray(Message[]::new));
        }
        subjects.awaitDispatch();
    }

    @Test
    void idleStreamGetsItsPositionWithAComment() throws Exception {
        try (EventSource events = openLive()) {
            subjects.publish("/b", "1", "2");
            server.engine().advance(Duration.ofSeconds(15));

            assertThat(List.of(events.nextLine(), events.nextLine(), events.nextLine()))
                    .containsExactly(":", "id: " + id(2), "");
        }
    }

    @Test
    void streamThatFallsBehindTheHistoryGetsAllSnapshotsAndContinues() throws Exception {
        subjects.publish("/unchanged", "old");
        server.spy().intercept(LiveSubjects.class, "subscribe", call -> {
            Object subscription = call.proceed();
            subjects.publish(
                    "/a", IntStream.rangeClosed(1, 2_500).mapToObj(i -> "u" + i).toArray(String[]::new));
            return subscription;
        });

        try (EventSource events = EventSource.open(server.as("client"), "rest/subscribe?subject=/*")) {
            assertThat(List.of(events.next().name(), events.next().name())).containsExactly("SNAPSHOT", "LIVE");
            for (int i = 0; i < LiveRequest.DEFAULT_BUFFER_MESSAGES; i++) {
                assertThat(events.next().id()).isEqualTo(id(2 + i));
            }
            assertThat(events.next().data()).contains("SNAPSHOT", "u2500");
            assertThat(events.next().data()).contains("SNAPSHOT", "/unchanged");
            assertThat(events.next()).isEqualTo(new Event("DATA_RESYNC", id(2_501), "{}"));
            subjects.publish("/a", "live");
            assertThat(events.next().data()).contains("UPDATE", "live");
        }
    }

    @Test
    void unsubscribesWhenTheClientIsGone() throws Exception {
        EventSource.open(server.as("client"), SUBSCRIBE).close();
        Subjects.RecordedSubscription subscription = subscription();

        await().until(() -> {
            subjects.publish("/a", "u1");
            return subscription.isClosed();
        });
    }

    @Test
    void endsWhenTheApplicationStops() throws Exception {
        try (EventSource events = openLive()) {
            server.undeploy();

            assertThat(events.nextOrEnd()).isNull();
        }
        assertThat(subscription().isClosed()).isTrue();
    }

    @Test
    void stalledClientIsBackPressuredWithoutAffectingOthers() throws Exception {
        try (EventSource other = openLive();
                Socket stalled = openSocket("rest/subscribe?subject=/large")) {
            await().until(() -> subjects.subscriptions().size() == 2);
            Subjects.RecordedSubscription stalledSubscription =
                    subjects.subscriptions().get(1);

            for (int seq = 1; seq <= 200; seq++) {
                subjects.publish("/large", "x".repeat(100_000));
                if (seq % 10 == 0) { // a stream that ignored back pressure would keep up
                    server.awaitIdle();
                    subjects.publish("/a", "u" + seq);
                    assertThat(other.next().data()).contains("\"u" + seq + "\"");
                }
            }

            assertThat(server.vpn()
                            .client(stalledSubscription.request().clientName())
                            .liveMsgs())
                    .isLessThan(100);
            BufferedReader lines =
                    new BufferedReader(new InputStreamReader(stalled.getInputStream(), StandardCharsets.UTF_8));
            assertThat(lines.lines().filter("event: UPDATE"::equals).limit(200).count())
                    .isEqualTo(200);
            assertThat(stalledSubscription.isClosed()).isFalse();
        }
    }

    /**
     * Opens a stream without reading it. The socket buffers are small compared with the data that the test publishes.
     */
    private Socket openSocket(String path) throws Exception {
        URI root = server.as("admin").root();
        Socket socket = new Socket();
        socket.setReceiveBufferSize(4_096);
        socket.connect(new java.net.InetSocketAddress(root.getHost(), root.getPort()));
        OutputStream out = socket.getOutputStream();
        out.write(("GET " + root.getPath() + path + " HTTP/1.1\r\nHost: x\r\nAuthorization: "
                        + server.as("admin").authorization() + "\r\n\r\n")
                .getBytes(StandardCharsets.UTF_8));
        out.flush();
        return socket;
    }

    @Test
    void refusesConnectionsAboveTheLimitUntilOthersClose() throws Exception {
        server.redeploy(WebSettings.read(Map.of("reprise.web.maxConnections", "5")));
        List<EventSource> open = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            open.add(EventSource.open(server.as("client"), SUBSCRIBE));
        }

        TestResponse refused = server.as("client").get(SUBSCRIBE);

        assertThat(refused.status()).isEqualTo(503);
        assertThat(refused.header("Content-Type")).isEqualTo("application/problem+json");
        assertThat(refused.header("Retry-After")).isEqualTo("1");
        assertThat(refused.json().getString("code")).isEqualTo("too-many-connections");
        assertThat(refused.json().getString("detail")).contains("5 (reprise.web.maxConnections)");
        for (EventSource events : open) {
            events.close();
        }
        subjects.subscriptions().forEach(subscription -> subscription.end("test"));
        await().until(() -> subjects.subscriptions().stream().allMatch(Subjects.RecordedSubscription::isClosed));
        try (EventSource events = EventSource.open(server.as("client"), SUBSCRIBE)) {
            assertThat(events.response().statusCode()).isEqualTo(200);
        }
    }

    @Test
    void unavailableVpnGives503WithoutUsingAConnectionSlot() throws Exception {
        server.redeploy(WebSettings.read(Map.of("reprise.web.maxConnections", "5")));
        server.spy().refuse(LiveSubjects.class, "subscribe", ErrorCode.VPN_DOWN);

        for (int i = 0; i < 6; i++) {
            TestResponse answer = server.as("client").get(SUBSCRIBE);
            assertThat(answer.status()).isEqualTo(503);
            assertThat(answer.json().getString("code")).isEqualTo("vpn-down");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            rest/subscribe                             | 400 missing-parameter
            rest/subscribe?subject=%23P2P              | 400 invalid-topic
            rest/subscribe?subject=/a&subject=%23P2P   | 400 invalid-topic
            rest/subscribe?subject=/a&history=-1       | 400 invalid-parameter
            rest/subscribe?subject=/a&history=1&history=2 | 400 invalid-parameter
            rest/subscribe?subject=/a&conflate=1.5     | 400 invalid-parameter
            rest/subscribe?subject=/a&conflate=2h      | 400 invalid-parameter
        rest/subscribe?subject=/a&conflate=3600001 | 400 invalid-parameter
            rest/subscribe?subject=/a&epoch=1          | 400 invalid-parameter
            rest/subscribe?subject=/a&mirror=maybe     | 400 invalid-parameter
            rest/subscribe?subject=/a&mirror=true&history=1 | 400 invalid-parameter
            rest/subscribe?subject=/a&vpn=none         | 404 not-found
            """)
    void invalidRequestIsRejectedWithAProblemDocument(String path, String problem) {
        TestResponse answer = server.as("client").get(path);

        assertThat(answer.status() + " " + answer.json().getString("code"))
                .as(answer.text())
                .isEqualTo(problem);
        assertThat(answer.header("Content-Type")).isEqualTo("application/problem+json");
        assertThat(subjects.subscriptions()).isEmpty();
    }

    @Test
    void tooManySubjectsAreRejectedWithTheCountAndLimit() throws Exception {
        String maxSubjectsQuery =
                IntStream.range(0, 100).mapToObj(i -> "subject=/s/" + i).collect(Collectors.joining("&"));

        TestResponse refused = server.as("client").get("rest/subscribe?" + maxSubjectsQuery + "&subject=/one/more");

        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.json().getString("detail")).contains("101 times", "1–100");
        try (EventSource events = EventSource.open(server.as("client"), "rest/subscribe?" + maxSubjectsQuery)) {
            assertThat(events.response().statusCode()).isEqualTo(200);
        }
    }

    @Test
    void clientsAreAskedToRetryUntilTheDefinitionsFileIsApplied() {
        server.spy().refuse(BrokerSpi.class, "requireDefinitions", ErrorCode.VPN_STARTING);
        var client = server.as("client");

        assertThat(client.get("rest/consume?subject=/a").status()).isEqualTo(503);
        assertThat(client.post("rest/produce?subject=/a", "1").status()).isEqualTo(503);
        assertThat(client.post("rest/v1/default/TOPIC/a", "1").status()).isEqualTo(503);
        assertThat(client.get(SUBSCRIBE, "Accept", "text/event-stream").text())
                .isEqualTo(": vpn-starting\nretry: 1000\n");
    }

    @Test
    void refusesAMalformedLastEventId() {
        TestResponse answer = server.as("client").get(SUBSCRIBE, "Last-Event-ID", "17");

        assertThat(answer.status()).isEqualTo(400);
        assertThat(answer.json().getString("detail")).contains("'17'");
    }

    @Test
    void requiresGetAndTheClientOrAdminRole() throws Exception {
        try (EventSource events = EventSource.open(server.as("admin"), SUBSCRIBE)) {
            assertThat(events.response().statusCode()).isEqualTo(200);
        }
        assertThat(server.as("monitor").get(SUBSCRIBE).status()).isEqualTo(403);
        assertThat(server.as("guest").get(SUBSCRIBE).json().getString("code")).isEqualTo("access-denied");
        assertThat(server.as("client").post(SUBSCRIBE, "x").status()).isEqualTo(405);
    }

    @Test
    void asksAReconnectingClientToRetryWhileTheVpnIsUnavailable() {
        String last = id(1);
        TestResponse missing = server.as("client").get(SUBSCRIBE + "&vpn=none", "Last-Event-ID", last);
        server.broker().close(Duration.ZERO);

        TestResponse answer = server.as("client").get(SUBSCRIBE, "Last-Event-ID", last);

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.header("Content-Type")).startsWith("text/event-stream");
        assertThat(answer.text()).isEqualTo(": vpn-down\nretry: 1000\n");
        assertThat(server.as("client")
                        .get(SUBSCRIBE, "Accept", "text/event-stream")
                        .text())
                .isEqualTo(answer.text());
        assertThat(missing.status()).isEqualTo(404);
    }

    private Subjects.RecordedSubscription subscription() {
        return subjects.subscriptions().get(0);
    }

    /** Subscribes to a topic without a retained message, and waits for the status that precedes new messages. */
    private EventSource openLive() throws Exception {
        EventSource events = EventSource.open(server.as("client"), SUBSCRIBE);
        assertThat(events.next().name()).isEqualTo("LIVE");
        return events;
    }

    private String id(long msgId) {
        return server.engine().id(msgId).format();
    }
}
