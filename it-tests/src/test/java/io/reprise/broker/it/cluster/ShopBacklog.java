package io.reprise.broker.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.reprise.broker.it.fixture.Api;
import io.reprise.broker.it.fixture.ApiResponse;
import io.reprise.broker.it.shop.Shop;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Numbered messages with groups that wait on two interleaved queues. Each read checks that they are whole and in order. */
final class ShopBacklog {
    private static final List<String> QUEUES = List.of("returns", "reviews");
    private static final int BATCH = 1_000;
    private static final int GROUPS = 701;

    private final Shop shop;
    private final BitSet waiting = new BitSet();

    ShopBacklog(Shop shop, int messages) {
        this.shop = shop;
        QUEUES.forEach(queue -> shop.broker().createQueue(queue, Map.of("maxRedelivery", 0)));
        Api api = shop.api();
        for (int from = 0; from < messages; from += BATCH) {
            post(
                    api,
                    "rest/v1/default",
                    IntStream.range(from, Math.min(messages, from + BATCH))
                            .mapToObj(number -> """
                            {"destination":"/QUEUE/%s","body":"%d","properties":{"JMSXGroupID":"g%d"}}""".formatted(queueOf(number), number, number % GROUPS))
                            .collect(Collectors.joining(",", "{\"messages\":[", "]}")));
        }
        waiting.set(0, messages);
    }

    private static String queueOf(int number) {
        return QUEUES.get(number % 3 == 0 ? 0 : 1);
    }

    /** Acknowledges every seventh of each queue's first messages, and leaves the others. */
    void consumeScattered() {
        QUEUES.forEach(queue -> consume(queue, BATCH, position -> position % 7 == 3));
    }

    void consumeAll() {
        QUEUES.forEach(queue -> consume(queue, Integer.MAX_VALUE, position -> true));
    }

    private void consume(String queue, int limit, IntPredicate acknowledged) {
        List<Integer> expected = waitingOn(queue).limit(limit).boxed().toList();
        Api api = shop.api();
        String consumers = "rest/v1/default/QUEUE/" + queue + "/consumers";
        String consumer = consumers + "/"
                + post(api, consumers, "{\"prefetch\":" + BATCH + "}").getString("consumerId");
        int position = 0;
        while (position < expected.size()) {
            List<JsonObject> messages = post(
                            api,
                            consumer + "/messages",
                            "{\"max\":" + Math.min(BATCH, expected.size() - position) + "}")
                    .getJsonArray("messages")
                    .getValuesAs(JsonObject.class);
            assertThat(messages).as("%s from position %d", queue, position).isNotEmpty();
            List<String> tokens = new ArrayList<>();
            for (JsonObject message : messages) {
                int number = expected.get(position);
                assertThat(message.getString("body")).isEqualTo(Integer.toString(number));
                if (acknowledged.test(position++)) {
                    tokens.add(message.getString("token"));
                    waiting.clear(number);
                }
            }
            if (!tokens.isEmpty()) {
                post(
                        api,
                        consumer + "/settlements",
                        Json.createObjectBuilder(Map.of("accept", tokens))
                                .build()
                                .toString());
            }
        }
        assertThat(api.delete(consumer).status()).isEqualTo(204);
        assertThat(shop.broker().depth(queue))
                .as(queue)
                .isEqualTo(waitingOn(queue).count());
    }

    private IntStream waitingOn(String queue) {
        return waiting.stream().filter(number -> queueOf(number).equals(queue));
    }

    private static JsonObject post(Api api, String path, String json) {
        ApiResponse response = api.json("POST", path, json);
        assertThat(response.status()).as(response::text).isIn(200, 201);
        return response.json();
    }
}
