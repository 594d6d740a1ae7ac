package io.reprise.broker.it.suite;

import io.reprise.broker.model.spi.wire.ListenerView;
import io.reprise.broker.model.spi.wire.Protocol;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.jboss.dmr.ModelNode;

/**
 * A test client for a running broker's HTTP API, with methods to publish, manage queues and wait for them to drain. It
 * works on one VPN, initially {@code default}. A rejected request throws an {@link IllegalStateException} with the
 * response. Thread-safe.
 */
public final class RepriseClient {

    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private static final Set<String> REPLAYED_STATES = Set.of("pending-complete", "complete");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final URI root;
    private final String user;
    private final String password;
    private final String vpn;

    /**
     * Creates a client without sending a request.
     *
     * @param server the server's base URI, {@code http://host:port}
     * @param user a user with all the {@code reprise-…} roles
     * @param password the user's password
     */
    public RepriseClient(URI server, String user, String password) {
        this("default", server.resolve("/reprise/"), user, password);
    }

    private RepriseClient(String vpn, URI root, String user, String password) {
        this.root = root;
        this.user = user;
        this.password = password;
        this.vpn = vpn;
    }

    /** Returns {@code http://host:port}. With {@link #user} and {@link #password}, it lets a test connect a client of its own. */
    public URI server() {
        return URI.create(root.getScheme() + "://" + root.getRawAuthority());
    }

    public String user() {
        return user;
    }

    public String password() {
        return password;
    }

