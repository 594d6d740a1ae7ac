package io.reprise.broker.cli.definition;

import io.reprise.broker.cli.connection.BrokerHttp;
import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.CommandFailure;
import io.reprise.broker.cli.terminal.ExitCode;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.model.definition.Definitions;
import jakarta.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reports the stored data that a change destroys, from the broker's plan of an import. */
public final class Losses {
    /** Begins a question that is asked again. */
    public static final String GROWN = "The losses have grown. ";

    private Losses() {}

    /** Returns one sentence for each loss. */
    static List<String> of(JsonObject plan) {
        return Fields.rows(plan, "losses").stream()
                .map(loss -> Fields.text(loss, "description"))
                .toList();
    }

    /** Returns the query parameter with which the broker compares later losses with the plan's. */
    static String limit(JsonObject plan) {
        return "&lossLimit=" + BrokerHttp.encode(Fields.text(plan, "lossLimit"));
    }

    static String summary(JsonObject plan) {
        List<String> losses = of(plan);
        return losses.isEmpty() ? "Messages to delete: 0." : String.join(" ", losses);
    }

    /** Shows the warnings about an object's new attributes. If they remove messages, the user is asked, or else warned. */
    public static void review(Session session, String collection, Map<String, Object> object, boolean creates) {
        Map<String, Object> members = Map.of(collection, List.of(object));
        JsonObject plan = planAndWarn(session, members, creates);
        List<String> losses = of(plan);
        if (!losses.isEmpty() && session.asks()) {
            session.confirm(String.join(" ", losses));
            while (true) {
                plan = Fields.child(dryRun(session, members, creates, limit(plan)), "data");
                if (!plan.getBoolean("lossesGrown", false)) {
                    return;
                }
                session.confirm(GROWN + summary(plan));
            }
        } else {
            losses.forEach(loss -> session.terminal().note("Warning: " + loss));
        }
    }

    /** Shows the warnings about a change of the VPN's definition, and returns its losses; empty if the broker cannot plan it. */
    public static List<String> plan(Session session, Map<String, Object> members, boolean creates) {
        return of(planAndWarn(session, members, creates));
    }

    private static JsonObject planAndWarn(Session session, Map<String, Object> members, boolean creates) {
        JsonObject envelope = dryRun(session, members, creates, "");
        JsonObject plan = Fields.child(envelope, "data");
        if (Fields.rows(plan, "problems").isEmpty()) {
            session.warn(envelope);
        }
        return plan;
    }

    private static JsonObject dryRun(Session session, Map<String, Object> members, boolean creates, String limit) {
        Map<String, Object> vpn = new HashMap<>(members);
        vpn.put("msgVpnName", session.vpn());
        Map<String, Object> document = Map.of("definitionsVersion", Definitions.VERSION, "msgVpns", List.of(vpn));
        String path = "/definitions?dryRun=true&onConflict=" + (creates ? "keep" : "merge") + limit;
        try {
            return session.http().send("PUT", session.semp().path("config", path), document);
        } catch (CommandFailure refused) {
            if (refused.exitCode() == ExitCode.UNAVAILABLE) {
                throw refused;
            }
            return JsonObject.EMPTY_JSON_OBJECT; // The change itself reports the refusal.
        }
    }
}
