package io.reprise.broker.engine.change;

import io.reprise.broker.engine.commit.VpnCore;
import io.reprise.broker.engine.endpoint.VpnConfig;
import io.reprise.broker.engine.object.ObjectReferences;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.VpnSettings;
import java.util.List;

/** The operations on a VPN's own settings in a {@link ConfigurationDraft}. Used only by the committer thread. */
public record VpnSteps(ConfigurationDraft draft) {

    /** Changes the settings. Lowering the quota does not remove stored messages. */
    public VpnConfig change(VpnSettings settings, long expectedVersion) {
        VpnConfig before = draft.vpnConfig();
        requireVersion(before, expectedVersion);
        VpnConfig after = before.withSettings(settings.replacing(before.settings()));
        draft.put(after);
        return after;
    }

    /** @param expectedVersion -1 for any */
    public static void requireVersion(VpnConfig vpn, long expectedVersion) {
        ConfigurationDraft.requireVersion(
                "VPN '" + vpn.row().name() + "'", vpn.row().version(), expectedVersion);
    }

    /** Creates the dead message queue and the access objects that every VPN has, where they are missing. */
    public static void createBuiltInObjects(VpnCore core) {
        if (core.directory().byName(EndpointKind.QUEUE, DeadMessageQueues.DEFAULT) == null) {
            ConfigurationDraft.commit(
                    core,
                    draft -> new EndpointSteps(draft)
                            .create(
                                    EndpointKind.QUEUE,
                                    DeadMessageQueues.DEFAULT,
                                    DeadMessageQueues.defaultSettings(),
                                    List.of()));
        }
        if (ObjectReferences.builtInObjects(core.clock().millis()).stream()
                .anyMatch(object -> core.directory().objects().find(object.name()) == null)) {
            ConfigurationDraft.commit(core, draft -> new ObjectSteps(draft).createBuiltInObjects());
        }
    }
}
