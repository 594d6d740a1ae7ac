package io.reprise.broker.cli.connection;

import io.reprise.broker.cli.terminal.Fields;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The management API of one VPN. Paths are relative to the VPN, and results are the envelope's {@code data}. */
public record Semp(BrokerHttp http, String vpn) {
    private static final int PAGE_SIZE = 100;

    public static String queue(String name) {
        return "/queues/" + BrokerHttp.encode(name);
    }

    /** Returns a comparison for {@code where} in which no character of the value is special. */
    public static String equalTo(String attribute, String value) {
        return attribute + "==" + value.replaceAll("[,*\\\\]", "\\\\$0");
    }

    public JsonObject monitor(String path) {
        return Fields.child(http.get(path("monitor", path)), "data");
    }

    /** Returns the whole envelope. */
    public JsonObject monitorPage(String pathAndQuery) {
        return http.get(path("monitor", pathAndQuery));
    }

    public JsonObject config(String path) {
        return Fields.child(http.get(path("config", path)), "data");
    }

    public JsonObject create(String collection, Map<String, ?> attributes) {
        return Fields.child(http.send("POST", path("config", collection), attributes), "data");
    }

    public JsonObject change(String path, Map<String, ?> attributes) {
        return Fields.child(http.send("PATCH", path("config", path), attributes), "data");
    }

    /** Returns the whole envelope. */
    public JsonObject put(String path) {
        return http.send("PUT", path("config", path), Map.of());
    }

    public void delete(String path) {
        http.delete(path("config", path));
    }

    public JsonObject action(String path, Map<String, ?> fields) {
        return Fields.child(http.send("PUT", path("action", path), fields), "data");
    }

    public JsonObject globalAction(String path) {
        return Fields.child(http.send("PUT", "/SEMP/v2/action" + path, Map.of()), "data");
    }

    public List<JsonObject> list(String collection) {
        return list(collection, null, Long.MAX_VALUE);
    }

    /** Follows cursors rather than links, which may name another host behind a proxy. */
    public List<JsonObject> list(String collection, @Nullable String where, long limit) {
        return readPages(path("monitor", collection), where, limit);
    }

    public List<JsonObject> listGlobal(String collection) {
        return listGlobal(collection, null);
    }

    public List<JsonObject> listGlobal(String collection, @Nullable String where) {
        return readPages("/SEMP/v2/monitor" + collection, where, Long.MAX_VALUE);
    }

    private List<JsonObject> readPages(String path, @Nullable String where, long limit) {
        List<JsonObject> rows = new ArrayList<>();
        visitPages(path, where, limit, rows::addAll);
        return rows;
    }

    /** Counts the rows of a search, which reports no total, without keeping them. */
    public long count(String search) {
        return visitPages(path("monitor", search), null, Long.MAX_VALUE, rows -> {});
    }

    private long visitPages(String path, @Nullable String where, long limit, Consumer<List<JsonObject>> visitor) {
        String query = path
                + (path.contains("?") ? "&" : "?")
                + (where == null ? "" : "where=" + BrokerHttp.encode(where) + "&");
        long count = 0;
        String cursor = "";
        do {
            JsonObject page = http.get(query + "count=" + Math.min(PAGE_SIZE, limit - count)
                    + (cursor.isEmpty() ? "" : "&cursor=" + BrokerHttp.encode(cursor)));
            List<JsonObject> rows = Fields.rows(page, "data");
            visitor.accept(rows);
            count += rows.size();
            cursor = Fields.text(Fields.child(Fields.child(page, "meta"), "paging"), "cursorQuery");
        } while (!cursor.isEmpty() && count < limit);
        return count;
    }

    public String path(String api, String path) {
        return "/SEMP/v2/" + api + "/msgVpns/" + BrokerHttp.encode(vpn) + path;
    }
}
