package io.reprise.broker.cli.status;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Response;
import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.model.build.BuildInfo;
import jakarta.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the files of a support bundle. It is needed most when the broker is in trouble, so a part that fails is only noted. */
final class SupportBundle {
    private static final int MAX_ROWS = 10_000;
    private static final List<String> COLLECTIONS = List.of(
            "queues", "topicEndpoints", "replayLogs", "activations", "restDeliveryPoints", "listeners", "transactions");

    /** The API never returns passwords, but many webhooks have a token in their path. */
    private static final Pattern WEBHOOK_PATH =
            Pattern.compile("(\"postRequestTarget\"\\s*:\\s*)\"(?:[^\"\\\\]++|\\\\.)*+\"");

    private final Session session;
    private final Map<String, String> files = new TreeMap<>();
    private final List<String> missing = new ArrayList<>();

    private SupportBundle(Session session) {
        this.session = session;
    }

    static SupportBundle collect(Session session) {
        SupportBundle bundle = new SupportBundle(session);
        bundle.addServer();
        bundle.attempt(
                "vpns",
                () -> session.namedVpn()
                        .map(Stream::of)
                        .orElseGet(() -> session.semp().listGlobal("/about/user/msgVpns").stream()
                                .map(vpn -> Fields.text(vpn, "msgVpnName")))
                        .forEach(bundle::addVpn));
        if (!bundle.missing.isEmpty()) {
            bundle.files.put("missing.txt", String.join("\n", bundle.missing) + "\n");
        }
        return bundle;
    }

    /** Returns the content by file name. */
    Map<String, String> files() {
        return files;
    }

    List<String> missing() {
        return missing;
    }

    private void addServer() {
        // A wrong address or password ends the command here, before repeated attempts lock the user out.
        JsonObject broker = Fields.child(session.http().get("/SEMP/v2/monitor/about"), "data");
        add(
                "versions.json",
                () -> Fields.object(Map.of(
                                "broker",
                                broker,
                                "command",
                                BuildInfo.current().describe(),
                                "time",
                                Instant.now().toString()))
                        .toString());
        attempt("server.json and threads.txt", this::addDiagnostics);
        add(
                "health.json",
                () -> session.http().send("GET", "/health", Map.of(), null).body());
        add("metrics.txt", () -> text("/metrics"));
        add("nodes.json", () -> lines(session.semp().listGlobal("/nodes")));
        add("alarms.json", () -> lines(session.semp().listGlobal("/alarms")));
    }

    private void addDiagnostics() {
        JsonObject envelope = session.http().get("/SEMP/v2/monitor/diagnostics");
        JsonObject data = Fields.child(envelope, "data");
        Map<String, Object> server = new LinkedHashMap<>(data);
        server.remove("threads");
        files.put("threads.txt", Fields.text(data, "threads"));
        files.put("server.json", Fields.object(server).toString());
        if (!data.containsKey("databaseSettings")) {
            missing.add("server.json: " + Fields.text(Fields.child(envelope, "meta"), "warnings"));
        }
    }

    private void addVpn(String name) {
        Semp semp = new Semp(session.http(), name);
        String folder = "vpn-" + BrokerHttp.encode(name) + "/";
        add(folder + "status.json", () -> semp.monitor("").toString());
        add(
                folder + "definitions.json",
                () -> WEBHOOK_PATH
                        .matcher(text(semp.path("config", "/definitions")))
                        .replaceAll("$1\"(omitted)\""));
        for (String collection : COLLECTIONS) {
            add(folder + collection + ".json", () -> {
                List<JsonObject> rows = semp.list("/" + collection, null, MAX_ROWS);
                if (rows.size() == MAX_ROWS) {
                    missing.add(folder + collection + ".json: only the first " + MAX_ROWS + " are listed.");
                }
                return lines(rows);
            });
        }
    }

    private String text(String path) {
        Response response = session.http().send("GET", path, Map.of(), null);
        if (response.status() != 200) {
            throw response.failure();
        }
        return response.body();
    }

    private static String lines(List<JsonObject> rows) {
        return rows.stream().map(JsonObject::toString).collect(Collectors.joining(",\n", "[\n", "\n]\n"));
    }

    private void add(String file, Supplier<String> content) {
        attempt(file, () -> files.put(file, content.get()));
    }

    private void attempt(String part, Runnable read) {
        try {
            read.run();
        } catch (CommandFailure failure) {
            missing.add(part + ": " + failure.getMessage());
        }
    }
}
