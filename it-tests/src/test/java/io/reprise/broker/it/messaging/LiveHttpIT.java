package io.reprise.broker.it.messaging;

import static io.reprise.broker.it.fixture.Api.as;
import static io.reprise.broker.it.fixture.Api.createQueue;
import static io.reprise.broker.it.fixture.Api.depth;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.fixture.ManagementSuite;
import io.reprise.broker.it.suite.LiveStream;
import io.reprise.broker.it.suite.LiveStream.Event;
import jakarta.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.WebSocketHandshakeException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the HTTP API for subjects (topics) against a running broker: snapshots (last retained messages), history
 * (recent messages), streams, and recovery of missed messages. Each test uses its own subject.
 */
@RunAsClient
@Timeout(120)
class LiveHttpIT extends ManagementSuite {

    @Test
    void keepsTheNewestRetainedMessageAsTheSnapshot() {
        List<String> snapshotsAfterEach = new ArrayList<>();
        for (String published : List.of("140 false", "150 false", "141 true", "144 false", "142 true")) {
            String[] parts = published.split(" ");
            produce("/it/table", parts[0], "retained=" + parts[1]);
            snapshotsAfterEach.add(consume("/it/table", "").toString());
        }

        assertThat(snapshotsAfterEach)
                .containsExactly("[]", "[]", "[SNAPSHOT 141]", "[SNAPSHOT 141]", "[SNAPSHOT 142]");
    }

    @Test
    void snapshotCarriesItsOwnSeqAndTheSubjectsLatestSeq() {
        produce("/it/head", "1", "retained=true&closure=c");
        produce("/it/head", "2", "retained=false");

        JsonObject snapshot = as("client")
                .get("rest/consume?subject=/it/head")
                .json()
                .getJsonArray("messages")
                .getJsonObject(0);

        assertThat(snapshot.getString("closure")).isEqualTo("c");
        assertThat(snapshot.getBoolean("retained")).isTrue();
        assertThat(snapshot.getInt("seq")).isEqualTo(1);
        assertThat(snapshot.getInt("head_seq")).isEqualTo(2);
        assertThat(snapshot.getString("qos")).isEqualTo("GUARANTEED");
    }

    @Test
    void streamSendsSnapshotsThenLiveUpdates() throws Exception {
        produce("/it/live/a", "141", "");
        produce("/it/live/b", "7", "");

        try (LiveStream events = stream("subject=/it/live/*")) {
            List<String> snapshots = events.next(2);
            Event liveEvent = events.next();
            produce("/it/live/a", "142", "");
            produce("/it/elsewhere", "no", "");
            produce("/it/live/b", "8", "retained=false");

            assertThat(snapshots).containsExactlyInAnyOrder("SNAPSHOT 141", "SNAPSHOT 7");
            assertThat(liveEvent.name()).isEqualTo("LIVE");
            assertThat(liveEvent.id()).startsWith("rmid1:");
            Event first = events.next();
            assertThat(first.json().getString("subject")).isEqualTo("/it/live/a");
            assertThat(first.json().getInt("seq")).isEqualTo(2);
            assertThat(first.id()).startsWith("rmid1:").isGreaterThan(liveEvent.id());
            assertThat(List.of(first.toString(), events.next().toString())).containsExactly("UPDATE 142", "UPDATE 8");
        }
    }

    @Test
    void historyRequestReturnsNewestMessages() throws Exception {
        for (int i = 1; i <= 5; i++) {
            produce("/it/history", String.valueOf(i), "retained=false");
        }

        assertThat(consume("/it/history", "&history=3"))
                .containsExactly("HISTORICAL 3", "HISTORICAL 4", "HISTORICAL 5");
        assertThat(consume("/it/history", "&history=100")).hasSize(5);
        assertThat(consume("/it/history", "&history=0")).isEmpty();
        try (LiveStream events = stream("subject=/it/history&history=2")) {
            assertThat(events.next(3)).containsExactly("HISTORICAL 4", "HISTORICAL 5", "LIVE");
            produce("/it/history", "6", "retained=false");
            assertThat(events.next(1)).containsExactly("UPDATE 6");
        }
    }

    @Test
    void reconnectWithLastEventIdRecoversMissedMessages() throws Exception {
        String lastEventId;
        try (LiveStream events = stream("subject=/it/missed/*")) {
            events.next();
            produce("/it/missed/a", "1", "");
            lastEventId = events.next().id();
        }
        produce("/it/missed/a", "2", "");
        produce("/it/missed/b", "3", "");
        produce("/it/missed/a", "4", "");

        try (LiveStream events = stream("subject=/it/missed/*", "Last-Event-ID", lastEventId)) {
            assertThat(events.next(4)).containsExactly("RECOVERED 2", "RECOVERED 3", "RECOVERED 4", "DATA_SYNC");
            produce("/it/missed/b", "5", "");
            Event live = events.next();
            assertThat(live).hasToString("UPDATE 5");
            lastEventId = live.id();
        }
        try (LiveStream events = stream("subject=/it/missed/*", "Last-Event-ID", lastEventId)) {
            assertThat(events.next(1)).containsExactly("DATA_SYNC");
        }
    }

