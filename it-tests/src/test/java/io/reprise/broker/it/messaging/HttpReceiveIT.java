package io.reprise.broker.it.messaging;

import static io.reprise.broker.it.fixture.Api.QUEUES;
import static io.reprise.broker.it.fixture.Api.as;
import static io.reprise.broker.it.fixture.Api.createQueue;
import static io.reprise.broker.it.fixture.Api.depth;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.fixture.ManagementSuite;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests receiving from queues over HTTP, and that the usual redelivery rules apply when a client disappears. */
@RunAsClient
class HttpReceiveIT extends ManagementSuite {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String MONITOR = "SEMP/v2/monitor/msgVpns/default/queues/";
    private static final String DEAD_MESSAGES_FROM = MONITOR + "%23DEAD_MSG_QUEUE/msgs?where=deathEndpointName==";

    @Test
    void acceptRemovesReleaseIsUncountedFailIsCountedAndRejectDeadLetters() {
        createOpenQueue("settled");
        send("settled", "a", "b", "c", "d");
        String consumer = createConsumer("settled", "{}");

        ApiResponse first = as("client").json("POST", consumer + "/messages", "{'max':4}");
        ApiResponse settled = as("client")
                .json(
                        "POST",
                        consumer + "/settlements",
                        "{'accept':['1'],'release':['2'],'fail':['3'],'reject':['4']}");
        ApiResponse dead = as("admin").get(DEAD_MESSAGES_FROM + "settled");
        ApiResponse redelivered = receiveUntil(consumer, 2);

        assertThat(bodies(first)).containsExactly("a 1 false", "b 1 false", "c 1 false", "d 1 false");
        assertThat(settled.json().getJsonObject("settlements").toString())
                .isEqualTo("{\"1\":\"accepted\",\"2\":\"released\",\"3\":\"failed\",\"4\":\"rejected\"}");
        assertThat(dead.json().getJsonArray("data").getJsonObject(0).getString("deathReason"))
                .isEqualTo("rejected");
        assertThat(bodies(redelivered)).containsExactlyInAnyOrder("b 1 false", "c 2 true");
        assertThat(depth("settled")).isEqualTo(2);
        assertThat(as("client").delete(consumer).status()).isEqualTo(204);
    }

    @Test
    void receiveReturnsWhenMessageArrivesOrWaitExpires() {
        createOpenQueue("awaited");
        String consumer = createConsumer("awaited", "{}");
        ApiResponse timedOut = as("client").json("POST", consumer + "/messages", "{'wait':'PT1S'}");
        CompletableFuture<ApiResponse> waiting = CompletableFuture.supplyAsync(
                () -> as("client").json("POST", consumer + "/messages", "{'wait':'PT1M'}"));

        send("awaited", "late");

        assertThat(bodies(timedOut)).isEmpty();
        assertThat(bodies(waiting.join())).containsExactly("late 1 false");
        as("client").delete(consumer);
    }

    @Test
    void deletingQueueEndsPendingReceive() {
        createOpenQueue("deleted");
        String consumer = createConsumer("deleted", "{}");
        CompletableFuture<ApiResponse> waiting = CompletableFuture.supplyAsync(
                () -> as("client").json("POST", consumer + "/messages", "{'wait':'PT1M'}"));

        as("admin").delete(QUEUES + "/deleted");

        assertThat(waiting.join().problem()).isEqualTo("410 consumer-ended");
        assertThat(as("client").json("POST", consumersPath("deleted"), "{}").problem())
                .isEqualTo("404 not-found");
    }

    @Test
    void consumerReceivesNothingWhileEgressIsDisabled() {
        createOpenQueue("silenced");
        String consumer = createConsumer("silenced", "{}");
        as("admin").json("PATCH", QUEUES + "/silenced", "{'egressEnabled':false}");
        send("silenced", "kept");

        ApiResponse refused = as("client").json("POST", consumersPath("silenced"), "{}");
        ApiResponse whileDisabled = as("client").json("POST", consumer + "/messages", "{'wait':'PT1S'}");
        CompletableFuture<ApiResponse> waiting = CompletableFuture.supplyAsync(
                () -> as("client").json("POST", consumer + "/messages", "{'wait':'PT1M'}"));
        as("admin").json("PATCH", QUEUES + "/silenced", "{'egressEnabled':true}");

        assertThat(refused.problem()).isEqualTo("409 egress-disabled");
        assertThat(bodies(whileDisabled)).isEmpty();
        assertThat(bodies(waiting.join())).containsExactly("kept 1 false");
        as("client").delete(consumer);
    }

    @Test
    void structuredCloudEventIsSelectedByAttributeAndReturnedAsEvent() {
        createOpenQueue("events");
        String event = "{'specversion':'1.0','id':'17','source':'/shop','type':'order.new','data':{'n':5}}";
        as("client").post("rest/v1/default/QUEUE/events", "x", "Content-Type", "text/plain");
        ApiResponse sent = as("client")
                .post(
                        "rest/v1/default/QUEUE/events",
                        event.replace('\'', '"'),
                        "Content-Type",
                        "application/cloudevents+json");

        String consumer = createConsumer("events", "{\"selector\":\"cloudEvents_type LIKE 'order.%'\"}");
        ApiResponse received = as("client").json("POST", consumer + "/messages", "{'max':5}");

        assertThat(sent.status()).as(sent.text()).isEqualTo(200);
        assertThat(received.json().getJsonArray("messages")).hasSize(1);
        assertThat(received.json()
                        .getJsonArray("messages")
                        .getJsonObject(0)
                        .getJsonObject("cloudEvent")
                        .toString())
                .isEqualTo(
                        "{\"specversion\":\"1.0\",\"id\":\"17\",\"source\":\"/shop\",\"type\":\"order.new\",\"datacontenttype\":\"application/json\",\"data\":{\"n\":5}}");
        as("client").delete(consumer);
    }

