package io.reprise.broker.cli.migrate;

import io.reprise.broker.model.spi.artemis.Finding;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds a server's age from the schemas of its configuration, which WildFly updates whenever it writes the file. */
record VersionCheck(Xml root, Report report) {
    static final String USE_REMOTELY = "use a separate Reprise as a remote broker. See docs/artemis.md.";

    private static final Pattern SCHEMA = Pattern.compile("urn:jboss:domain:(?:.*:)?(\\d{1,9})\\.\\d+");

    /** The server's schema in WildFly 27, the first with {@code jakarta.jms}. */
    private static final int JAKARTA_SERVER = 20;

    /** The messaging schema in WildFly 17, the first whose Artemis client Reprise serves. */
    private static final int SERVED_MESSAGING = 7;

    /** The messaging schema in WildFly 35. */
    private static final int TESTED_MESSAGING = 16;

    /** Returns whether Reprise can be installed on this server. */
    boolean run() {
        int messaging = ServerFile.subsystem(root, ServerFile.MESSAGING)
                .map(VersionCheck::schema)
                .orElse(0);
        if (schema(root) < JAKARTA_SERVER) {
            report.problem(
                    root.file(),
                    new Finding(
                            "server version",
                            root.namespace(),
                            "The set-up refuses this server: it is older than WildFly 27 and JBoss EAP 8, and has no jakarta.jms.",
                            "Upgrade it to WildFly 35 or later, or "
                                    + (messaging < SERVED_MESSAGING ? "give it a newer Artemis client and " : "")
                                    + USE_REMOTELY));
            return false;
        }
        if (messaging < TESTED_MESSAGING) {
            report.note(
                    root.file(),
                    new Finding(
                            "server version",
                            "",
                            "The server seems older than WildFly 35. Reprise is not tested on it.",
                            "Upgrade it, or " + USE_REMOTELY));
        }
        return true;
    }

    private static int schema(Xml element) {
        Matcher version = SCHEMA.matcher(element.namespace());
        if (!version.matches()) {
            throw new UnreadableInputException(
                    element.file(),
                    "<" + element.tag() + "> has the namespace '" + element.namespace() + "', which is not WildFly's");
        }
        return Integer.parseInt(version.group(1));
    }
}
