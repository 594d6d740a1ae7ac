package io.reprise.broker.it.continuity;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.campaign.Campaign;
import io.reprise.broker.it.suite.RepriseClient;
import io.reprise.broker.it.suite.SharedBroker;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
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
 * Tests the transition from replayed to live messages under load. Eight publishers send to 50 topics at full speed.
 * Meanwhile, replays of the whole log are started and cancelled on three queues, whose beans roll back at random. After
 * its last replay starts, each queue must deliver each matching message once, in log order.
 */
@ArquillianTest
@RunAsClient
@ServerSetup(SharedBroker.class)
@Tag("slow")
class ReplayUnderLoadIT {
    static final int TOPICS = 50;
    private static final int PUBLISHERS = 8;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final RepriseClient client = SharedBroker.client();

    /** A queue, and the topics that its subscription matches. */
    private enum Queue {
        ALL("seam.all", "seam/>") {
            @Override
            boolean matches(int topic) {
                return true;
            }
        },
        SOME("seam.some", "seam/1*") {
            @Override
            boolean matches(int topic) {
                return Integer.toString(topic).startsWith("1");
            }
        },
        SINGLE_TOPIC("seam.odd", "seam/7") {
            @Override
            boolean matches(int topic) {
                return topic == 7;
            }
        };

        private final String queueName;
        private final String filter;

        Queue(String queueName, String filter) {
            this.queueName = queueName;
            this.filter = filter;
        }

        abstract boolean matches(int topic);
    }

    @Deployment(testable = false)
    static WebArchive archive() {
        return ShrinkWrap.create(WebArchive.class, "seam.war")
                .addClasses(
                        AllTopicsBean.class,
                        SingleTopicBean.class,
                        SomeTopicsBean.class,
                        DeliveryRecorder.class,
                        ReplayLoadServlet.class);
    }

    @BeforeAll
    static void createLogAndQueues() {
        client.createReplayLog("seam", Map.of("maxSpoolUsage", 10_000));
        for (Queue queue : Queue.values()) {
            client.createQueue(queue.queueName, Map.of());
            client.subscribe(queue.queueName, queue.filter);
        }
        for (Queue queue : Queue.values()) {
            client.awaitConsumers(queue.queueName, 1, TIMEOUT);
        }
    }

