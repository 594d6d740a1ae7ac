package io.reprise.broker.it.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.adapter.probe.BackoffBean;
import io.reprise.broker.it.adapter.probe.PoisonBean;
import io.reprise.broker.it.adapter.probe.SendServlet;
import io.reprise.broker.it.adapter.probe.UndeliveredBean;
import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SuiteUsers;
import io.reprise.broker.model.delivery.DeathReason;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests poison messages, including ones that crash the server. Only those messages are dead-lettered, each at its
 * delivery limit.
 */
@Tag("system")
class PoisonIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String DEAD_MESSAGES = "$sys.undelivered";
    private static final int UNDELIVERED_LIMIT = 4;
    private static final int POISON_LIMIT = 3;
    private static final int BACKOFF_LIMIT = 4;
    private static final List<String> PREFETCHED = List.of("t2", "t3", "t4", "t5");
    private static final List<String> UNAFFECTED = List.of("n2", "n3", "n4", "n5", "n6");
    /**
     * The number of failing messages ahead of the good one: one per session. With more, the sessions' own backoff could
     * exceed the first message's redelivery delay.
     */
    private static final int FAILING_BEFORE = 8;

    /** A session pauses after each failure, so every further message makes the test wait longer. */
    private static final int FAILING = Campaign.assertsTimes() || Campaign.isLongForm() ? 100 : 2 * FAILING_BEFORE;
    /** The redelivery delay after each failure, as configured in the bean's activation properties. */
    private static final long[] DELAYS_MILLIS = {2_000, 3_000, 3_000};
    /** The difference allowed between two clocks of one machine over such a delay. */
    private static final long TOLERANCE_MILLIS = 2;

    private static RunningBroker broker;
    private static BeanCalls calls;
    private static ProbeApplication application;

    @BeforeAll
    static void start() {
        broker = RunningBroker.alone("poison");
        calls = BeanCalls.listen();
        RepriseClient client = broker.client();
        client.createQueue("it.undelivered", Map.of("prefetch", 5, "maxRedelivery", UNDELIVERED_LIMIT));
        client.createQueue("it.poison", Map.of("accessType", "non-exclusive"));
        client.createQueue("it.backoff", Map.of("accessType", "non-exclusive"));
        client.createQueue("it.elsewhere", Map.of());
        application = broker.application("poison");
        application.deploy(UndeliveredBean.class, PoisonBean.class, BackoffBean.class, SendServlet.class);
    }

    @AfterAll
    static void stop() {
        calls.close();
        broker.close();
    }

    @BeforeEach
    void boot() {
        if (!broker.server().isRunning()) {
            restartServer();
        }
        broker.client().purge(DEAD_MESSAGES);
    }

    /**
     * Combines the scenario of {@code UndeliveredTest} with a poison message and a {@link StalledWebhook}, because every halt costs a
     * server boot.
     *
     * <p>Messages t1 and p halt the server from within their beans. Message n1 is being processed in another session
     * during one of the halts, n2 to n6 are processed between halts, and t2 to t5 are prefetched by t1's session.
     */
    @Test
    void messageThatCrashesTheServerIsDeadLetteredAtItsLimitAndOthersAreNot() throws IOException {
        try (StalledWebhook webhook = new StalledWebhook(broker)) {
            haltUntilDeadLettered(webhook);
            assertThat(webhook.answerAll())
                    .containsExactlyInAnyOrder(
                            "m1 #1 #2 #3 #4 #5", "m2 #1 #2 #3 #4 #5", "w1 #1", "w2 #1", "w3 #1", "w4 #1");
            assertThat(webhook.histories())
                    .containsExactly(
                            "Published, acknowledged",
                            "Published, acknowledged",
                            "Published, acknowledged",
                            "Published, acknowledged",
                            "Published, failed 4 times, acknowledged",
                            "Published, failed 4 times, acknowledged");
        }
        awaitDepth("it.undelivered", 0);
        awaitDepth("it.poison", 0);

        assertThat(calls.deliveries("t1")).containsExactly("#1", "#2 again", "#3 again", "#4 again");
        assertThat(PREFETCHED)
                .allSatisfy(name -> assertThat(calls.deliveries(name)).containsExactly("#1"));
        assertThat(UNAFFECTED)
                .allSatisfy(name -> assertThat(calls.deliveries(name)).containsExactly("#1"));
        assertThat(calls.deliveries("n1")).containsExactly("#1", "#2 again");
        // The first delivery had just begun when the server halted, so that one attempt may go uncounted.
        assertThat(calls.deliveries("p"))
                .hasSizeBetween(POISON_LIMIT, POISON_LIMIT + 1)
                .endsWith("#2 again", "#3 again");
        assertThat(deadMessages()).containsOnly(Map.entry("p", POISON_LIMIT), Map.entry("t1", UNDELIVERED_LIMIT));
    }

    private static void haltUntilDeadLettered(StalledWebhook webhook) {
        calls.hold("t1");
        calls.hold("n1");
        calls.instruct("p", "halt");
        // Pause egress, so that all five messages are on the queue when the session prefetches.
        broker.client().changeQueue("it.undelivered", Map.of("egressEnabled", false));
        send("it.undelivered", "t1", "t2", "t3", "t4", "t5");
        broker.client().changeQueue("it.undelivered", Map.of("egressEnabled", true));
        send("it.poison", "n1");
        calls.awaitHeld("t1");
        calls.awaitHeld("n1");
        assertThat(broker.client().statistic("it.undelivered", "bufferedMsgCount"))
                .as("sent ahead behind t1")
                .isEqualTo(PREFETCHED.size());
        publishUntilMarked(webhook);

        sendPoison(calls.text("p"));
        awaitServerExit();
        calls.instruct("n1", "return");
        calls.hold("p");
        for (int crash = 2; crash <= UNDELIVERED_LIMIT; crash++) {
            restartServer();
            calls.awaitHeld("t1");
            boolean poisonDelivered = awaitPoisonDeliveredOrDeadLettered();
            if (crash == 2) {
                send("it.poison", UNAFFECTED.toArray(String[]::new));
                UNAFFECTED.forEach(name -> calls.awaitDeliveries(name, 1));
                calls.awaitDeliveries("n1", 2);
                awaitDepth("it.poison", 1);
            }
            publishUntilMarked(webhook);
            calls.instruct(poisonDelivered ? "p" : "t1", "halt");
            awaitServerExit();
            calls.hold("p");
            calls.hold("t1");
        }
        restartServer();
        webhook.awaitNextAttempt();
    }

    @Test
    @Tag("bench")
    void failingMessagesBackOffIndividuallyWithoutDelayingAGoodMessage() {
        List<String> texts = new ArrayList<>();
        IntStream.rangeClosed(1, FAILING).forEach(i -> texts.add("b" + i));
        texts.add(FAILING_BEFORE, "good");
        sendTexts("it.backoff", texts);
        Awaitility.await("delayed messages")
                .atMost(TIMEOUT)
                .until(() -> broker.client().statistic("it.backoff", "delayedMsgCount") > 0);
        awaitDepth("it.backoff", 0);

        Map<String, List<Attempt>> attempts = application.recorded(line -> line.startsWith("backoff ")).stream()
                .map(Attempt::of)
                .collect(Collectors.groupingBy(Attempt::name, TreeMap::new, Collectors.toList()));
        List<Attempt> good = attempts.remove("good");
        assertThat(good).extracting(Attempt::count).containsExactly(1);
        assertThat(attempts)
                .hasSize(FAILING)
                .allSatisfy((name, messageAttempts) ->
                        assertThat(messageAttempts).extracting(Attempt::count).containsExactly(1, 2, 3, 4));
        if (Campaign.assertsTimes()) {
            assertThat(good.get(0).startNanos())
                    .as("before the one in front of it comes again")
                    .isLessThan(attempts.get("b" + FAILING_BEFORE).get(1).startNanos());
            attempts.values().forEach(PoisonIT::assertRedeliveryDelays);
        }
        assertThat(deadMessages()).hasSize(FAILING).allSatisfy((name, count) -> {
            assertThat(name).startsWith("b");
            assertThat(count).isEqualTo(BACKOFF_LIMIT);
        });
    }

    /** One delivery to {@code BackoffBean}. */
    private record Attempt(String name, int count, long startNanos, long endNanos) {
        static Attempt of(String line) {
            String[] words = line.split(" ");
            return new Attempt(
                    words[1],
                    Integer.parseInt(words[2].substring(1)),
                    Long.parseLong(words[3]),
                    Long.parseLong(words[4]));
        }
    }

    private static void assertRedeliveryDelays(List<Attempt> attempts) {
        for (int i = 0; i < DELAYS_MILLIS.length; i++) {
            long waited = (attempts.get(i + 1).startNanos() - attempts.get(i).endNanos()) / 1_000_000;
            assertThat(waited)
                    .as("wait after failure %d", i + 1)
                    .isGreaterThanOrEqualTo(DELAYS_MILLIS[i] - TOLERANCE_MILLIS);
        }
    }

    private static void send(String queue, String... names) {
        sendTexts(queue, Arrays.stream(names).map(calls::text).toList());
    }

    private static void sendTexts(String queue, List<String> texts) {
        String parameters = texts.stream()
                .map(text -> "&text=" + URLEncoder.encode(text, StandardCharsets.UTF_8))
                .collect(Collectors.joining());
        application.call("POST", "send?queue=" + queue + parameters);
    }

    /** Sends the message that halts the server. The server may halt before the sender gets its response. */
    private static void sendPoison(String text) {
        try {
            broker.client().sendToQueue("it.poison", text);
        } catch (UncheckedIOException noAnswer) {
            assertThat(noAnswer).hasCauseInstanceOf(IOException.class);
        }
    }

    /**
     * Publishes until the current deliveries are stored, so that they count after a crash. Each commit also stores
     * every unacknowledged delivery that has reached a minimum age when the commit starts [LOG.md L24].
     */
    private static void publishUntilMarked(StalledWebhook webhook) {
        webhook.awaitNextAttempt();
        long presentedNanos = System.nanoTime();
        long sendStartNanos;
        do {
            sendStartNanos = System.nanoTime();
            broker.client().sendToQueue("it.elsewhere", "x");
        } while (sendStartNanos - presentedNanos < Duration.ofMillis(20).toNanos());
        webhook.sendWaitingMessage();
    }

    private static void awaitServerExit() {
        Awaitility.await("the server to end")
                .atMost(TIMEOUT)
                .until(() -> !broker.server().isRunning());
        calls.disconnectHeld();
    }

    private static void restartServer() {
        broker.server().start();
        broker.client().awaitReady(TIMEOUT);
    }

    /** Waits until the poison message is delivered or dead-lettered, and returns whether it was delivered. */
    private static boolean awaitPoisonDeliveredOrDeadLettered() {
        Awaitility.await("the poison to be presented or dead")
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> calls.isHeld("p") || broker.client().depth(DEAD_MESSAGES) > 0);
        return calls.isHeld("p");
    }

    private static void awaitDepth(String queue, long depth) {
        Awaitility.await(depth + " messages on " + queue)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(20))
                .until(() -> broker.client().depth(queue) == depth);
    }

    /** Returns the delivery count of each dead-lettered message by name. */
    private static Map<String, Integer> deadMessages() {
        Api api = Api.at(broker.server().httpUri(), SuiteUsers.SUITE);
        String messages = "SEMP/v2/monitor/msgVpns/default/queues/" + Api.encoded(DEAD_MESSAGES) + "/msgs";
        Map<String, Integer> deliveries = new TreeMap<>();
        for (JsonObject message : api.get(messages + "?count=" + FAILING)
                .json()
                .getJsonArray("data")
                .getValuesAs(JsonObject.class)) {
            assertThat(message.getString("deathReason")).isEqualTo(DeathReason.REDELIVERY.text());
            String body =
                    api.get(messages + "/" + message.get("msgId") + "/payload").text();
            deliveries.put(body.split(" ")[0], message.getInt("deathCount"));
        }
        assertThat(broker.client().depth(DEAD_MESSAGES))
                .as("one for each of %s", deliveries)
                .isEqualTo(deliveries.size());
        return deliveries;
    }
}
