package com.example.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.Json;
import jakarta.json.JsonObject;
import jakarta.ws.rs.client.Entity;
import jakarta.ws.rs.client.WebTarget;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.ByteArrayInputStream;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeoutException;

/** Manages the queues of the VPN {@code default}. */
public final class Queues {
    private final WebTarget config;
    private final WebTarget action;
    private final WebTarget monitor;

    /** @param reprise an address such as {@code http://localhost:8080/reprise} */
    public Queues(WebTarget reprise) {
        config = reprise.path("SEMP/v2/config/msgVpns/default/queues");
        action = reprise.path("SEMP/v2/action/msgVpns/default/queues");
        monitor = reprise.path("SEMP/v2/monitor/msgVpns/default/queues");
    }

    public void create(String queue, String topicFilter) {
        read(config.request().post(json(Map.of("queueName", queue))));
        WebTarget subscriptions = config.path(encode(queue)).path("subscriptions");
        read(subscriptions.request().post(json(Map.of("subscriptionTopic", topicFilter))));
    }

    /** Jersey's default connector cannot send PATCH. With If-Match, the PUT fails if the queue has changed since the GET. */
    public void change(String queue, Map<String, ?> changes) {
        WebTarget target = config.path(encode(queue));
        Response current = target.request().get();
        String version = current.getHeaderString("ETag");
        Map<String, Object> settings = new HashMap<>(read(current).getJsonObject("data"));
        settings.putAll(changes);
        read(target.request().header("If-Match", version).put(json(settings)));
    }

    public List<String> names() {
        List<String> names = new ArrayList<>();
        WebTarget first = config.queryParam("count", 100).queryParam("select", "queueName");
        for (WebTarget next = first; next != null; ) {
            JsonObject page = read(next.request().get());
            page.getJsonArray("data").forEach(queue -> names.add(queue.asJsonObject().getString("queueName")));
            JsonObject paging = page.getJsonObject("meta").getJsonObject("paging");
            next = paging == null ? null : first.queryParam("cursor", encode(paging.getString("cursorQuery")));
        }
        return names;
    }

    /** Returns the queue's state once its messages from the replay log are on it. After a time-out, the replay continues. */
    public JsonObject replay(String queue, Duration timeout) throws InterruptedException, TimeoutException {
        WebTarget start = action.path(encode(queue)).path("startReplay");
        read(start.request().put(json(Map.of("keepBacklog", true))));
        Instant deadline = Instant.now().plus(timeout);
        while (Instant.now().isBefore(deadline)) {
            JsonObject state = read(monitor.path(encode(queue)).request().get()).getJsonObject("data");
            switch (state.getString("replayState")) {
                case "pending-complete", "complete" -> {
                    return state;
                }
                case "failed" -> throw new IllegalStateException(state.getString("lastReplayFailureReason"));
                default -> Thread.sleep(200);
            }
        }
        throw new TimeoutException("The replay to " + queue + " is still running");
    }

    /** WebTarget would take a slash for a separator, braces for a template, and a percent sign for an escape. */
    static String encode(String name) {
        return URLEncoder.encode(name, UTF_8).replace("+", "%20");
    }

    private static Entity<byte[]> json(Map<String, ?> fields) {
        return Entity.json(Json.createObjectBuilder(fields).build().toString().getBytes(UTF_8));
    }

    private static JsonObject read(Response response) {
        try (response) {
            if (!MediaType.APPLICATION_JSON_TYPE.isCompatible(response.getMediaType()) || !response.hasEntity()) {
                throw new ManagementException("HTTP " + response.getStatus(), response.getStatusInfo().getReasonPhrase());
            }
            JsonObject body = Json.createReader(new ByteArrayInputStream(response.readEntity(byte[].class))).readObject();
            JsonObject error = body.getJsonObject("meta").getJsonObject("error");
            if (error != null) {
                throw new ManagementException(error.getString("status"), error.getString("description"));
            }
            return body;
        }
    }
}
