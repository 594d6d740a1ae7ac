package io.reprise.broker.cli.endpoint;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.cli.terminal.Table;
import io.reprise.broker.cli.terminal.Terminal;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads and prints the causes on a dead message queue.
 *
 * @param where limits them to one source
 */
record DeadLetterCauses(
        Session session, Endpoint deadQueue, @Nullable String where) {

    private static final String ID = "groupId";
    private static final String COUNT = "msgCount";
    private static final String CAUSE = "cause";
    private static final String TEXTS = "texts";
    private static final String INDENT = "  ";

    void print() {
        List<JsonObject> lines = read(where);
        session.print(Fields.array(lines), () -> table().print(rows(lines), session.terminal()));
    }

    /** Shows a line's texts, and returns how many it has. Empty if the id is not a line's, or the line has one text. */
    Optional<Long> previewTexts(String id, Terminal terminal) {
        Optional<JsonObject> line = read((where == null ? "" : where + ",") + Semp.equalTo(ID, id)).stream()
                .findFirst()
                .filter(found -> textCount(found) > 1);
        line.ifPresent(found -> table().print(rows(List.of(found)), terminal));
        return line.map(DeadLetterCauses::textCount);
    }

    private static Table table() {
        return new Table()
                .column("CAUSE ID", ID)
                .column("MESSAGES", COUNT)
                .column("SOURCE", DeadLetterSource::describe)
                .column("REASON", "deathReason")
                .time("LAST", "lastDeathTime")
                .column("CAUSE", CAUSE);
    }

    private static long textCount(JsonObject line) {
        return Fields.rows(line, TEXTS).size() + Fields.number(line, "otherTextCount");
    }

    private static List<JsonObject> rows(List<JsonObject> lines) {
        List<JsonObject> rows = new ArrayList<>();
        for (JsonObject line : lines) {
            if (Fields.text(line, "deathReason").isEmpty()) {
                rows.add(with(line, Map.of(CAUSE, "(not grouped)")));
            } else if (textCount(line) > 1) {
                rows.addAll(lineWithTexts(line));
            } else {
                rows.add(with(line, Map.of(CAUSE, Fields.text(line, CAUSE) + place(line))));
            }
        }
        return rows;
    }

    private static List<JsonObject> lineWithTexts(JsonObject line) {
        String cause = Fields.text(line, "lastRootCauseClass") + place(line) + " (" + textCount(line) + " texts)";
        List<JsonObject> rows = new ArrayList<>(List.of(with(line, Map.of(CAUSE, cause.strip()))));
        long left = Fields.number(line, COUNT);
        for (JsonObject text : Fields.rows(line, TEXTS)) {
            String shown = Fields.text(text, CAUSE);
            rows.add(with(
                    text, Map.of(ID, INDENT + Fields.text(text, ID), CAUSE, shown.isEmpty() ? "" : INDENT + shown)));
            left -= Fields.number(text, COUNT);
        }
        long others = Fields.number(line, "otherTextCount");
        if (others > 0) {
            String rest = "(" + others + (others == 1 ? " other text)" : " other texts)");
            rows.add(Fields.object(Map.of(ID, INDENT + "-", COUNT, Math.max(left, others), CAUSE, INDENT + rest)));
        }
        return rows;
    }

    private static String place(JsonObject group) {
        String frame = Fields.text(group, "thrownAt");
        return frame.isEmpty() ? "" : " at " + frame;
    }

    private static JsonObject with(JsonObject row, Map<String, String> changes) {
        Map<String, Object> fields = new HashMap<>(row);
        fields.putAll(changes);
        return Fields.object(fields);
    }

    /** Reads a second time only if there is more than one page. */
    private List<JsonObject> read(@Nullable String filter) {
        String path = deadQueue.path() + "/deadLetterLines";
        JsonObject page = session.warn(
                awaitCount(path + "?count=100" + (filter == null ? "" : "&where=" + BrokerHttp.encode(filter))));
        return Fields.child(page, "meta").containsKey("paging")
                ? session.semp().list(path, filter, Long.MAX_VALUE)
                : Fields.rows(page, "data");
    }

    /** Repeats the request until the broker has counted all messages, or gains on them no more, and returns the last answer. */
    private JsonObject awaitCount(String request) {
        long before = Long.MAX_VALUE;
        while (true) {
            JsonObject page = session.semp().monitorPage(request);
            long uncounted = Fields.number(Fields.child(page, "meta"), "uncountedMsgCount");
            if (uncounted == 0 || uncounted >= before) {
                return page;
            }
            session.terminal().note("Counting: " + Fields.messages(uncounted) + " to go.");
            before = uncounted;
        }
    }
}
