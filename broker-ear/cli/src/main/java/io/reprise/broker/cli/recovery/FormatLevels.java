package io.reprise.broker.cli.recovery;

import io.reprise.broker.cli.connection.Session;
import io.reprise.broker.cli.terminal.Fields;

/** Asks which features the broker has. It may be of an earlier release, or its upgrade may not be finalized. */
final class FormatLevels {
    private FormatLevels() {}

    static boolean isReached(Session session, int level) {
        return session.semp().listGlobal("/nodes").stream()
                .anyMatch(node -> Fields.number(node, "formatLevel") >= level);
    }
}
