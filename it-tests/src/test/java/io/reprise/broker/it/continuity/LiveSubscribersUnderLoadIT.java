package io.reprise.broker.it.continuity;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.continuity.SubscriberConnection.SubscriberEvent;
import io.reprise.broker.it.suite.SharedBroker;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.model.management.VpnSettings;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.StringReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.shrinkwrap.api.ShrinkWrap;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that subscribers switch cleanly from retained (snapshot) or missed messages to new ones under load. Each of eight subjects (topics)
 * has a publisher that sends guaranteed messages, direct ones or a random mix at full speed. 200 subscribers connect, disconnect and
 * reconnect at random, with server-sent events or WebSockets. {@link StreamCheck} verifies every stream.
 */
@ArquillianTest
@RunAsClient
@ServerSetup(SharedBroker.class)
@Tag("slow")
class LiveSubscribersUnderLoadIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final int SUBSCRIBERS = 200;
    private static final int SOCKETS = 60;
    private static final List<String> SUBJECTS =
            List.of("/seam/g0", "/seam/g1", "/seam/g2", "/seam/g3", "/seam/d0", "/seam/d1", "/seam/m0", "/seam/m1");
    private static final List<String> LIVE_STATUSES = List.of("LIVE", "DATA_SYNC", "DATA_RESYNC");

    private static URI root;
    private static String authorization;

    private final HttpClient http = HttpClient.newHttpClient();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicBoolean publishingDone = new AtomicBoolean();
    private final CompletableFuture<Map<String, Long>> lastSeqs = new CompletableFuture<>();

    /** Arquillian runs the server setup only for a class with a deployment. */
    @Deployment(testable = false)
    static WebArchive archive() {
        return ShrinkWrap.create(WebArchive.class, "subjects.war").addClass(DeliveryRecorder.class);
    }

    @BeforeAll
    static void locateBroker() {
        root = SharedBroker.httpUri().resolve("/reprise/rest/");
        authorization = "Basic "
                + Base64.getEncoder()
                        .encodeToString((SuiteUsers.SUITE.name() + ":" + SuiteUsers.SUITE.password())
                                .getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void everyStreamGetsSnapshotOrMissedMessagesThenEachLaterMessageOnce() throws Exception {
        long seed = Campaign.seed();
        Campaign.log("subjects without a seam, seed " + seed);
        Random random = new Random(seed);
        List<Future<?>> publishers = new ArrayList<>();
        for (String subject : SUBJECTS) {
            long threadSeed = random.nextLong();
            publishers.add(threads.submit(() -> publish(subject, new Random(threadSeed))));
        }
        List<Future<StreamCheck>> subscribers = new ArrayList<>();
        for (int i = 0; i < SUBSCRIBERS; i++) {
            int number = i;
            long threadSeed = random.nextLong();
            subscribers.add(threads.submit(() -> subscribe(number, new Random(threadSeed))));
        }
        for (Future<?> publisher : publishers) {
            publisher.get();
        }
        publishingDone.set(true);
        endSubjects();
        int snapshots = 0;
        int recovered = 0;
        for (Future<StreamCheck> subscriber : subscribers) {
            StreamCheck check = subscriber.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
            snapshots += check.snapshots();
            recovered += check.recovered();
        }
        threads.shutdownNow();
        assertThat(snapshots).isGreaterThan(SUBSCRIBERS / 2);
        assertThat(recovered).isPositive();
        Campaign.recordResult(
                "subjects without a seam, in the server",
                SUBSCRIBERS,
                "" + seed,
                Campaign.subjectMessages() + " messages on each of " + SUBJECTS.size() + " subjects; " + SUBSCRIBERS
                        + " subscribers got " + snapshots + " snapshots and recovered " + recovered
                        + " messages; every stream was as it should be");
    }

    private Void publish(String subject, Random random) throws Exception {
        for (int number = 1; number <= Campaign.subjectMessages(); number++) {
            boolean direct = subject.contains("d") || subject.contains("/m") && random.nextBoolean();
            produce(subject, number, random.nextInt(3) == 0, direct);
        }
        return null;
    }

    private void produce(String subject, int number, boolean retained, boolean direct) throws Exception {
        String options = "&retained=" + retained + "&qos=" + (direct ? "standard" : "guaranteed");
        call("POST", "produce?subject=" + subject + options, Integer.toString(number));
    }

    private JsonObject call(String method, String path, String body) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(root.resolve(path))
                .header("Authorization", authorization)
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return Json.createReader(new StringReader(response.body())).readObject();
    }

    private StreamCheck subscribe(int number, Random random) throws Exception {
        boolean bySocket = number < SOCKETS;
        String filter = random.nextInt(10) == 0 ? "/seam/*" : SUBJECTS.get(random.nextInt(SUBJECTS.size()));
        StreamCheck check = new StreamCheck(
                (bySocket ? "WebSocket " : "stream ") + number + " on " + filter,
                Campaign.subjectMessages() >= VpnSettings.DEFAULTS.maxCachedMessagesPerSubject());
        String position = "";
        boolean finalConnection = false;
        while (!finalConnection) {
            finalConnection = publishingDone.get();
            boolean recover = !position.isEmpty() && random.nextInt(4) != 0;
            check.onConnect(recover);
            try (SubscriberConnection connection = bySocket
                    ? SubscriberConnection.socket(root, authorization, filter, recover ? position : "")
                    : SubscriberConnection.events(root, authorization, filter, recover ? position : "")) {
                position = finalConnection ? readToTheEnd(connection, check, filter) : read(connection, check, random);
            }
        }
        return check;
    }

    /** Reads a random number of events, and returns the last position received. */
    private String read(SubscriberConnection connection, StreamCheck check, Random random) throws InterruptedException {
        int events = 1 + random.nextInt(300);
        String position = "";
        for (int i = 0; i < events || position.isEmpty(); i++) {
            SubscriberEvent event = connection.next();
            if (event == SubscriberEvent.END) {
                return position;
            }
            dispatch(event, check);
            position = event.position().isEmpty() ? position : event.position();
            // After publishing has ended, no further event may arrive, so stop as soon as there is a position.
            if (publishingDone.get() && !position.isEmpty()) {
                return position;
            }
        }
        return position;
    }

    /** Reads up to the newest guaranteed message of each subscribed subject. */
    private String readToTheEnd(SubscriberConnection connection, StreamCheck check, String filter)
            throws InterruptedException {
        boolean isLive = false;
        while (!isLive || !isAtTheEnd(check)) {
            SubscriberEvent event = connection.next();
            assertThat(event).as("of " + filter).isNotEqualTo(SubscriberEvent.END);
            dispatch(event, check);
            isLive |= LIVE_STATUSES.contains(event.status());
        }
        return "";
    }

    /** Returns whether the subscriber has the last guaranteed message of each subject that it has seen. */
    private boolean isAtTheEnd(StreamCheck check) {
        return lastSeqs.join().entrySet().stream()
                .allMatch(last -> check.seq(last.getKey()) == 0 || check.seq(last.getKey()) == last.getValue());
    }

    /**
     * Publishes a final message on each subject to wake blocked readers, and records each subject's last {@code seq}.
     */
    private void endSubjects() throws Exception {
        Map<String, Long> seqs = new HashMap<>();
        for (String subject : SUBJECTS) {
            boolean direct = subject.contains("d");
            produce(subject, Campaign.subjectMessages() + 1, true, direct);
            if (!direct) {
                JsonObject newest = call("GET", "consume?subject=" + subject, "")
                        .getJsonArray("messages")
                        .getJsonObject(0);
                seqs.put(subject, newest.getJsonNumber("seq").longValue());
            }
        }
        lastSeqs.complete(seqs);
    }

    private static void dispatch(SubscriberEvent event, StreamCheck check) {
        if (event.status().isEmpty()) {
            check.onMessage(event.message());
        } else {
            check.onStatus(event.status());
        }
    }
}
