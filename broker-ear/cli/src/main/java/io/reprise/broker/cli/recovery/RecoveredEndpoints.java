package io.reprise.broker.cli.recovery;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.endpoint.Endpoint;
import io.reprise.broker.cli.terminal.CommandFailure;
import jakarta.json.JsonObject;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads what a recovery does not report about its endpoints: whether they deliver, and the fields of their replays that {@code --json} prints.
 *
 * @param replay the body of {@code startReplay} that selects the same messages as the recovery
 */
record RecoveredEndpoints(Session session, List<Endpoint> list, Map<String, Object> replay) {

    List<Endpoint> delivering() {
        return list.stream()
                .filter(endpoint -> session.semp().config(endpoint.path()).getBoolean("egressEnabled"))
                .toList();
    }

    List<JsonObject> dryRuns() {
        Map<String, Object> dryRun = new HashMap<>(replay);
        dryRun.put("dryRun", true);
        return list.stream()
                .map(endpoint -> endpoint.label(session.semp().action(endpoint.path() + "/startReplay", dryRun)))
                .toList();
    }

    List<JsonObject> replayStates() {
        try {
            return list.stream()
                    .map(endpoint -> endpoint.label(
                            session.semp().monitor(endpoint.path() + "?select=bindCount,replay*,lastReplay*")))
                    .toList();
        } catch (CommandFailure failure) {
            throw failure.followedBy("The replays continue; see " + session.mention("replay status") + ".");
        }
    }
}
