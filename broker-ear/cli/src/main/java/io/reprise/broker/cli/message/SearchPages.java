package io.reprise.broker.cli.message;

import io.reprise.broker.cli.argument.Count;
import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** Reads the pages of a search until it has enough matches or the time is up. */
final class SearchPages {

    private static final int PAGE_SIZE = 100;
    private static final int REQUEST_SECONDS = 10;

    @Option(
            names = {"-n", "--count"},
            paramLabel = "N",
            converter = Count.class,
            description = "List at most N messages. Default: 100.")
    private int count = 100;

    @Option(
            names = "--time-limit",
            paramLabel = "DURATION",
            description = "Stop searching after this time, and exit with 1. Default: 30s.")
    private Duration timeLimit = Duration.ofSeconds(30);

    @Option(names = "--cursor", paramLabel = "CURSOR", description = "Continue a search that stopped early.")
    private String cursor = "";

    /**
     * Passes the matches to {@code print}, and returns their number.
     *
     * @param query a path of the monitor API with at least one parameter
     */
    int run(Session session, String query, Consumer<List<JsonObject>> print) {
        long startNanos = System.nanoTime();
        List<JsonObject> rows = new ArrayList<>();
        String next = cursor;
        JsonObject withWarnings = JsonValue.EMPTY_JSON_OBJECT;
        do {
            long seconds = remaining(startNanos).toSeconds() + 1;
            JsonObject page = session.semp()
                    .monitorPage(query + "&count=" + Math.min(PAGE_SIZE, count - rows.size()) + "&timeLimit="
                            + Math.max(1, Math.min(REQUEST_SECONDS, seconds))
                            + (next.isEmpty() ? "" : "&cursor=" + BrokerHttp.encode(next)));
            rows.addAll(Fields.rows(page, "data"));
            withWarnings = Fields.child(page, "meta").containsKey("warnings") ? page : withWarnings;
            next = Fields.text(Fields.child(Fields.child(page, "meta"), "paging"), "cursorQuery")
                    .replaceFirst("^cursor=([^&]*).*", "$1");
        } while (!next.isEmpty() && rows.size() < count && remaining(startNanos).compareTo(Duration.ZERO) > 0);
        print.accept(rows);
        session.warn(withWarnings);
        if (!next.isEmpty() && rows.size() < count) {
            throw ExitCode.FAILED.failure("The time limit ended the search. Continue with --cursor " + next);
        }
        if (!next.isEmpty()) {
            session.terminal().note("There may be more matches. Continue with --cursor " + next);
        }
        return rows.size();
    }

    private Duration remaining(long startNanos) {
        return timeLimit.minusNanos(System.nanoTime() - startNanos);
    }

    /** Returns whether this continues a search, whose earlier pages may have had matches. */
    boolean isContinued() {
        return !cursor.isEmpty();
    }
}
