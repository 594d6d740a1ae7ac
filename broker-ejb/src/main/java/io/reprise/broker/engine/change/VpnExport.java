package io.reprise.broker.engine.change;

import io.reprise.broker.engine.endpoint.EndpointConfig;
import io.reprise.broker.engine.endpoint.EndpointDirectory;
import io.reprise.broker.engine.endpoint.ReplayLogConfig;
import io.reprise.broker.model.definition.EndpointDefinition;
import io.reprise.broker.model.definition.ObjectDefinition;
import io.reprise.broker.model.definition.ReplayLogDefinition;
import io.reprise.broker.model.definition.VpnDefinition;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.management.VpnSettings;
import io.reprise.broker.model.object.ObjectKind;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;

/** Exports a VPN's configuration as definitions. Stateless. */
public final class VpnExport {
    private VpnExport() {}

    /**
     * Returns a VPN's definition. On the committer thread the result is consistent; on other threads it may include
     * part of a concurrent change.
     */
    public static VpnDefinition of(String vpn, EndpointDirectory directory) {
        List<EndpointDefinition> endpoints = new ArrayList<>();
        for (EndpointKind kind : EndpointKind.values()) {
            directory.page(kind, "", Integer.MAX_VALUE).stream()
                    .filter(EndpointConfig::isDefinition)
                    .map(endpoint -> new EndpointDefinition(
                            kind, endpoint.name(), endpoint.settings(), List.copyOf(endpoint.subscriptions())))
                    .forEach(endpoints::add);
        }
        ReplayLogConfig log = directory.replayLog();
        List<ReplayLogDefinition> logs = log == null
                ? List.of()
                : List.of(new ReplayLogDefinition(
                        log.name(), log.settings(), log.filters().filters()));
        List<ObjectDefinition> objects = new ArrayList<>();
        for (ObjectKind kind : ObjectKind.values()) {
            directory.objects().of(kind).stream()
                    .map(object -> new ObjectDefinition(object.name(), object.values()))
                    .forEach(objects::add);
        }
        return new VpnDefinition(vpn, directory.vpn().settings(), endpoints, logs, objects);
    }

    /** Returns the settings and built-in objects with which a VPN starts. */
    public static VpnDefinition ofNewVpn(String vpn, InstantSource clock) {
        VpnDefinition builtIn = of(vpn, ConfigurationDraft.ofNewVpn(vpn, clock).directory());
        return new VpnDefinition(
                vpn, VpnSettings.DEFAULTS, builtIn.endpoints(), builtIn.replayLogs(), builtIn.objects());
    }
}
