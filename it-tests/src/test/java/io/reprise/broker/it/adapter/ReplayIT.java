package io.reprise.broker.it.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.reprise.broker.it.adapter.probe.FutureReplayBean;
import io.reprise.broker.it.adapter.probe.LateBean;
import io.reprise.broker.it.adapter.probe.ReplayServlet;
import io.reprise.broker.it.adapter.probe.ReplayedBean;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SharedBroker;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.as.arquillian.api.ServerSetup;
import org.jboss.dmr.ModelNode;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests replays that administrators, beans and consumers request, on a real server. */
@ArquillianTest
@RunAsClient
@ServerSetup(SharedBroker.class)
class ReplayIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String LOG = "it-log";

    private static final RepriseClient client = SharedBroker.client();
    private static final ProbeApplication application = ProbeApplication.shared("replays");

    @Deployment(testable = false)
    static WebArchive archive() {
        return application.archive(ReplayedBean.class, ReplayServlet.class);
    }

    @BeforeAll
    static void createLogAndQueues() throws SQLException {
        client.createReplayLog(LOG, Map.of("maxSpoolUsage", 100));
        client.createQueue("it.replayed.out", Map.of());
        client.createQueue("it.copied", Map.of());
        SharedBroker.database().execute("CREATE TABLE replayed (name VARCHAR(100))");
        client.awaitConsumers("it.replayed", 1, TIMEOUT);
        createQueue("it.untouched", "it/untouched/>");
        publish("it/untouched/a", "u1", "u2");
    }

    @BeforeEach
    void reset() {
        application.clearRecords();
        client.purge("it.replayed.out");
    }

    /** A replay cancels the delivery in progress. The bean's transaction still commits, and the message is delivered again as a new one. */
    @Test
    void replayDuringADeliveryRedeliversEverythingInOrder() {
        Instant from = Instant.now();
        publish("it/replayed/a", "m1", "m2", "m3", "m4", "m5");
        application.awaitRecorded("replayed", 5);
        publish("it/replayed/b", "m6 send=1 gate=m6");
        application.awaitRecorded("replayed", 6);

        ModelNode started = client.startReplay("it.replayed", Map.of("replayLogName", LOG, "fromTime", from));
        publish("it/replayed/c", "m7");
        application.openGate("m6");

        assertThat(started.get("loggedMsgCount").asLong()).isGreaterThanOrEqualTo(6);
        assertThat(application.awaitRecorded("replayed", 13))
                .containsExactlyElementsOf(Stream.concat(numbered(1, 6), numbered(1, 7))
                        .map(name -> "replayed " + name + " #1")
                        .toList());
        List<String> fingerprints = application.recorded(line -> line.startsWith("likeness "));
        assertThat(fingerprints.subList(6, 12)).as("the copies").isEqualTo(fingerprints.subList(0, 6));
        client.awaitDrained("it.replayed", TIMEOUT);
        assertThat(client.depth("it.replayed.out"))
                .as("sent in the void transaction, and in the copy's")
                .isEqualTo(2);
        awaitState("it.replayed", "complete");
        assertThat(client.statistic("it.replayed", "replayedAckedMsgCount")).isEqualTo(6);
        assertThat(client.statistic("it.replayed", "replayHeldBackMsgCount")).isZero();
        assertThat(client.statistic("it.replayed", "replaySetAsideMsgCount")).isZero();
        assertCopyFromLog(fingerprints.get(0));
    }

    private static void assertCopyFromLog(String fingerprint) {
        String id = fingerprint.split(" ", -1)[2];

        assertThat(client.copyFromReplayLog("it.copied", id))
                .startsWith("rmid1:")
                .isNotEqualTo(id);

        assertThat(consume("it.copied", 1)).isEqualTo("m1#1 nothing");
    }

    @Test
    void deliveryFromBeforeTheReplayCommitsInTwoPhases() throws SQLException {
        Instant from = Instant.now();
        publish("it/replayed/a", "v1 send=1 xa=1 gate=v1");
        application.awaitRecorded("replayed", 1);

        client.startReplay("it.replayed", Map.of("fromTime", from));
        application.openGate("v1");

        assertThat(application.awaitRecorded("replayed", 2)).containsExactly("replayed v1 #1", "replayed v1 #1");
        client.awaitDrained("it.replayed", TIMEOUT);
        assertThat(client.depth("it.replayed.out")).isEqualTo(2);
        Awaitility.await("the database's branches, which come after the broker's")
                .atMost(TIMEOUT)
                .until(() -> countRows("v1") == 2);
        assertThat(client.preparedBranches()).isZero();
    }

    @Test
    void rollbackRedeliversAReplayedCopyButNotADeliveryFromBeforeTheReplay() {
        Instant from = Instant.now();
        publish("it/replayed/a", "r1 throw=1 gate=r1");
        application.awaitRecorded("replayed", 1);

        client.startReplay("it.replayed", Map.of("fromTime", from));
        application.openGate("r1");

        assertThat(application.awaitRecorded("replayed", 3))
                .containsExactly("replayed r1 #1", "replayed r1 #1", "replayed r1 #2 again");
        client.awaitDrained("it.replayed", TIMEOUT);
        assertThat(application.recorded(line -> line.startsWith("replayed "))).hasSize(3);
    }

    @Test
    void waitingConsumerReceivesReplayedThenLiveMessagesWithoutAnError() throws Exception {
        createQueue("it.rider", "it/rider/>");
        publish("it/rider/a", "s1", "s2");
        CompletableFuture<String> received = CompletableFuture.supplyAsync(() -> consume("it.rider", 5));
        client.awaitDrained("it.rider", TIMEOUT);

        client.startReplay("it.rider", Map.of());
        publish("it/rider/b", "s3");

        assertThat(received.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isEqualTo("s1#1 s2#1 s1#1 s2#1 s3#1 nothing");
    }

    @Test
    void runningReplayContinuesWhenAnotherStartIsRejected() {
        createQueue("it.slow", "it/slow/>");
        publish("it/slow/a", "w1", "w2", "w3");
        client.startReplay("it.slow", Map.of("ratePerSecond", 1));

        assertThatThrownBy(() -> client.startReplay("it.slow", Map.of("fromTime", 5)))
                .hasMessageContaining("400");

        assertThat(client.statistic("it.slow", "replayRefusedCount")).isEqualTo(1);
        assertThat(client.statistic("it.slow", "replayStartCount")).isEqualTo(1);
        assertThat(client.statistic("it.slow", "replayFailureCount")).isZero();
        assertThat(consume("it.slow", 3)).isEqualTo("w1#1 w2#1 w3#1 nothing");
        awaitState("it.slow", "complete");
    }

    @Test
    void beansReplayRunsOnceAcrossRedeployments() {
        publish("it/late/a", "l1", "l2", "l3");
        ProbeApplication late = ProbeApplication.shared("late").deploy(LateBean.class);
        try {
            assertThat(late.awaitRecorded("late", 3)).containsExactly("late l1 #1", "late l2 #1", "late l3 #1");
            awaitState("it.late", "complete");
            late.undeploy();

            late.deploy(LateBean.class);
            client.awaitConsumers("it.late", 1, TIMEOUT);
            publish("it/late/b", "l4");

            assertThat(late.awaitRecorded("late", 1))
                    .as("nothing but the live one")
                    .containsExactly("late l4 #1");
            assertThat(client.statistic("it.late", "replayStartCount")).isEqualTo(1);
        } finally {
            late.undeploy();
        }
    }

    @Test
    void failsAnActivationWithTheReasonIfItsReplayIsRefused() {
        ServerLog log = ServerLog.fromNow();
        ProbeApplication future = ProbeApplication.shared("future").deploy(FutureReplayBean.class);
        try {
            Awaitility.await("the activation to give up")
                    .atMost(TIMEOUT)
                    .until(() -> !log.containing("replayId=future bean").stream()
                            .filter(line -> line.contains("gives up"))
                            .toList()
                            .isEmpty());
            assertThat(client.health()).contains("replayFrom=9999-01-01T00:00:00Z, replayId=future bean: ");
            assertThat(client.statistic("it.future", "bindCount")).isZero();
            assertThat(state("it.future")).isEqualTo("n/a");
        } finally {
            future.undeploy();
        }
    }

    @Test
    void replayOptionsOfADestinationStartOneReplay() {
        createQueue("it.consumed", "it/consumed/>");
        publish("it/consumed/a", "c1", "c2", "c3");
        client.purge("it.consumed");
        String destination = "it.consumed?replayFrom=beginning&replayId=consumer";

        assertThat(consume(destination, 3)).isEqualTo("c1#1 c2#1 c3#1 nothing");
        publish("it/consumed/b", "c4");
        assertThat(consume(destination, 1)).isEqualTo("c4#1 nothing");
        assertThat(client.statistic("it.consumed", "replayStartCount")).isEqualTo(1);

        assertThat(application.get("replay?browse=" + encoded(destination))).contains("browsing it.consumed");
        assertThat(application.get("replay?send=" + encoded(destination))).contains("sending to it.consumed");
        assertThat(consume("it.consumed?replayFrom=beginning", 1)).contains("replayId is missing");
        assertThat(consume("it.consumed?replayFrom=-PT100000H&replayId=early", 1))
                .contains("replayFrom=-PT100000H, replayId=early: ");
        assertThat(client.depth("it.consumed")).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "fromtime     | 5                                         | 11 | fromtime: 5",
                "replayLogName| other                                     | 6  | replay log 'other'",
                "fromTime     | 5                                         | 89 | ",
                "fromTime     | 9999-01-01T00:00:00Z                      | 89 | ",
                "fromTime     | 2026-11-30T10:00:00                       | 11 | fromTime: '2026-11-30T10:00:00'",
                "afterMsg     | rmid1:7                                   | 11 | afterMsg: 'rmid1:7'",
                "afterMsg     | rmid1:00000-00000000007-00000000-0000002a | 11 | ",
                "ratePerSecond| 1000001                                   | 11 | ratePerSecond: '1000001'"
            })
    void invalidReplayRequestIsRejectedAndChangesNothing(String field, String value, int code, String reason) {
        Object fieldValue = value.matches("\\d+") ? Long.valueOf(value) : value;

        assertThatThrownBy(() -> client.startReplay("it.untouched", Map.of(field, fieldValue)))
                .hasMessageContaining("400")
                .hasMessageContaining("\"code\":" + code)
                .hasMessageContaining(reason == null ? "" : reason);

        assertThat(client.depth("it.untouched")).isEqualTo(2);
        assertThat(state("it.untouched")).isEqualTo("n/a");
        assertThat(client.statistic("it.untouched", "replayStartCount")).isZero();
    }

    @Test
    void dryRunCountsMessagesWithoutChangingTheQueue() {
        createQueue("it.previewed", "it/previewed/>");
        publish("it/previewed/a", "p1", "p2", "p3");
        client.purge("it.previewed");
        publish("it/previewed/a", "p4");

        ModelNode counts = client.startReplay("it.previewed", Map.of("dryRun", true, "keepBacklog", false));

        assertThat(counts.get("matchingMsgCount").asLong()).isEqualTo(4);
        assertThat(counts.get("removedMsgCount").asLong()).isEqualTo(1);
        assertThat(counts.get("removedNotLoggedMsgCount").asLong()).isZero();
        assertThat(client.depth("it.previewed")).isEqualTo(1);
        assertThat(state("it.previewed")).isEqualTo("n/a");
    }

    @Test
    void cancelRestoresTheBacklog() {
        createQueue("it.cancelled", "it/cancelled/>");
        publish("it/cancelled/a", "k1", "k2", "k3");
        assertThat(consume("it.cancelled", 1)).isEqualTo("k1#1 k2#1");

        client.startReplay("it.cancelled", Map.of());
        Awaitility.await("all to be on the queue again").atMost(TIMEOUT).until(() -> client.depth("it.cancelled") == 3);
        publish("it/cancelled/b", "k4");
        client.cancelReplay("it.cancelled");

        assertThat(state("it.cancelled")).isEqualTo("failed");
        assertThat(client.statistics("it.cancelled")
                        .get("lastReplayFailureReason")
                        .asString())
                .isEqualTo("REPLAY_CANCELLED");
        assertThat(client.depth("it.cancelled")).isEqualTo(2);
        assertThat(consume("it.cancelled", 2))
                .as("what was not acknowledged, then what came meanwhile")
                .isEqualTo("k3#1 k4#1 nothing");
        assertThatThrownBy(() -> client.cancelReplay("it.cancelled")).hasMessageContaining("\"code\":89");
    }

    private static int countRows(String name) throws SQLException {
        return SharedBroker.database()
                .column("SELECT name FROM replayed WHERE name = '" + name + "'")
                .size();
    }

    private static void createQueue(String queue, String filter) {
        client.createQueue(queue, Map.of());
        client.subscribe(queue, filter);
    }

    private static void publish(String topic, String... texts) {
        String parameters =
                Arrays.stream(texts).map(text -> "&text=" + encoded(text)).collect(Collectors.joining());
        application.call("POST", "replay?topic=" + encoded(topic) + parameters);
    }

    private static String consume(String queue, int count) {
        return application.get("replay?queue=" + encoded(queue) + "&count=" + count);
    }

    private static Stream<String> numbered(int from, int to) {
        return IntStream.rangeClosed(from, to).mapToObj(i -> "m" + i);
    }

    private static String state(String queue) {
        ModelNode state = client.statistics(queue).get("replayState");
        return state == null ? "" : state.asString();
    }

    private static void awaitState(String queue, String expected) {
        Awaitility.await("the replay of " + queue + " to be " + expected)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> state(queue).equals(expected));
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
