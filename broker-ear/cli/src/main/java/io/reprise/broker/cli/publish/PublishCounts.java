package io.reprise.broker.cli.publish;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import jakarta.json.JsonObject;
import java.util.Map;

/** What the broker did with the messages that a command has sent. Only those that it kept count as published. */
final class PublishCounts {
    private long sent;
    private long duplicates;
    private long discarded;

    /** @param response that of a batch, which has counts, or of a single message, which has flags */
    void add(int messages, JsonObject response) {
        sent += messages;
        duplicates += response.getBoolean("duplicate", false) ? 1 : Fields.number(response, "duplicateMsgCount");
        discarded += response.getBoolean("discarded", false) ? 1 : Fields.number(response, "discardedMsgCount");
    }

    long sent() {
        return sent;
    }

    long published() {
        return sent - duplicates - discarded;
    }

    /**
     * Prints the result, and throws if a message was discarded.
     *
     * @param where follows the number of messages
     */
    void report(Session session, String where) {
        session.print(
                Fields.object(Map.of(
                        "publishedMsgCount", published(),
                        "duplicateMsgCount", duplicates,
                        "discardedMsgCount", discarded)),
                "Published " + Fields.messages(published()) + where + "."
                        + (duplicates == 0 ? "" : " The broker dropped " + duplicates + " that it already had."));
        if (discarded > 0) {
            throw ExitCode.FAILED.failure("The broker discarded " + Fields.messages(discarded)
                    + ": the queue's selector does not match, or the queue is discarding messages.");
        }
    }
}
