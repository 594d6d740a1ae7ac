package io.reprise.broker.cli.endpoint;

import static io.reprise.broker.cli.endpoint.DeadLetterCommands.DEFAULT_QUEUE;

import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import jakarta.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The dead letters on one queue, or those of them that failed on one endpoint.
 *
 * @param origin the fields that name that endpoint in the management API; empty for any
 */
public record DeadLetterSource(Endpoint deadQueue, Map<String, String> origin) {
    private static final String NAME = "deathEndpointName";
    private static final String TYPE = "deathEndpointType";
    private static final String QUEUE = "queue";
    private static final String TOPIC_ENDPOINT = "topicEndpoint";

    /**
     * A name is that of a queue, or else of a topic endpoint.
     *
     * @param deadQueue null for the endpoint's own. If it is given, the endpoint may have been deleted
     */
    public static DeadLetterSource of(
            Semp semp, @Nullable String name, boolean topicEndpoint, @Nullable String deadQueue) {
        if (name == null && topicEndpoint) {
            throw ExitCode.USAGE.failure("--topic-endpoint needs the endpoint's name.");
        }
        if (name == null || (name.equals(DEFAULT_QUEUE) && !topicEndpoint)) {
            return new DeadLetterSource(Endpoint.queue(deadQueue == null ? DEFAULT_QUEUE : deadQueue), Map.of());
        }
        Endpoint topic = new Endpoint(Endpoint.Kind.TOPIC_ENDPOINT, name);
        if (topicEndpoint) {
            return deadQueue == null ? of(semp, topic) : on(deadQueue, topic);
        }
        CommandFailure missing = null;
        for (Endpoint candidate : List.of(Endpoint.queue(name), topic)) {
            try {
                DeadLetterSource own = of(semp, candidate);
                return deadQueue == null ? own : on(deadQueue, candidate);
            } catch (CommandFailure failure) {
                if (failure.exitCode() != ExitCode.NOT_FOUND) {
                    throw failure;
                }
                missing = missing == null ? failure : missing;
            }
        }
        if (deadQueue == null) {
            throw Objects.requireNonNull(missing);
        }
        return new DeadLetterSource(Endpoint.queue(deadQueue), Map.of(NAME, name));
    }

    static DeadLetterSource of(Semp semp, Endpoint endpoint) {
        String name = Fields.text(semp.monitor(endpoint.path()), "deadMsgQueue");
        return on(name.isEmpty() ? DEFAULT_QUEUE : name, endpoint);
    }

    private static DeadLetterSource on(String deadQueue, Endpoint endpoint) {
        Map<String, String> origin = new LinkedHashMap<>(Map.of(NAME, endpoint.name()));
        origin.put(TYPE, endpoint.kind() == Endpoint.Kind.QUEUE ? QUEUE : TOPIC_ENDPOINT);
        return new DeadLetterSource(Endpoint.queue(deadQueue), origin);
    }

    /** Whether these are only the dead letters of a queue, beside which a topic endpoint may have the same name. */
    boolean isOfQueue() {
        return QUEUE.equals(origin.get(TYPE));
    }

    /** Returns the condition for a list, or null for all dead letters. */
    public @Nullable String where() {
        return origin.isEmpty()
                ? null
                : origin.entrySet().stream()
                        .map(field -> Semp.equalTo(field.getKey(), field.getValue()))
                        .collect(Collectors.joining(","));
    }

    String where(String cause) {
        return (origin.isEmpty() ? "" : where() + ",")
                + Semp.equalTo("deadLetterGroupId", cause.toLowerCase(Locale.ROOT));
    }

    /** Returns the path of a dead letter, and throws if it failed on another endpoint. */
    String require(Semp semp, long msgId) {
        String path = deadQueue.path() + "/msgs/" + msgId;
        JsonObject message = semp.monitor(path);
        if (!origin.entrySet().stream()
                .allMatch(field -> Fields.text(message, field.getKey()).equals(field.getValue()))) {
            throw ExitCode.FAILED.failure("The message came from another endpoint: '" + Fields.text(message, NAME)
                    + "'." + (isOfTopicEndpoint(message) ? " To name that topic endpoint, add --topic-endpoint." : ""));
        }
        return path;
    }

    /** Returns the source of a dead letter or a cause, for a table. A queue and a topic endpoint can have the same name. */
    static String describe(JsonObject row) {
        return (isOfTopicEndpoint(row) ? "topic endpoint " : "") + Fields.text(row, NAME);
    }

    private static boolean isOfTopicEndpoint(JsonObject row) {
        return Fields.text(row, TYPE).equals(TOPIC_ENDPOINT);
    }
}