    /** The subscriber empties its table when snapshots begin. */
    @Test
    void reconnectionAfterADirectPriceKeepsTheTableAndRepeatsNothing() throws Exception {
        Map<String, String> table = new HashMap<>();
        IntStream.range(0, 100).forEach(i -> produce("/it/board/" + i, "1", ""));
        String lastEventId;
        try (LiveStream events = stream("subject=/it/board/*")) {
            readStart(events, table);
            produce("/it/board/7", "2", "qos=standard");
            lastEventId = events.next().id();
            table.put("/it/board/7", "2");
        }
        produce("/it/board/8", "3", "");

        try (LiveStream events = stream("subject=/it/board/*", "Last-Event-ID", lastEventId)) {
            List<String> start = readStart(events, table);

            assertThat(table).hasSize(100).containsEntry("/it/board/7", "2").containsEntry("/it/board/8", "3");
            assertThat(start).containsExactly("RECOVERED 3", "DATA_SYNC");
        }
    }

    private static List<String> readStart(LiveStream events, Map<String, String> table) throws InterruptedException {
        List<String> start = new ArrayList<>();
        Event event = events.next();
        for (; event.json().containsKey("subject"); event = events.next()) {
            if (event.name().equals("SNAPSHOT") && start.stream().noneMatch(seen -> seen.startsWith("SNAPSHOT"))) {
                table.clear();
            }
            table.put(event.json().getString("subject"), event.json().getString("content"));
            start.add(event.toString());
        }
        start.add(event.name());
        return start;
    }

    @Test
    void positionWithAnotherMessageIdPrefixGetsSnapshotsAndResync() throws Exception {
        produce("/it/foreign", "1", "");

        try (LiveStream events =
                stream("subject=/it/foreign", "Last-Event-ID", "rmid1:00000-00000000000-00000000-00000001")) {
            assertThat(events.next(2)).containsExactly("SNAPSHOT 1", "DATA_RESYNC");
        }
    }

    @Test
    void consumeWithEpochAndSeqRecoversLaterMessagesOrResyncs() {
        produce("/it/place", "1", "");
        JsonObject first = as("client")
                .get("rest/consume?subject=/it/place")
                .json()
                .getJsonArray("messages")
                .getJsonObject(0);
        long epoch = first.getJsonNumber("epoch").longValue();
        produce("/it/place", "2", "");
        produce("/it/place", "3", "retained=false");

        ApiResponse missed = as("client").get("rest/consume?subject=/it/place&epoch=" + epoch + "&seq=1");
        ApiResponse upToDate = as("client").get("rest/consume?subject=/it/place&epoch=" + epoch + "&seq=3");
        ApiResponse otherEpoch = as("client").get("rest/consume?subject=/it/place&epoch=" + (epoch + 1) + "&seq=1");

        assertThat(contents(missed)).containsExactly("RECOVERED 2", "RECOVERED 3");
        assertThat(missed.json().getString("status")).isEqualTo("DATA_SYNC");
        assertThat(contents(upToDate)).isEmpty();
        assertThat(upToDate.json().getString("status")).isEqualTo("DATA_SYNC");
        assertThat(contents(otherEpoch)).containsExactly("SNAPSHOT 2");
        assertThat(otherEpoch.json().getString("status")).isEqualTo("DATA_RESYNC");
    }

    @Test
    void deletesASnapshot() {
        produce("/it/deleted", "1", "");

        ApiResponse first = as("client").delete("rest/snapshot?subject=/it/deleted");
        ApiResponse repeated = as("client").delete("rest/snapshot?subject=/it/deleted");

        assertThat(first.text()).isEqualTo("{\"subject\":\"/it/deleted\",\"deleted\":true}");
        assertThat(repeated.json().getBoolean("deleted")).isFalse();
        assertThat(consume("/it/deleted", "")).isEmpty();
    }