    @Test
    void lastReplayDeliversEachMatchingMessageOnceInLogOrder() throws Exception {
        long seed = Campaign.seed();
        int messages = Campaign.messagesDuringReplays() / PUBLISHERS;
        Random random = new Random(seed);
        Campaign.log("replays without a seam, seed " + seed);
        CompletableFuture<String> publishing = CompletableFuture.supplyAsync(
                () -> call("POST", "seam?publishers=" + PUBLISHERS + "&messages=" + messages + "&seed=" + seed));
        int starts = 0;
        int cancels = 0;
        // Continue until the publishers have finished and enough replays have started.
        while (!publishing.isDone() || starts < Campaign.minReplayStarts()) {
            Queue queue = Queue.values()[random.nextInt(Queue.values().length)];
            long replayedSoFar = client.statistic(queue.queueName, "replayedTxMsgCount");
            if (random.nextInt(3) == 0 && isRunning(queue)) {
                cancels += cancel(queue) ? 1 : 0;
            } else {
                client.startReplay(queue.queueName, Map.of());
                starts++;
            }
            awaitReplayProgress(queue, replayedSoFar + random.nextInt(200));
        }
        assertThat(publishing.get()).isEqualTo(Integer.toString(messages * PUBLISHERS));
        for (Queue queue : Queue.values()) {
            client.startReplay(queue.queueName, Map.of());
        }

        long deliveries = 0;
        for (Queue queue : Queue.values()) {
            Awaitility.await("the replay of " + queue + " to be complete")
                    .atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(100))
                    .until(() ->
                            client.depth(queue.queueName) == 0 && state(queue).equals("complete"));
            deliveries += check(queue, messages, seed);
        }
        Campaign.recordResult(
                "replays without a seam, in the server",
                starts + Queue.values().length,
                "" + seed,
                messages * PUBLISHERS + " messages by " + PUBLISHERS + " publishers, " + cancels
                        + " replays cancelled, " + deliveries
                        + " deliveries; after its last start each of 3 queues gave each message once, in order");
    }

    /** Waits until the replay has reached the given count, has ended, or has no more messages to queue. */
    private static void awaitReplayProgress(Queue queue, long targetCount) {
        Awaitility.await("some of the replay of " + queue)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> client.statistic(queue.queueName, "replayedTxMsgCount") >= targetCount
                        || !isRunning(queue)
                        || state(queue).equals("pending-complete"));
    }

    private static boolean isRunning(Queue queue) {
        String state = state(queue);
        return state.equals("initializing") || state.equals("active") || state.equals("pending-complete");
    }

    /** Cancels the replay. Returns false if it had just completed. */
    private static boolean cancel(Queue queue) {
        try {
            client.cancelReplay(queue.queueName);
            return true;
        } catch (IllegalStateException refused) {
            assertThat(state(queue)).isEqualTo("complete");
            return false;
        }
    }

    private static String state(Queue queue) {
        return client.statistics(queue.queueName).get("replayState").asString();
    }

    /** One delivery. */
    private record RecordedDelivery(String id, String text, int count, boolean rolledBack) {
        static RecordedDelivery of(String line) {
            String[] words = line.split(" ");
            return new RecordedDelivery(words[0], words[1], Integer.parseInt(words[2]), Boolean.parseBoolean(words[3]));
        }
    }

    /** Checks the deliveries of the queue's last replay, and returns the number of all its deliveries. */
    private static long check(Queue queue, int messages, long seed) {
        List<RecordedDelivery> deliveries = call("GET", "seam?bean=" + queue.queueName)
                .lines()
                .map(RecordedDelivery::of)
                .toList();
        Map<String, Integer> expected = new TreeMap<>();
        for (int publisher = 0; publisher < PUBLISHERS; publisher++) {
            int[] topics = ReplayLoadServlet.topics(publisher, messages, seed);
            for (int i = 0; i < topics.length; i++) {
                if (queue.matches(topics[i])) {
                    expected.put(publisher + ":" + i, topics[i]);
                }
            }
        }
        List<RecordedDelivery> pass = lastPass(deliveries);
        assertThat(pass.stream().filter(line -> !line.rolledBack()).map(RecordedDelivery::text))
                .as("what %s had after its last start", queue)
                .doesNotHaveDuplicates()
                .containsExactlyInAnyOrderElementsOf(expected.keySet());
        Map<String, Integer> counts = new HashMap<>();
        String previousId = "";
        for (RecordedDelivery line : pass) {
            assertThat(line.id()).as("in the log's order").isGreaterThanOrEqualTo(previousId);
            assertThat(line.count()).as("count of %s", line).isEqualTo(counts.merge(line.id(), 1, Integer::sum));
            previousId = line.id();
        }
        return deliveries.size();
    }

    /** Returns the deliveries of the last replay, which begins where the oldest message was last delivered with a count of 1. */
    private static List<RecordedDelivery> lastPass(List<RecordedDelivery> deliveries) {
        String first = deliveries.stream()
                .map(RecordedDelivery::id)
                .min(String::compareTo)
                .orElseThrow();
        int from = deliveries.size() - 1;
        while (!deliveries.get(from).id().equals(first) || deliveries.get(from).count() != 1) {
            from--;
        }
        return new ArrayList<>(deliveries.subList(from, deliveries.size()));
    }

    private static String call(String method, String path) {
        URI uri = SharedBroker.httpUri().resolve("/seam/" + path);
        HttpRequest request = HttpRequest.newBuilder(uri)
                .timeout(TIMEOUT)
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();
        // Only the broker's own requests get the pings that keep an HTTP/2 connection open.
        HttpResponse<String> response = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .build()
                .sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .join();
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return response.body();
    }
}
