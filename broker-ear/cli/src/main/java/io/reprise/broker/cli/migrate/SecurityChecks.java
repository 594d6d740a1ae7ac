package io.reprise.broker.cli.migrate;

import io.reprise.broker.model.spi.artemis.Finding;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Checks what becomes of the {@code security-setting} elements. Reprise enforces them for remote Artemis clients. Everywhere else a
 * user needs one of its own roles.
 *
 * @param rolesByUser from {@code application-roles.properties}; empty if there is no such file
 */
record SecurityChecks(Map<String, Set<String>> rolesByUser, Report report) {
    static final String OPEN_DEAD_QUEUES = "set permission=consume on #DEAD_MSG_QUEUE or ExpiryQueue after the move.";

    private static final Set<String> OWN_ROLES = Set.of("reprise-client", "reprise-admin");

    /** Reads the roles of the users that {@code add-user.sh} created, from the folder of the configuration. */
    static SecurityChecks beside(Path configuration, Report report) {
        Path file = configuration.resolveSibling("application-roles.properties");
        Properties users = new Properties();
        try {
            if (Files.exists(file)) {
                users.load(new StringReader(
                        new String(Files.readAllBytes(file), StandardCharsets.UTF_8).replace("\uFEFF", "")));
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new UnreadableInputException(file.toString(), e.toString());
        }
        Map<String, Set<String>> rolesByUser = new TreeMap<>();
        users.forEach((user, roles) -> rolesByUser.put(
                user.toString(), Set.copyOf(List.of(roles.toString().strip().split("\\s*,\\s*", -1)))));
        return new SecurityChecks(rolesByUser, report);
    }

    private boolean isClient(String user) {
        return rolesByUser.getOrDefault(user, Set.of()).stream().anyMatch(OWN_ROLES::contains);
    }

    boolean isAdministrator(String user) {
        return usersWith("reprise-admin").contains(user);
    }

    /** Checks the user that an application or bridge logs in as inside the server; empty for none. */
    void checkUser(String file, String element, String user, String consequence) {
        if (!user.isEmpty() && !isClient(user)) {
            report.problem(
                    file,
                    new Finding(
                            element,
                            "user=" + user,
                            consequence + ", because Reprise checks the user inside the server too.",
                            "Give the user the role reprise-client, or remove the user and password."));
        }
    }

    void check(Xml server) {
        server.all("security").forEach(this::checkSecurity);
        Set<String> remoteOnly = new TreeSet<>();
        for (Xml setting : server.all("security-setting")) {
            for (Xml role : setting.all("role")) {
                List<String> users = usersWith(role.name());
                users.stream().filter(user -> !isClient(user)).forEach(remoteOnly::add);
                if (role.flag("manage", false)) {
                    report.note(
                            role.file(),
                            new Finding(
                                    "security-setting " + setting.name(),
                                    "manage of role " + role.name(),
                                    "Reprise answers only some management messages"
                                            + (users.isEmpty() ? "" : " of " + String.join(", ", users))
                                            + ": those of remote clients that create, delete, count, pause or purge queues.",
                                    "For the others, use the reprise command or the management API. See docs/core-protocol.md."));
                }
            }
        }
        // The users can be in any realm, so the roles file does not show whether there are any.
        report.note(
                server.file(),
                new Finding(
                        "queues DLQ and ExpiryQueue",
                        "",
                        "Remote clients, and applications that log in with a user name, cannot read them unless they are administrators.",
                        "If they must, " + OPEN_DEAD_QUEUES));
        if (!remoteOnly.isEmpty() || server.all("security-setting", "role").size() > 1) {
            report.note(
                    server.file(),
                    new Finding(
                            "security-setting",
                            remoteOnly.isEmpty() ? "" : "users " + String.join(", ", remoteOnly),
                            "The rights hold only for remote Artemis clients without the role reprise-client. They give no access over HTTP, AMQP or MQTT, or with a password inside the server.",
                            "For such access, add that role, and restrict the user with an ACL profile."));
        }
    }

    private List<String> usersWith(String role) {
        return rolesByUser.keySet().stream()
                .filter(user -> rolesByUser.getOrDefault(user, Set.of()).contains(role))
                .toList();
    }

    private void checkSecurity(Xml security) {
        if (!security.flag("enabled", true)) {
            report.problem(
                    security.file(),
                    new Finding(
                            "security",
                            "enabled=false",
                            "Remote clients without a valid user and password are refused.",
                            "Give them users, or set reprise.wire.anonymousUsername; then remove the attribute."));
            return;
        }
        String domain = security.get("elytron-domain");
        if (!domain.isEmpty() && !domain.equals("ApplicationDomain")) {
            report.problem(
                    security.file(),
                    new Finding(
                            "security",
                            "elytron-domain=" + domain,
                            "Its users cannot log in, because Reprise uses ApplicationDomain.",
                            "Add the domain's realm to ApplicationDomain, and use that for Artemis."));
        }
        if (!security.flag("override-in-vm-security", true)) {
            report.problem(
                    security.file(),
                    new Finding(
                            "security",
                            "override-in-vm-security=false",
                            "No security-setting restricts the applications in the server.",
                            "Restrict them with the ACL profile of the client username 'default', and remove the attribute."));
        }
    }
}