    @Test
    void publishesAndSubscribesOverOneWebSocket() throws Exception {
        produce("/it/ws/a", "1", "");
        try (LiveSocket socket = LiveSocket.as("client")) {
            socket.send("{'type':'subscribe','subject':'/it/ws/*'}");
            List<String> initialFrames = List.of(socket.next(), socket.next(), socket.next());
            socket.send("{'type':'subscribe','subject':'/it/ws-other'}");
            List<String> second = List.of(socket.next(), socket.next());
            socket.send("{'type':'publish','subject':'/it/ws/b','content':'2'}");
            List<String> published = List.of(socket.next(), socket.next());
            socket.send("{'type':'unsubscribe','subject':'/it/ws/*'}");
            String unsubscribed = socket.next();
            produce("/it/ws/a", "3", "");
            produce("/it/ws-other", "4", "");

            assertThat(initialFrames)
                    .containsExactlyInAnyOrder(
                            "SUBSCRIBED /it/ws/*", "SNAPSHOT 1 of /it/ws/a for /it/ws/*", "LIVE /it/ws/*");
            assertThat(second).containsExactlyInAnyOrder("SUBSCRIBED /it/ws-other", "LIVE /it/ws-other");
            assertThat(published).containsExactlyInAnyOrder("OK /it/ws/b", "UPDATE 2 of /it/ws/b for /it/ws/*");
            assertThat(unsubscribed).isEqualTo("UNSUBSCRIBED /it/ws/*");
            assertThat(socket.next()).isEqualTo("UPDATE 4 of /it/ws-other for /it/ws-other");
        }
    }

    @Test
    void directMessageReachesLiveSubscribersAndIsPromotedToQueue() throws Exception {
        createQueue("it-direct");
        Api.subscribe("it-direct", "/it/direct");
        try (LiveStream events = stream("subject=/it/direct")) {
            events.next();
            produce("/it/direct", "1", "qos=standard");
            ApiResponse sent = as("client")
                    .post(
                            "rest/v1/default/TOPIC//it/direct",
                            "2",
                            "Content-Type",
                            "text/plain",
                            "Solace-Delivery-Mode",
                            "Direct");
            Event first = events.next();
            Event second = events.next();

            assertThat(sent.text()).isEqualTo("{\"direct\":true}");
            assertThat(first.toString() + first.json().getString("qos")).isEqualTo("UPDATE 1STANDARD");
            assertThat(second).hasToString("UPDATE 2");
            assertThat(consume("/it/direct", "")).containsExactly("SNAPSHOT 1");
            await().until(() -> depth("it-direct") == 2);
        }
    }

    @Test
    void guaranteedTopicMessageReachesLiveSubscribers() throws Exception {
        try (LiveStream events = stream("subject=/it/demoted/%3E")) {
            events.next();
            as("client").post("rest/v1/default/TOPIC//it/demoted/x", "1", "Content-Type", "text/plain");

            Event update = events.next();

            assertThat(update).hasToString("UPDATE 1");
            assertThat(update.json().getString("qos")).isEqualTo("GUARANTEED");
            assertThat(update.json().getInt("seq")).isEqualTo(1);
        }
    }

    @Test
    void binaryContentIsReturnedInBase64() {
        as("client")
                .call(
                        "POST",
                        "rest/produce?subject=/it/bytes",
                        BodyPublishers.ofByteArray(new byte[] {1, -1}),
                        "Content-Type",
                        "application/octet-stream");

        assertThat(as("client").get("rest/consume?subject=/it/bytes").text())
                .contains("\"content\":\"Af8=\",\"encoding\":\"base64\"");
    }

    @Test
    @Tag("slow")
    void stalledSubscriberCatchesUpWithoutAffectingOthers() throws Exception {
        int count = 450;
        String padding = "x".repeat(20_000);
        int endedBefore = statistic("slowSubscribersEnded");
        List<LiveStream> readers = new ArrayList<>();
        Socket stalled = subscribeAndNeverRead("/it/stalled");
        try (stalled) {
            for (int i = 0; i < Campaign.readers(); i++) {
                readers.add(stream("subject=/it/stalled"));
            }
            for (int i = 0; i < count; i++) {
                produce("/it/stalled", padding, "retained=false");
            }

            for (LiveStream reader : readers) {
                assertThat(seqs(reader, count))
                        .isEqualTo(IntStream.rangeClosed(1, count).boxed().toList());
                assertThat(reader.isEnded()).isFalse();
            }
            BufferedReader lines =
                    new BufferedReader(new InputStreamReader(stalled.getInputStream(), StandardCharsets.UTF_8));
            assertThat(lines.lines()
                            .filter("event: UPDATE"::equals)
                            .limit(count)
                            .count())
                    .isEqualTo(count);
            assertThat(statistic("slowSubscribersEnded")).isEqualTo(endedBefore);
        } finally {
            readers.forEach(LiveStream::close);
        }
    }

    private static List<Integer> seqs(LiveStream reader, int count) throws InterruptedException {
        List<Integer> seqs = new ArrayList<>();
        reader.next();
        while (seqs.size() < count) {
            seqs.add(reader.next().json().getInt("seq"));
        }
        return seqs;
    }

    private static int statistic(String name) {
        return as("monitor").get("SEMP/v2/monitor/msgVpns/default").data().getInt(name);
    }

