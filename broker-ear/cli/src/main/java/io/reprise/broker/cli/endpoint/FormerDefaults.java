package io.reprise.broker.cli.endpoint;

import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.model.endpoint.EndpointKind;
import io.reprise.broker.model.endpoint.EndpointName;
import io.reprise.broker.model.endpoint.EndpointSettings;
import io.reprise.broker.model.spi.transfer.EndpointKey;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * An endpoint that still has defaults of the releases 1.x. Values that somebody has set stay.
 *
 * @param replacements the present defaults of those attributes
 */
record FormerDefaults(Semp vpn, Endpoint endpoint, Map<String, Object> replacements) {
    private static final Set<String> SWITCHES = Set.of("ingressEnabled", "egressEnabled");

    /** The sources of a value that differs from today's default although nobody has set it. */
    private static final Set<String> UNCHOSEN = Set.of("creation", "declaration");

    /** Examines the durable endpoints of a VPN. A staging queue follows its endpoint. */
    static List<FormerDefaults> find(Semp vpn) {
        List<FormerDefaults> found = new ArrayList<>();
        for (Endpoint.Kind kind : Endpoint.Kind.values()) {
            vpn.list("/" + kind.collection).stream()
                    .map(row -> Fields.text(row, kind.nameField))
                    .filter(name -> !EndpointName.isTemporary(name) && !name.startsWith(EndpointKey.STAGING_PREFIX))
                    .map(name -> of(vpn, new Endpoint(kind, name)))
                    .filter(each -> !each.replacements.isEmpty())
                    .forEach(found::add);
        }
        return found;
    }

    private static FormerDefaults of(Semp vpn, Endpoint endpoint) {
        EndpointKind kind = EndpointKind.valueOf(endpoint.kind().name());
        Map<String, Object> former = EndpointSettings.formerDefaults(kind);
        Set<String> outdated = vpn.list(endpoint.path() + "/settings").stream()
                .filter(setting -> UNCHOSEN.contains(Fields.text(setting, "settingSource")))
                .filter(setting -> Fields.text(setting, "settingValue")
                        .equals(String.valueOf(former.get(Fields.text(setting, "settingName")))))
                .map(setting -> Fields.text(setting, "settingName"))
                .collect(Collectors.toSet());
        Map<String, Object> replacements =
                new TreeMap<>(EndpointSettings.defaults(kind).toMap());
        replacements.keySet().retainAll(former.keySet());
        replacements.keySet().retainAll(outdated);
        // Whoever turned on only one of the two meant the other to stay off.
        if (!outdated.containsAll(SWITCHES)) {
            replacements.keySet().removeAll(SWITCHES);
        }
        return new FormerDefaults(vpn, endpoint, replacements);
    }

    void replace() {
        vpn.change(endpoint.path(), replacements);
    }

    JsonObject toJson() {
        return endpoint.label(Fields.object(Map.of("msgVpnName", vpn.vpn(), "settings", Fields.object(replacements))));
    }

    String describe() {
        return endpoint.describe() + " of VPN '" + vpn.vpn() + "': "
                + replacements.entrySet().stream().map(Object::toString).collect(Collectors.joining(", "));
    }
}
