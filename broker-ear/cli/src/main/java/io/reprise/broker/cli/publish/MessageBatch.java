package io.reprise.broker.cli.publish;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Response;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.model.json.MessageDocument;
import io.reprise.broker.model.message.Message;
import io.reprise.broker.model.message.MessageText;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Collects messages for one request, of which the broker stores all or none. */
final class MessageBatch {
    private static final int MAX_MESSAGES = 1_000;
    private static final int FULL_CHARACTERS = 2_000_000;

    /** A message, and the number of its line in the input. */
    record Entry(long line, Message message, String document) {}

    private final List<Entry> entries = new ArrayList<>();
    private long characters;

    void add(long line, Message message) {
        String document = MessageDocument.write(message).toString();
        entries.add(new Entry(line, message, document));
        characters += document.length();
    }

    boolean isFull() {
        return entries.size() >= MAX_MESSAGES || characters >= FULL_CHARACTERS;
    }

    /** Returns the messages, and starts a new batch. */
    List<Entry> take() {
        List<Entry> taken = List.copyOf(entries);
        entries.clear();
        characters = 0;
        return taken;
    }

    /**
     * Sends several messages, and returns the response. Returns empty if there is at most one, or if the broker stored none. The caller
     * then sends them one by one, because a rejection does not name the message that caused it.
     */
    static Optional<JsonObject> trySend(Session session, List<Entry> batch) {
        try {
            return batch.size() > 1 ? Optional.of(send(session, batch)) : Optional.empty();
        } catch (CommandFailure failure) {
            if (failure.exitCode() == ExitCode.UNKNOWN) {
                throw ExitCode.UNKNOWN.failure("The request held the %d lines up to line %d. %s"
                        .formatted(batch.size(), batch.get(batch.size() - 1).line(), failure.getMessage()));
            }
            return Optional.empty();
        }
    }

    static JsonObject sendAlone(Session session, Message message) {
        MessageBatch single = new MessageBatch();
        single.add(1, message);
        try {
            return send(session, single.take());
        } catch (CommandFailure failure) {
            throw failure.exitCode()
                    .failure(String.valueOf(failure.getMessage()).replaceFirst("^messages\\[0]: ", ""));
        }
    }

    private static JsonObject send(Session session, List<Entry> batch) {
        String request = batch.stream().map(Entry::document).collect(Collectors.joining(",", "{\"messages\":[", "]}"));
        Response response = session.http()
                .send(
                        "POST",
                        "/rest/v1/" + BrokerHttp.encode(session.vpn()),
                        Map.of("Content-Type", "application/json"),
                        MessageText.encodeJson(request));
        try {
            return response.json();
        } catch (CommandFailure failure) {
            throw response.isRefusal() ? failure : ExitCode.UNKNOWN.failure(String.valueOf(failure.getMessage()));
        }
    }
}
