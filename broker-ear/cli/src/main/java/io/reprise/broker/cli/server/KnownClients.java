package io.reprise.broker.cli.server;

import io.reprise.broker.cli.connection.Semp;
import io.reprise.broker.cli.terminal.Fields;
import io.reprise.broker.model.access.ClientIdentity;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The users that a VPN may serve: its recent clients, the owners of its endpoints and sessions, and the clients in WildFly's own realm.
 * The roles in other realms and in tokens are unknown here.
 */
final class KnownClients {
    private static final String ANONYMOUS = "(clients without credentials)";
    private static final Map<String, String> USER_FIELDS = Map.of(
            "/clients", "clientUsername",
            "/connections", "clientUsername",
            "/mqttSessions", "owner",
            "/queues", "owner",
            "/topicEndpoints", "owner");

    private final Map<String, List<String>> roles = new HashMap<>();
    private final Set<String> configured = new HashSet<>();
    private final Map<String, Set<String>> seenByVpn = new HashMap<>();

    KnownClients(ServerState state, String administrator) throws IOException {
        if (!state.hasExternalUsers()) {
            roles.putAll(Administrator.rolesByUser(state.wildFly()));
        }
        roles.put(administrator, Administrator.ROLES);
        // Artemis's remote clients connect with the roles of its security settings.
        Set<String> clientRoles = new HashSet<>(state.artemisRoles());
        clientRoles.add("reprise-client");
        roles.keySet().stream()
                .filter(user -> hasAny(user, clientRoles))
                .map(user -> user.equals(ClientIdentity.DEFAULT_USERNAME) ? "user:" + user : user)
                .forEach(configured::add);
        state.property("reprise.wire.anonymousUsername")
                .ifPresent(name -> configured.add(name.equals(ClientIdentity.DEFAULT_USERNAME) ? ANONYMOUS : name));
    }

    /** Notes a VPN's clients, which the broker forgets when it is replaced. */
    private void note(Semp vpn) {
        Set<String> seen = seenByVpn.computeIfAbsent(vpn.vpn(), name -> new HashSet<>());
        USER_FIELDS.forEach(
                (collection, field) -> vpn.list(collection).forEach(row -> seen.add(Fields.text(row, field))));
    }

    /** Returns the users that the VPN would refuse if it were closed. */
    SortedSet<String> shutOutOf(Semp vpn) {
        note(vpn);
        SortedSet<String> users = withoutRoleFor(vpn.vpn());
        vpn.list("/clientUsernames").forEach(row -> users.remove(Fields.text(row, "clientUsername")));
        return users;
    }

    /** Returns the users that need a client username. It does not ask the broker. */
    SortedSet<String> withoutRoleFor(String vpn) {
        Set<String> admitting = Set.of("reprise-admin", "reprise-admin@" + vpn, "reprise-client@" + vpn);
        SortedSet<String> users = new TreeSet<>(configured);
        users.addAll(seenByVpn.getOrDefault(vpn, Set.of()));
        users.removeIf(user -> user.isEmpty() || hasAny(user, admitting));
        return users;
    }

    private boolean hasAny(String user, Set<String> wanted) {
        return !Collections.disjoint(roles.getOrDefault(user, List.of()), wanted);
    }
}