    private String authorization() {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    /** Returns a client for another VPN, with the same broker and user. */
    public RepriseClient ofVpn(String name) {
        return new RepriseClient(urlEncode(name), root, user, password);
    }

    /** Creates a closed VPN, which is active when this returns. */
    public void createVpn(String name) {
        ModelNode body = new ModelNode();
        body.get("msgVpnName").set(name);
        call("POST", "SEMP/v2/config/msgVpns", body);
    }

    /** Deletes an empty VPN. */
    public void deleteVpn(String name) {
        call("DELETE", "SEMP/v2/config/msgVpns/" + urlEncode(name), new ModelNode());
    }

    /** Deletes a queue with its messages. */
    public void deleteQueue(String queue) {
        configure("DELETE", queuePath(queue), Map.of());
    }

    /** Sends a persistent text message to a topic; returns when it is stored durably. */
    public void publish(String topic, String text) {
        send("rest/v1/" + vpn + "/TOPIC/" + encodeTopic(topic), text);
    }

    /** Sends a persistent text message to a queue; returns when it is stored durably. */
    public void sendToQueue(String queue, String text) {
        send("rest/v1/" + vpn + "/QUEUE/" + urlEncode(queue), text);
    }

    /**
     * Sends any request under {@code SEMP/v2/config/msgVpns/<vpn>/}.
     *
     * @param path the URL-encoded relative path of the object or collection
     * @param attributes Boolean, Number or text values by their SEMP names
     * @return the response's {@code data}
     */
    public ModelNode configure(String method, String path, Map<String, Object> attributes) {
        ModelNode body = new ModelNode();
        attributes.forEach((name, value) -> body.get(name).set(modelValue(value)));
        return call(method, "SEMP/v2/config/msgVpns/" + vpn + (path.isEmpty() ? "" : "/" + path), body)
                .get("data");
    }

    /** Changes some of the VPN's own settings. */
    public void changeVpn(Map<String, Object> attributes) {
        configure("PATCH", "", attributes);
    }

    /** Creates a queue. The attributes use their SEMP names. */
    public void createQueue(String queue, Map<String, Object> attributes) {
        ModelNode body = new ModelNode();
        body.get("queueName").set(queue);
        attributes.forEach((name, value) -> body.get(name).set(modelValue(value)));
        call("POST", "SEMP/v2/config/msgVpns/" + vpn + "/queues", body);
    }

    /** Changes attributes of a queue, by their SEMP names. */
    public void changeQueue(String queue, Map<String, Object> attributes) {
        configure("PATCH", queuePath(queue), attributes);
    }

    /** Subscribes a queue to a topic filter. */
    public void subscribe(String queue, String filter) {
        configure("POST", queuePath(queue) + "/subscriptions", Map.of("subscriptionTopic", filter));
    }

    /** Returns whether the queue exists. */
    public boolean hasQueue(String queue) {
        return !configure("GET", "queues?where=queueName==" + urlEncode(queue), Map.of())
                .asList()
                .isEmpty();
    }

    /** Returns the number of temporary topic endpoints. */
    public int temporaryTopicEndpoints() {
        return monitor("topicEndpoints?where=topicEndpointName==" + urlEncode("#TEMP/*"))
                .asList()
                .size();
    }

    /** Removes a subscription from a queue. Messages that are already queued stay. */
    public void unsubscribe(String queue, String filter) {
        configure("DELETE", queuePath(queue) + "/subscriptions/" + urlEncode(filter), Map.of());
    }

    /** Creates the VPN's replay log, with ingress and egress enabled. The attributes use their SEMP names. */
    public void createReplayLog(String log, Map<String, Object> attributes) {
        ModelNode body = new ModelNode();
        body.get("replayLogName").set(log);
        body.get("ingressEnabled").set(true);
        body.get("egressEnabled").set(true);
        attributes.forEach((name, value) -> body.get(name).set(modelValue(value)));
        call("POST", "SEMP/v2/config/msgVpns/" + vpn + "/replayLogs", body);
    }

    /** Changes attributes of the VPN's replay log, by their SEMP names. */
    public void changeReplayLog(String log, Map<String, Object> attributes) {
        configure("PATCH", "replayLogs/" + urlEncode(log), attributes);
    }

    /** Returns the name of the VPN's replay log, if it has one. */
    public Optional<String> replayLog() {
        return configure("GET", "replayLogs", Map.of()).asList().stream()
                .map(log -> log.get("replayLogName").asString())
                .findFirst();
    }

    /** Deletes the VPN's replay log with its messages. */
    public void deleteReplayLog(String log) {
        configure("DELETE", "replayLogs/" + urlEncode(log), Map.of());
    }

    /**
     * Starts a replay on a queue, or previews it with {@code dryRun}.
     *
     * @param attributes the attributes of {@code startReplay}; empty to replay the whole log
     * @return the response's {@code data}, which describes the selected range
     */
    public ModelNode startReplay(String queue, Map<String, Object> attributes) {
        ModelNode body = new ModelNode().setEmptyObject();
        attributes.forEach((name, value) -> body.get(name).set(modelValue(value)));
        return call("PUT", action(queue, "startReplay"), body).get("data");
    }

    /** Names the present position in the log, replacing a restore point of that name. */
    public void createRestorePoint(String name) {
        configure("POST", "restorePoints", Map.of("restorePointName", name, "replace", true));
    }

    /**
     * Pauses delivery, waits until the open transactions have ended, runs a backup, and names its exact position. Fails if all that takes
     * more than a minute.
     *
     * @param queues the application's queues; empty for all durable endpoints
     */
    public void createRestorePoint(String name, List<String> queues, Runnable backup) {
        String pauses = "SEMP/v2/action/msgVpns/" + vpn + "/deliveryPauses";
        ModelNode body = new ModelNode();
        queues.forEach(body.get("queueNames").setEmptyList()::add);
        String id = call("POST", pauses, body).get("data", "deliveryPauseId").asString();
        try {
            Awaitility.await("the end of the open transactions")
                    .atMost(Duration.ofSeconds(50))
                    .pollDelay(Duration.ZERO)
                    .pollInterval(POLL_INTERVAL)
                    .until(() -> call("GET", pauses + "/" + id, new ModelNode())
                            .get("data", "state")
                            .asString()
                            .equals("paused"));
            backup.run();
            configure(
                    "POST", "restorePoints", Map.of("restorePointName", name, "replace", true, "deliveryPauseId", id));
        } finally {
            call("DELETE", pauses + "/" + id, new ModelNode());
        }
    }

    /**
     * Stops delivery from the queues, runs a restore, and waits until the work since a restore point is redone in its original order.
     *
     * @param options those of the management API, such as {@code dropSends}
     * @param timeout for the open transactions, and again for the redo
     */
    public void recover(
            String point, List<String> queues, Map<String, Object> options, Runnable restore, Duration timeout) {
        String recoveries = "SEMP/v2/action/msgVpns/" + vpn + "/recoveries";
        ModelNode body = new ModelNode();
        options.forEach((name, value) -> body.get(name).set(modelValue(value)));
        body.get("restorePoint").set(point);
        queues.forEach(body.get("queueNames").setEmptyList()::add);
        String path = recoveries + "/"
                + call("POST", recoveries, body).get("data", "recoveryId").asLong();
        awaitRecovery(path, "stopping", "stopped", timeout);
        restore.run();
        call("PUT", path + "/redo", new ModelNode().setEmptyObject());
        awaitRecovery(path, "redoing", "complete", timeout);
    }

    private void awaitRecovery(String path, String passing, String expected, Duration timeout) {
        ModelNode status = Awaitility.await("the recovery")
                .atMost(timeout)
                .pollDelay(Duration.ZERO)
                .pollInterval(POLL_INTERVAL)
                .until(
                        () -> call("GET", path, new ModelNode()).get("data"),
                        found -> !found.get("state").asString().equals(passing));
        if (!status.get("state").asString().equals(expected)) {
            throw new IllegalStateException(
                    "The recovery is " + status.get("state").asString() + ". "
                            + status.get("reason").asString());
        }
    }

    /** Replays what a queue has acknowledged since a restore point. Its waiting messages stay. */
    public void replayFromRestorePoint(String queue, String name) {
        startReplay(queue, Map.of("restorePoint", name));
    }

    /** Cancels the running replay of a queue. */
    public void cancelReplay(String queue) {
        call("PUT", action(queue, "cancelReplay"), new ModelNode().setEmptyObject());
    }

    /** Copies a message from the replay log to a queue, and returns the copy's id. */
    public String copyFromReplayLog(String queue, String replicationGroupMsgId) {
        ModelNode body = new ModelNode();
        body.get("replicationGroupMsgId").set(replicationGroupMsgId);
        return call("PUT", action(queue, "copyMsgFromReplayLog"), body)
                .get("data", "replicationGroupMsgId")
                .asString();
    }

    /** Waits until all replayed messages are on the queue and live messages follow. Fails on timeout. */
    public void awaitReplayed(String queue, Duration timeout) {
        Awaitility.await("the replay of queue " + queue)
                .atMost(timeout)
                .pollInterval(POLL_INTERVAL)
                .until(() -> REPLAYED_STATES.contains(text(statistics(queue), "replayState")));
    }

    /** Waits until everything that was published before the last replay joined the live messages has left the queue. Fails on timeout. */
    public void awaitCaughtUp(String queue, Duration timeout) {
        Awaitility.await("the consumers of queue " + queue + " to catch up")
                .atMost(timeout)
                .pollInterval(POLL_INTERVAL)
                .until(() -> text(statistics(queue), "replayCaughtUp").equals("true"));
    }

    private static String text(Map<String, ModelNode> statistics, String name) {
        ModelNode value = statistics.get(name);
        return value == null ? "" : value.asString();
    }

    private String action(String queue, String action) {
        return "SEMP/v2/action/msgVpns/" + vpn + "/queues/" + urlEncode(queue) + "/" + action;
    }

    /** Returns the queue's statistics by their names in the monitor API, such as {@code spooledMsgCount}. */
    public Map<String, ModelNode> statistics(String queue) {
        return monitor(queuePath(queue)).asPropertyList().stream()
                .collect(Collectors.toUnmodifiableMap(
                        org.jboss.dmr.Property::getName, org.jboss.dmr.Property::getValue));
    }

    /** Returns one of the queue's statistics. */
    public long statistic(String queue, String name) {
        ModelNode value = statistics(queue).get(name);
        if (value == null) {
            throw new IllegalStateException("The statistics of queue " + queue + " have no " + name);
        }
        return value.asLong();
    }

    /** Returns the number of prepared transaction branches that are not yet committed or rolled back. */
    public int preparedBranches() {
        return call("GET", "SEMP/v2/monitor/msgVpns/" + vpn, new ModelNode())
                .get("data", "preparedBranches")
                .asInt();
    }

    /** Returns the details of the active alarms of one name, such as {@code destination-split}; at most 100. */
    public List<String> alarms(String name) {
        return monitor("alarms?count=100&where=active==true,alarmName==" + name).asList().stream()
                .map(alarm -> alarm.get("detail").asString())
                .toList();
    }

    /** Waits until a listener, such as {@code amqp}, {@code mqtts} or {@code ws}, is open, and returns its URI. */
    public URI awaitListener(String scheme, Duration timeout) {
        return Awaitility.await("the " + scheme + " listener")
                .atMost(timeout)
                .pollInterval(POLL_INTERVAL)
                .until(
                        () -> listeners()
                                .filter(uri -> uri.getScheme().equals(scheme))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private Stream<URI> listeners() {
        return monitor("listeners").asList().stream()
                .map(row -> new ListenerView(
                                Protocol.valueOf(row.get("protocol").asString().toUpperCase(Locale.ROOT)),
                                row.get("tlsEnabled").asBoolean(),
                                row.get("webSocketEnabled").asBoolean(false),
                                row.get("address").asString(),
                                row.get("port").asInt())
                        .uri());
    }

    /** Returns the number of messages on the queue, including those in flight. */
    public long depth(String queue) {
        return statistic(queue, "spooledMsgCount");
    }

    /** Waits until the queue is empty, including messages in flight. Fails on timeout. */
    public void awaitDrained(String queue, Duration timeout) {
        Awaitility.await("queue " + queue + " to be drained")
                .atMost(timeout)
                .pollInterval(POLL_INTERVAL)
                .until(() -> depth(queue) == 0);
    }

    /** Waits until the queue exists and has at least this many active consumers. */
    public void awaitConsumers(String queue, int consumers, Duration timeout) {
        Awaitility.await(consumers + " consumers on queue " + queue)
                .atMost(timeout)
                .pollInterval(POLL_INTERVAL)
                .ignoreExceptionsInstanceOf(IllegalStateException.class)
                .until(() -> statistic(queue, "activeFlows") >= consumers);
    }

    /** Deletes all messages of the queue except those in their first attempt, and returns their number. */
    public long purge(String queue) {
        return call("PUT", action(queue, "deleteMsgs"), new ModelNode().setEmptyObject())
                .get("data", "deletedMsgCount")
                .asLong();
    }

    /**
     * Waits until the adapter, the database and each VPN's commit thread are ready.
     *
     * @throws IllegalStateException on timeout, with the broker's health checks in the message
     */
    public void awaitReady(Duration timeout) {
        try {
            Awaitility.await("the broker to be ready")
                    .atMost(timeout)
                    .pollInterval(POLL_INTERVAL)
                    .until(this::allChecksAreUp);
        } catch (ConditionTimeoutException notReady) {
            throw new IllegalStateException(
                    "The broker isn't ready: "
                            + exchange("GET", "health/ready", BodyPublishers.noBody(), "application/json")
                                    .body(),
                    notReady);
        }
    }

    /** The HTTP status is not enough, because it is 200 as soon as any VPN is active. */
    private boolean allChecksAreUp() {
        HttpResponse<String> ready = exchange("GET", "health/ready", BodyPublishers.noBody(), "application/json");
        return ready.statusCode() == 200 && !ready.body().contains("\"DOWN\"");
    }

    /** Returns the broker's health checks as JSON, even if one of them is down. */
    public String health() {
        return exchange("GET", "health", BodyPublishers.noBody(), "application/json")
                .body();
    }

    private ModelNode monitor(String path) {
        return call("GET", "SEMP/v2/monitor/msgVpns/" + vpn + "/" + path, new ModelNode())
                .get("data");
    }

    private static String queuePath(String queue) {
        return "queues/" + urlEncode(queue);
    }

    private void send(String path, String text) {
        requireOk(path, exchange("POST", path, BodyPublishers.ofString(text), "text/plain; charset=utf-8"));
    }

    private ModelNode call(String method, String path, ModelNode body) {
        BodyPublisher publisher =
                body.isDefined() ? BodyPublishers.ofString(body.toJSONString(true)) : BodyPublishers.noBody();
        return ModelNode.fromJSONString(requireOk(path, exchange(method, path, publisher, "application/json"))
                .body());
    }

    private HttpResponse<String> exchange(String method, String path, BodyPublisher body, String type) {
        HttpRequest request = HttpRequest.newBuilder(root.resolve(path))
                .timeout(REQUEST_TIMEOUT)
                .header("Authorization", authorization())
                .header("Content-Type", type)
                .method(method, body)
                .build();
        try {
            return http.send(request, BodyHandlers.ofString());
        } catch (IOException failure) {
            throw new UncheckedIOException(method + " " + request.uri() + ": " + failure, failure);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted in " + method + " " + request.uri(), interrupted);
        }
    }

    private static HttpResponse<String> requireOk(String path, HttpResponse<String> response) {
        if (response.statusCode() != 200) {
            throw new IllegalStateException(path + " was answered " + response.statusCode() + ": " + response.body());
        }
        return response;
    }

    private static ModelNode modelValue(Object value) {
        ModelNode node = new ModelNode();
        if (value instanceof Boolean flag) {
            return node.set(flag);
        }
        return value instanceof Number number ? node.set(number.longValue()) : node.set(value.toString());
    }

    private static String encodeTopic(String topic) {
        return Arrays.stream(topic.split("/", -1)).map(RepriseClient::urlEncode).collect(Collectors.joining("/"));
    }

    private static String urlEncode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
