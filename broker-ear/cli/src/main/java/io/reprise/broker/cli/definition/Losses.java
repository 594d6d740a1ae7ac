package io.reprise.broker.cli.definition;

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
    private Losses() {}

    /** Returns one sentence for each loss. */
    static List<String> of(JsonObject plan) {
        return Fields.rows(plan, "losses").stream()
                .map(loss -> Fields.text(loss, "description"))
                .toList();
    }

    static String summary(JsonObject plan) {
        List<String> losses = of(plan);
        return losses.isEmpty() ? "Messages to delete: 0." : String.join(" ", losses);
    }

    /** Shows the warnings about an object's new attributes. If they remove messages, the user is asked, or else warned. */
    public static void review(Session session, String collection, Map<String, Object> object, boolean creates) {
        List<String> losses = plan(session, Map.of(collection, List.of(object)), creates);
        if (!losses.isEmpty() && session.asks()) {
            session.confirm(String.join(" ", losses));
        } else {
            losses.forEach(loss -> session.terminal().note("Warning: " + loss));
        }
    }

    /** Shows the warnings about a change of the VPN's definition, and returns its losses; empty if the broker cannot plan it. */
    public static List<String> plan(Session session, Map<String, Object> members, boolean creates) {
        Map<String, Object> vpn = new HashMap<>(members);
        vpn.put("msgVpnName", session.vpn());
        Map<String, Object> document = Map.of("definitionsVersion", Definitions.VERSION, "msgVpns", List.of(vpn));
        JsonObject envelope;
        try {
            envelope = session.http()
                    .send(
                            "PUT",
                            session.semp()
                                    .path(
                                            "config",
                                            "/definitions?dryRun=true&onConflict=" + (creates ? "keep" : "merge")),
                            document);
        } catch (CommandFailure refused) {
            if (refused.exitCode() == ExitCode.UNAVAILABLE) {
                throw refused;
            }
            return List.of(); // The change itself reports the refusal.
        }
        JsonObject plan = Fields.child(envelope, "data");
        if (Fields.rows(plan, "problems").isEmpty()) {
            session.warn(envelope);
        }
        return of(plan);
    }
}
