package io.reprise.broker.web.security;

import java.util.List;

/** The security domain's roles for this API, also declared in {@code web.xml}; see docs/security.md. */
public final class Roles {
    /** May change the configuration, and has all permissions of operators, monitors and clients. */
    public static final String ADMIN = "reprise-admin";

    /** May run actions, and read configuration and statistics. */
    public static final String OPERATOR = "reprise-operator";

    /** Has read-only access, without the payloads, headers and properties of messages. */
    public static final String MONITOR = "reprise-monitor";

    /** May see and search the content of the messages that its other roles can list. */
    public static final String BROWSE = "reprise-browse";

    /** May publish and consume, and start replays on endpoints from which it may consume. */
    public static final String CLIENT = "reprise-client";

    public static final List<String> ALL = List.of(ADMIN, OPERATOR, MONITOR, BROWSE, CLIENT);

    private Roles() {}

    /** Returns the name of a role that holds only in one VPN. */
    static String inVpn(String role, String vpn) {
        return role + "@" + vpn;
    }

    static boolean isForOneVpn(String name, String role) {
        return name.startsWith(role + "@") && name.length() > role.length() + 1;
    }

    /** Returns whether a name is one of the broker's roles, for the server or for one VPN. */
    static boolean isKnown(String name) {
        return ALL.stream().anyMatch(role -> name.equals(role) || isForOneVpn(name, role));
    }
}
