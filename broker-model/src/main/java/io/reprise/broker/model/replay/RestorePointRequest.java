package io.reprise.broker.model.replay;

import io.reprise.broker.model.settings.NameRule;
import java.util.List;
import java.util.Map;

/**
 * A restore point to create.
 *
 * @param name 1–100 characters
 * @param replace whether it may replace a point of this name
 * @param pauseId the {@link DeliveryPause} that gives the position and the endpoints; empty for none
 * @param applications deployments such as {@code shop.war}. The point is for their beans' endpoints and the named ones, and its recovery
 *     restarts them and drops repeated sends
 * @param backupIds by schema, the id that its backup file reports when it is loaded
 * @param keepReplacedAs the name under which a replaced point stays, in place of any point of that name; empty to delete it
 */
public record RestorePointRequest(
        String name,
        boolean replace,
        EndpointNames endpoints,
        String pauseId,
        List<String> applications,
        Map<String, String> backupIds,
        String keepReplacedAs) {
    private static final NameRule NAME = new NameRule("restorePointName", 100);

    /** Names the present position, for all endpoints. */
    public static RestorePointRequest named(String name) {
        return new RestorePointRequest(name, false, EndpointNames.ALL, "", List.of(), Map.of(), "");
    }

    public RestorePointRequest replacing() {
        return new RestorePointRequest(name, true, endpoints, pauseId, applications, backupIds, keepReplacedAs);
    }

    public RestorePointRequest of(EndpointNames chosen) {
        return new RestorePointRequest(name, replace, chosen, pauseId, applications, backupIds, keepReplacedAs);
    }

    public RestorePointRequest during(String pause) {
        return new RestorePointRequest(name, replace, endpoints, pause, applications, backupIds, keepReplacedAs);
    }

    public RestorePointRequest ofApplications(List<String> deployments) {
        return new RestorePointRequest(name, replace, endpoints, pauseId, deployments, backupIds, keepReplacedAs);
    }

    /** Throws {@code INVALID_PARAMETER} if no point can have this name. */
    public void requireValidName() {
        NAME.check(name);
        if (name.isBlank() || name.equals(".") || name.equals("..")) {
            throw NAME.invalidName(name, "not usable in a URL or a replay", "a name that is not blank, . or ..");
        }
        if (keepReplacedAs.equals(name)) {
            throw NAME.invalidName(name, "also given for the replaced point", "two different names");
        }
        if (!keepReplacedAs.isEmpty()) {
            named(keepReplacedAs).requireValidName();
        }
    }
}
