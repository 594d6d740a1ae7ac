package io.reprise.broker.cli.endpoint;

import io.reprise.broker.cli.argument.Count;
import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import jakarta.json.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Lists the first messages of an endpoint, and prints a note if there are more. */
public final class MessageList {
    private static final int PREVIEW_LENGTH = 60;

    @Option(
            names = {"-n", "--count"},
            paramLabel = "N",
            converter = Count.class,
            description = "List at most N messages. Default: 100.")
    private int count = 100;

    @Option(names = "--newest-first", description = "Start with the newest message.")
    private boolean newestFirst;

    List<JsonObject> read(Session session, Endpoint endpoint, @Nullable String where) {
        // Check the login first: fetch() retries if denied, and WildFly locks a user out after ten wrong passwords.
        session.semp().monitor(endpoint.path());
        List<JsonObject> messages =
                fetch(session.semp(), endpoint.path() + (newestFirst ? "/msgs?order=desc" : "/msgs"), where);
        if (messages.size() <= count) {
            return messages;
        }
        session.terminal().note("Showing the first " + count + " messages. Use --count to see more.");
        return messages.subList(0, count);
    }

    /** Omits the content for a user who may see only the metadata. */
    private List<JsonObject> fetch(Semp semp, String path, @Nullable String where) {
        try {
            return semp.list(path + (newestFirst ? "&" : "?") + "content=true", where, count + 1L);
        } catch (CommandFailure failure) {
            if (failure.exitCode() != ExitCode.DENIED) {
                throw failure;
            }
            return semp.list(path, where, count + 1L);
        }
    }

    public static String preview(JsonObject message) {
        String text = Fields.text(message, "payloadPreview");
        return text.codePointCount(0, text.length()) <= PREVIEW_LENGTH
                ? text
                : text.substring(0, text.offsetByCodePoints(0, PREVIEW_LENGTH)) + "...";
    }
}
