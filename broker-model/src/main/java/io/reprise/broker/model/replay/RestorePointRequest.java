package io.reprise.broker.model.replay;

import io.reprise.broker.model.forwarding.SinceLevel;
import io.reprise.broker.model.settings.NameRule;

/**
 * A restore point to create.
 *
 * @param name 1–100 characters
 * @param replace whether it may replace a point of this name
 * @param pauseId the {@link DeliveryPause} that gives the position and the endpoints; empty for none
 */
@SinceLevel(2)
public record RestorePointRequest(String name, boolean replace, EndpointNames endpoints, String pauseId) {
    private static final NameRule NAME = new NameRule("restorePointName", 100);

    /** Names the present position, for all endpoints. */
    public static RestorePointRequest named(String name) {
        return new RestorePointRequest(name, false, EndpointNames.ALL, "");
    }

    public RestorePointRequest replacing() {
        return new RestorePointRequest(name, true, endpoints, pauseId);
    }

    public RestorePointRequest of(EndpointNames chosen) {
        return new RestorePointRequest(name, replace, chosen, pauseId);
    }

    public RestorePointRequest during(String pause) {
        return new RestorePointRequest(name, replace, endpoints, pause);
    }

    /** Throws {@code INVALID_PARAMETER} if no point can have this name. */
    public void requireValidName() {
        NAME.check(name);
        if (name.isBlank() || name.equals(".") || name.equals("..")) {
            throw NAME.invalidName(name, "not usable in a URL or a replay", "a name that is not blank, . or ..");
        }
    }
}
