package io.reprise.broker.engine.change;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.SettingSources;
import io.reprise.broker.model.endpoint.EndpointAttributes;
import io.reprise.broker.model.error.BrokerException;
import io.reprise.broker.model.error.ErrorCode;
import io.reprise.broker.model.spi.declaration.PausedDestinations;
import java.util.Set;

/**
 * Applies the pauses of one node's Artemis; see {@code AdministrationSpi.followPauses}. The source of {@code egressEnabled} names the node,
 * which can therefore end its pauses after a restart.
 */
public record PauseUpdate(String node, PausedDestinations before, PausedDestinations now) {
    private static final String EGRESS = EndpointAttributes.EGRESS_ENABLED.toString();

    /** Blocks. Any thread but the committer may run it. */
    public void run(VpnCore core) {
        if (core.directory().all().stream().anyMatch(endpoint -> starts(endpoint) || ends(endpoint))) {
            ConfigurationDraft.commit(
                    core,
                    draft -> draft.directory().all().forEach(endpoint -> apply(new EndpointSteps(draft), endpoint)));
        }
    }

    /**
     * Applies a request to the management address. A resume also ends a node's pause, because in Artemis they are one state. A pause replaces
     * a node's, which would end at a restart. Blocks.
     */
    public static void setPaused(VpnCore core, EndpointConfig endpoint, boolean paused) {
        ConfigurationDraft.commit(core, draft -> {
            EndpointSteps steps = new EndpointSteps(draft);
            EndpointConfig current = steps.require(endpoint.kind(), endpoint.name());
            if (paused
                    && (current.settings().egressEnabled() || current.sources().isPausedByArtemis())) {
                pause(steps, current, "the management address");
            } else if (!paused && current.sources().isPausedByArtemis()) {
                resume(steps, current);
            } else if (!paused && !current.settings().egressEnabled()) {
                throw BrokerException.refused(
                        ErrorCode.EGRESS_DISABLED,
                        "resuming " + current.label(),
                        "egressEnabled=false, which no pause has set",
                        "egressEnabled=true");
            }
        });
    }

    private void apply(EndpointSteps steps, EndpointConfig endpoint) {
        if (starts(endpoint)) {
            pause(steps, endpoint, node);
        } else if (ends(endpoint)) {
            resume(steps, endpoint);
        }
    }

    private static void pause(EndpointSteps steps, EndpointConfig endpoint, String origin) {
        steps.change(
                endpoint,
                endpoint.settings().with(EndpointAttributes.EGRESS_ENABLED, false),
                endpoint.sources().with(Set.of(EGRESS), SettingSources.pauseOn(origin)));
    }

    private static void resume(EndpointSteps steps, EndpointConfig endpoint) {
        steps.change(
                endpoint,
                endpoint.settings().with(EndpointAttributes.EGRESS_ENABLED, true),
                endpoint.sources().without(EGRESS));
    }

    private boolean starts(EndpointConfig endpoint) {
        return endpoint.settings().egressEnabled() && isIn(now, endpoint) && !isIn(before, endpoint);
    }

    private boolean ends(EndpointConfig endpoint) {
        return SettingSources.pauseOn(node)
                        .equals(endpoint.sources().byAttribute().get(EGRESS))
                && !isIn(now, endpoint);
    }

    private static boolean isIn(PausedDestinations paused, EndpointConfig endpoint) {
        return paused.covers(endpoint.kind(), endpoint.name(), endpoint.subscriptions());
    }
}
