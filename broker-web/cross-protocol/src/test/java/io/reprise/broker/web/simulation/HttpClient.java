package io.reprise.broker.web.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.reprise.broker.web.HttpCalls;
import io.reprise.broker.web.TestResponse;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** An application that publishes and polls over HTTP. Its requests may reach another node than the one that has its consumer. */
final class HttpClient extends Client {
    private final HttpCalls calls;

    /** A send with a publisher sequence that got no answer, and is repeated until it is confirmed. */
    private Unit unanswered;

    HttpClient(String name, Round round, Dice dice) throws IOException {
        super(name, round, dice);
        int port = connectThroughProxy(node -> node.web.root().getPort());
        calls = new HttpCalls(
                URI.create("http://127.0.0.1:" + port + "/reprise/rest/v1/" + round.vpn.name + "/"), "client");
    }

    @Override
    void connectOnce() throws IOException {
        Optional<String> queue = drawEndpoint();
        if (queue.isEmpty()) {
            return;
        }
        String options = "{'idleTimeout':'PT2S','prefetch':%d%s}"
                .formatted(dice.pick(1, 5, 50), misbehaves(15) ? ",'selector':'" + Vpn.SELECTOR + "'" : "");
        connecting(queue.get() + ", " + options);
        String consumers = "QUEUE/" + URLEncoder.encode(queue.get(), UTF_8) + "/consumers";
        String consumer = consumers + "/" + post(consumers, options).getString("consumerId");
        try {
            for (int left = dice.pick(5, 30); left > 0 && round.needsConsumer(queue.get()); left--) {
                poll(consumer, queue.get());
                for (int more = dice.below(4); more > 0 && round.maySend(); more--) {
                    publish();
                }
                restIfIdle();
            }
        } finally {
            calls.delete(consumer);
        }
    }

    private void poll(String consumer, String queue) throws IOException {
        String request = "{'max':" + dice.pick(1, 5, 20) + ",'wait':'PT0S'}";
        String settlement = misbehaves(30) ? dice.pick("release", "fail", "reject") : "accept";
        Map<String, Unit> byToken = new LinkedHashMap<>();
        for (JsonObject message :
                post(consumer + "/messages", request).getJsonArray("messages").getValuesAs(JsonObject.class)) {
            Unit unit = newUnit();
            unit.rejects = settlement.equals("reject");
            String body = message.getString("body");
            received(
                    unit,
                    queue,
                    message.containsKey("encoding")
                            ? new String(Base64.getDecoder().decode(body), UTF_8)
                            : body);
            byToken.put(message.getString("token"), unit);
        }
        if (!byToken.isEmpty()) {
            settle(consumer, settlement, byToken);
        }
    }

    private void settle(String consumer, String settlement, Map<String, Unit> byToken) throws IOException {
        if (settlement.equals("accept")) {
            byToken.values().forEach(Unit::submitted);
        }
        String request = "{'%s':['%s']}".formatted(settlement, String.join("','", byToken.keySet()));
        JsonObject results = post(consumer + "/settlements", request).getJsonObject("settlements");
        note("settled " + results);
        byToken.forEach((token, unit) -> {
            if (results.getString(token).equals("accepted")) {
                unit.confirmed();
            }
        });
    }

    private void publish() {
        boolean repeats = unanswered != null;
        Unit unit = repeats ? unanswered : newUnit();
        SentMessage message =
                repeats ? unit.sends.get(0) : drawMessage(unit, dice.oneOf(Vpn.DESTINATIONS), Integer.MAX_VALUE);
        unit.submitted();
        unanswered = unit;
        TestResponse answer = checked(calls.post(
                message.queue().map(queue -> "QUEUE/" + queue).orElse("TOPIC/" + message.topic()),
                message.body(),
                "Content-Type",
                dice.pick("text/plain", "application/octet-stream"),
                "Solace-Correlation-ID",
                message.key(),
                "Solace-Priority",
                String.valueOf(message.priority()),
                "Solace-Time-To-Live-In-ms",
                String.valueOf(message.ttlMillis()),
                "Solace-User-Property-k",
                message.k() + "; type=int32",
                "Reprise-Publisher-Id",
                name,
                "Reprise-Publisher-Sequence",
                String.valueOf(message.number())));
        note("got " + answer.text() + " for " + message.key());
        unanswered = answer.status() == 504 ? unit : null;
        if (answer.status() == 200) {
            unit.confirmed();
        } else if (answer.status() != 504 && !repeats) {
            unit.refused();
        }
    }

    private JsonObject post(String path, String json) throws IOException {
        TestResponse answer = checked(calls.json("POST", path, json));
        if (answer.status() >= 300) {
            throw new IOException(answer.status() + " " + answer.text());
        }
        return answer.json();
    }

    private TestResponse checked(TestResponse answer) {
        // An empty answer comes from the test's Undertow while it undeploys.
        if (answer.status() == 500 && !answer.text().isEmpty()) {
            round.journal.violation(name + " got an internal error: " + answer.response() + " " + answer.text());
        }
        return answer;
    }
}