    /**
     * Five messages are prefetched, the delivery limit is four, and the client is killed four times while it holds the
     * first message. Only that message is dead-lettered, because the others never reached the client. TIBCO EMS would count
     * the prefetched messages too.
     */
    @Test
    @Tag("slow")
    void clientKilledFourTimesDeadLettersReceivedMessageButNoPrefetchedOne() throws IOException {
        createOpenQueue("prefetched");
        send("prefetched", "a", "b", "c", "d", "e", "f");

        for (int delivery = 1; delivery <= 4; delivery++) {
            try (ReceivingProcess client = ReceivingProcess.start(
                    URI.create(Api.root() + consumersPath("prefetched")),
                    as("client").authorization(),
                    "{\"prefetch\":5,\"maxRedelivery\":4,\"idleTimeout\":\"PT1S\"}")) {
                assertThat(client.held()).isEqualTo("a " + delivery + " " + (delivery > 1));
            }
            await("the broker to find the client gone")
                    .atMost(TIMEOUT)
                    .until(() -> statistic("prefetched", "bindCount") == 0
                            && statistic("prefetched", "inFlightMsgCount") == 0);
        }

        await("the move to the dead message queue").atMost(TIMEOUT).until(() -> depth("prefetched") == 5);
        assertThat(as("monitor").get(MONITOR + "prefetched/msgs").column("deliveryCount"))
                .containsExactly("0", "0", "0", "0", "0");
        assertThat(as("monitor").get(MONITOR + "prefetched/msgs").column("redelivered"))
                .containsOnly("false");
        ApiResponse dead = as("monitor").get(DEAD_MESSAGES_FROM + "prefetched");
        assertThat(dead.column("deathReason")).containsExactly("redelivery");
        assertThat(dead.column("deathCount")).containsExactly("4");
        String consumer = createConsumer("prefetched", "{}");
        assertThat(bodies(as("client").json("POST", consumer + "/messages", "{'max':10}")))
                .containsExactly("b 1 false", "c 1 false", "d 1 false", "e 1 false", "f 1 false");
        as("client").delete(consumer);
    }

    @Test
    void prefetchedMessageIsInFlightOnlyOnceReceived() {
        createOpenQueue("ahead");
        send("ahead", "a", "b", "c", "d", "e", "f");
        String consumer = createConsumer("ahead", "{'prefetch':4}");

        as("client").json("POST", consumer + "/messages", "{'max':1}");

        assertThat(statistic("ahead", "inFlightMsgCount")).isEqualTo(1);
        assertThat(statistic("ahead", "bufferedMsgCount")).isEqualTo(3);
        as("client").delete(consumer);
    }

    private static ApiResponse receiveUntil(String consumer, int count) {
        await().atMost(TIMEOUT).until(() -> statistic("settled", "delayedMsgCount") == 0);
        ApiResponse[] last = new ApiResponse[1];
        await().atMost(TIMEOUT).until(() -> {
            as("client").json("POST", consumer + "/messages", "{'max':" + count + ",'wait':'PT1S'}");
            last[0] = as("client").get(consumer + "/messages");
            return last[0].json().getJsonArray("messages").size() == count;
        });
        return last[0];
    }

    private static String consumersPath(String queue) {
        return "rest/v1/default/QUEUE/" + queue + "/consumers";
    }

    private static String createConsumer(String queue, String options) {
        ApiResponse created = options.contains("\"")
                ? as("client").post(consumersPath(queue), options, "Content-Type", "application/json")
                : as("client").json("POST", consumersPath(queue), options);
        assertThat(created.status()).as(created.text()).isEqualTo(201);
        return consumersPath(queue) + "/" + created.json().getString("consumerId");
    }

    private static void send(String queue, String... texts) {
        for (String text : texts) {
            ApiResponse sent = as("client").post("rest/v1/default/QUEUE/" + queue, text, "Content-Type", "text/plain");
            assertThat(sent.status()).as(sent.text()).isEqualTo(200);
        }
    }

    /** Returns the body, delivery count and redelivered flag of each message. */
    private static List<String> bodies(ApiResponse response) {
        assertThat(response.status()).as(response.text()).isEqualTo(200);
        return response.json().getJsonArray("messages").getValuesAs(JsonObject.class).stream()
                .map(message -> message.getString("body") + " " + message.getInt("deliveryCount") + " "
                        + message.getBoolean("redelivered"))
                .toList();
    }

    private static int statistic(String queue, String name) {
        return as("monitor").get(MONITOR + queue).data().getInt(name);
    }

    /** Creates a queue from which users other than its owner may consume. */
    private static void createOpenQueue(String name, String... attributes) {
        createQueue(
                name,
                Stream.concat(Stream.of("'permission':'consume'"), Stream.of(attributes))
                        .toArray(String[]::new));
    }
}