    private static Socket subscribeAndNeverRead(String subject) throws IOException {
        URI root = Api.root();
        Socket socket = new Socket();
        socket.setReceiveBufferSize(4_096);
        socket.connect(new InetSocketAddress(root.getHost(), root.getPort()));
        OutputStream out = socket.getOutputStream();
        out.write(("GET " + root.getPath() + "rest/subscribe?subject=" + subject + " HTTP/1.1\r\nHost: "
                        + root.getAuthority() + "\r\nAuthorization: "
                        + as("client").authorization() + "\r\n\r\n")
                .getBytes(StandardCharsets.UTF_8));
        out.flush();
        return socket;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            POST   | rest/produce?subject=%23P2P                   | client  | 400 invalid-topic
            POST   | rest/produce?subject=/it/x&ttl=1              | client  | 400 invalid-parameter
            POST   | rest/produce?subject=/it/x&vpn=none           | client  | 404 not-found
            POST   | rest/produce?subject=/it/x                    | monitor | 403 access-denied
            GET    | rest/consume?subject=/it/x&history=-1         | client  | 400 invalid-parameter
            GET    | rest/consume?subject=/it/x&history=x          | client  | 400 invalid-parameter
            GET    | rest/consume?subject=/it/x&epoch=1            | client  | 400 missing-parameter
            GET    | rest/consume?subject=/it/x                    | monitor | 403 access-denied
            GET    | rest/subscribe?subject=%23P2P                 | client  | 400 invalid-topic
            GET    | rest/subscribe?subject=/it/x&conflate=-1      | client  | 400 invalid-parameter
            GET    | rest/subscribe?subject=/it/x                  | monitor | 403 access-denied
            GET    | rest/subscribe                                | client  | 400 missing-parameter
            DELETE | rest/snapshot?subject=%23P2P                  | client  | 400 invalid-topic
            DELETE | rest/snapshot?subject=/it/x                   | monitor | 403 access-denied
            GET    | rest/ws                                       | client  | 426 invalid-parameter
            GET    | rest/ws                                       | monitor | 403 access-denied
            """)
    void invalidOrUnauthorizedRequestGetsExpectedError(String method, String path, String user, String problem) {
        ApiResponse response = as(user).call(method, path, BodyPublishers.ofString("x"));

        assertThat(response.status() + " " + response.json().getString("code"))
                .as(response.text())
                .isEqualTo(problem);
    }

    @Test
    void refusesEmptyAndOversizeContentAndTooManySubjects() {
        String tooManySubjects = IntStream.rangeClosed(0, 100)
                .mapToObj(i -> "subject=/it/s/" + i)
                .collect(Collectors.joining("&"));

        ApiResponse empty = as("client").post("rest/produce?subject=/it/none", "");
        ApiResponse large = as("client")
                .call(
                        "POST",
                        "rest/produce?subject=/it/none",
                        BodyPublishers.ofByteArray(new byte[30_000_001]),
                        "Content-Type",
                        "image/png");
        ApiResponse many = as("client").get("rest/subscribe?" + tooManySubjects);

        assertThat(empty.status()).isEqualTo(400);
        assertThat(large.status() + large.json().getString("status")).isEqualTo("413MESSAGE_SIZE_LIMIT_EXCEEDED");
        assertThat(many.status()).isEqualTo(400);
        assertThat(many.text()).contains("101 times");
        assertThat(consume("/it/none", "")).isEmpty();
    }

    @Test
    void webSocketHandshakeWithoutClientRoleIsRejected() {
        Throwable rejection = catchThrowable(() -> LiveSocket.as("monitor"));

        assertThat(rejection).hasCauseInstanceOf(WebSocketHandshakeException.class);
    }

    private static LiveStream stream(String query, String... headers) {
        URI address = URI.create(Api.root() + "rest/subscribe?" + query);
        return LiveStream.open(address, as("client").authorization(), headers);
    }

    private static void produce(String subject, String content, String parameters) {
        ApiResponse response = as("client")
                .post("rest/produce?subject=" + subject + "" + (parameters.isEmpty() ? "" : "&" + parameters), content);
        if (response.status() != 200 || !response.json().getString("status").equals("OK")) {
            throw new IllegalStateException(response.status() + " " + response.text());
        }
    }

    /** Returns the type and content of each message, for example {@code SNAPSHOT 142}. */
    private static List<String> consume(String subject, String parameters) {
        return contents(as("client").get("rest/consume?subject=" + subject + parameters));
    }

    private static List<String> contents(ApiResponse response) {
        return response.json().getJsonArray("messages").getValuesAs(JsonObject.class).stream()
                .map(message -> message.getString("message_type") + " " + message.getString("content"))
                .toList();
    }
}
